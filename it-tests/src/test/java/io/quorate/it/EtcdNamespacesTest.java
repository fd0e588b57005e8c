package io.quorate.it;

import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.quorate.admin.v1.CreateNamespaceRequest;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.PlanMovesRequest;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.etcd.v3.AuthenticateRequest;
import io.quorate.kv.etcd.v3.AuthenticateResponse;
import io.quorate.kv.etcd.v3.MemberListRequest;
import io.quorate.kv.etcd.v3.MemberListResponse;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.etcd.v3.WatchResponse;
import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A namespace with one replica, at the shared port and at its own port of each node. */
@Timeout(180)
@Tag("slow")
class EtcdNamespacesTest {

    @Test
    void clientsStayInTheirNamespaceAtEveryNodeAndThroughAMove(@TempDir Path directory) throws IOException {
        try (EtcdCluster cluster = new EtcdCluster(directory, "raft", 3, "server.admin=local");
                KvAdmin admin =
                        KvAdmin.create(KvClientConfig.of(List.of(cluster.node(0).clientAddress())))) {
            int port = consecutivePorts(3);
            int home = create(admin, port);
            int other = home % 3 + 1;
            EtcdClient local = cluster.client("localhost:" + (port + home - 1));
            EtcdClient relayed = cluster.client("localhost:" + (port + other - 1));
            List<EtcdClient.Replies<WatchResponse>> watches = List.of(watch(local, 1), watch(relayed, 1));

            EtcdClient shared = cluster.client(other - 1);
            String token = retry(() -> logIn(shared, "shop.default"));
            long first = retry(() -> shared.with("token", token).put("k", "1"));
            watches.forEach(watch -> await(() -> revisionOf(watch) == first));
            RangeResponse ofDefault = retry(() -> shared.from("k"));
            assertThat(ofDefault.getCount()).isZero();
            assertThat(retry(() -> relayed.from("k")).getHeader().getClusterId())
                    .isNotEqualTo(ofDefault.getHeader().getClusterId());
            assertThatThrownBy(() -> logIn(shared, "shpo.default")).hasMessageContaining("invalid user ID or password");
            assertThat(relayed.call(
                                    "Cluster/MemberList",
                                    MemberListRequest.newBuilder(),
                                    MemberListResponse.getDefaultInstance())
                            .getMembers(0)
                            .getClientURLs(0))
                    .endsWith(":" + (port + home - 1));
            try (JsonClient json = new JsonClient(cluster.address(other - 1), Optional.empty());
                    JsonClient own = new JsonClient("localhost:" + (port + other - 1), Optional.empty())) {
                assertThat(json.post("/v3/kv/range", "{'key':'aw=='}", "Authorization: " + token)
                                .body())
                        .contains("MQ==");
                assertThat(own.send("GET /metrics", "").answer().body()).contains("etcd_debugging_mvcc_keys_total 1");
            }

            admin.namespaces()
                    .startMoves(admin.namespaces()
                            .planMoves(
                                    PlanMovesRequest.newBuilder().addDrain(home).build()));
            assertThat(watches)
                    .allSatisfy(watch -> assertThatThrownBy(watch::next).hasMessageStartingWith("UNAVAILABLE"));
            EtcdClient.Replies<WatchResponse> resumed = watch(local, first + 1);
            retry(() -> relayed.put("k", "2"));
            assertThat(resumed.next().getEvents(0).getKv().getModRevision()).isEqualTo(first + 1);
        }
    }

    /** Returns the node of the replica. */
    private static int create(KvAdmin admin, int port) {
        Namespace.Builder shop = Namespace.newBuilder().setName("shop").setId(7).putPorts("etcd", port);
        return admin.namespaces()
                .create(CreateNamespaceRequest.newBuilder()
                        .setNamespace(shop)
                        .setReplicas(1)
                        .build())
                .getNodes(0);
    }

    private static int consecutivePorts(int count) throws IOException {
        List<Integer> ports = UnusedPorts.find(count);
        return ports.get(count - 1) - ports.get(0) == count - 1 ? ports.get(0) : consecutivePorts(count);
    }

    private static String logIn(EtcdClient client, String user) {
        return client.call(
                        "Auth/Authenticate",
                        AuthenticateRequest.newBuilder().setName(user).setPassword("any"),
                        AuthenticateResponse.getDefaultInstance())
                .getToken();
    }

    private static EtcdClient.Replies<WatchResponse> watch(EtcdClient client, long from) {
        return retry(() -> {
            EtcdClient.Replies<WatchResponse> watch = client.watch("k", from);
            assertThat(watch.next().getCreated()).isTrue();
            return watch;
        });
    }

    private static long revisionOf(EtcdClient.Replies<WatchResponse> watch) {
        return watch.next().getHeader().getRevision();
    }

    /** Repeats a call while it gets UNAVAILABLE, as etcd's clients do. */
    private static <T> T retry(Supplier<T> call) {
        List<T> result = new ArrayList<>();
        await(() -> {
            try {
                return result.add(call.get());
            } catch (StatusRuntimeException e) {
                assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
                return false;
            }
        });
        return result.get(0);
    }
}
