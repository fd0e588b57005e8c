package io.quorate.it;

import static io.quorate.it.EtcdClient.bytes;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors;
import io.quorate.cli.local.LocalClusterConfig;
import io.quorate.it.EtcdClient.Replies;
import io.quorate.kv.etcd.v3.EtcdAdmin;
import io.quorate.kv.etcd.v3.Event;
import io.quorate.kv.etcd.v3.HashKVRequest;
import io.quorate.kv.etcd.v3.HashKVResponse;
import io.quorate.kv.etcd.v3.HashRequest;
import io.quorate.kv.etcd.v3.HashResponse;
import io.quorate.kv.etcd.v3.LockRequest;
import io.quorate.kv.etcd.v3.LockResponse;
import io.quorate.kv.etcd.v3.MemberListRequest;
import io.quorate.kv.etcd.v3.MemberListResponse;
import io.quorate.kv.etcd.v3.NotOffered;
import io.quorate.kv.etcd.v3.PutRequest;
import io.quorate.kv.etcd.v3.PutResponse;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.etcd.v3.StatusRequest;
import io.quorate.kv.etcd.v3.StatusResponse;
import io.quorate.kv.etcd.v3.TxnRequest;
import io.quorate.kv.etcd.v3.TxnResponse;
import io.quorate.kv.etcd.v3.WatchResponse;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.server.config.ConfigReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the front end adds to the store: members, status, streams and their ends. */
@Tag("slow")
class EtcdGrpcTest {

    @TempDir
    private Path directory;

    @Test
    void everyNodeNamesAllMembersAndTheLeader() throws IOException {
        try (EtcdCluster cluster = new EtcdCluster(directory, "raft", 3)) {
            EtcdClient client = cluster.client(1);
            long revision = client.put("a", "1");
            MemberListResponse list = client.call(
                    "Cluster/MemberList", MemberListRequest.newBuilder(), MemberListResponse.getDefaultInstance());
            assertThat(list.getMembersList())
                    .extracting(member -> member.getID() + " " + member.getName() + " " + member.getClientURLsList())
                    .containsExactlyElementsOf(IntStream.rangeClosed(1, 3)
                            .mapToObj(id -> "%d node-%d [http://%s]".formatted(id, id, cluster.address(id - 1)))
                            .toList());

            StatusResponse status = awaitLeaderAndDecision(client);
            assertThat(status.getHeader().getMemberId()).isEqualTo(2);
            assertThat(status.getHeader().getRevision()).isEqualTo(revision);
            assertThat(status.getVersion()).isEqualTo("3.5.24");
            assertThat(List.of(status.getRaftTerm(), status.getRaftIndex(), status.getDbSize()))
                    .allMatch(number -> number > 0);
            assertThat(status.getLeader()).isBetween(1L, 3L);

            HashKVRequest.Builder at = HashKVRequest.newBuilder().setRevision(revision);
            HashKVResponse hash = client.call("Maintenance/HashKV", at, HashKVResponse.getDefaultInstance());
            client.put("a", "2");
            assertThat(hash.getCompactRevision()).isEqualTo(-1);
            // A node hashes its own state, which may lag until it has served a linearizable read.
            EtcdClient other = cluster.client(0);
            other.from("a");
            assertThat(other.call("Maintenance/HashKV", at, hash).getHash()).isEqualTo(hash.getHash());
            assertThat(client.call("Maintenance/Hash", HashRequest.newBuilder(), HashResponse.getDefaultInstance())
                            .getHash())
                    .isNotEqualTo(hash.getHash());
        }
    }

    /** The status is the node's own view: it may lag, and names no leader during an election. */
    private static StatusResponse awaitLeaderAndDecision(EtcdClient client) {
        AtomicReference<StatusResponse> last = new AtomicReference<>();
        await(() -> {
            StatusResponse status =
                    client.call("Maintenance/Status", StatusRequest.newBuilder(), StatusResponse.getDefaultInstance());
            last.set(status);
            return status.getLeader() != 0 && status.getRaftIndex() > 0;
        });
        return last.get();
    }

    @Test
    void requestsAsLargeAsTheSettingsAllowWorkAtAFollower() throws IOException {
        try (EtcdCluster cluster =
                new EtcdCluster(directory, "raft", 3, "etcd.request_bytes_max=9MiB", "etcd.txn_operations_max=2000")) {
            cluster.sortLeaderLast();
            EtcdClient client = cluster.client(0);
            ByteString value = ByteString.copyFrom(new byte[(9 << 20) - 20]);
            PutRequest.Builder put = PutRequest.newBuilder()
                    .setKey(EtcdClient.bytes("a"))
                    .setValue(value)
                    .setPrevKv(true);
            client.call("KV/Put", put, PutResponse.getDefaultInstance());
            PutResponse second = client.call("KV/Put", put, PutResponse.getDefaultInstance());
            assertThat(second.getPrevKv().getValue().size()).isEqualTo(value.size());

            TxnRequest.Builder txn = TxnRequest.newBuilder();
            IntStream.range(0, 2_000)
                    .forEach(i -> txn.addSuccessBuilder().getRequestPutBuilder().setKey(EtcdClient.bytes("k" + i)));
            client.call("KV/Txn", txn, TxnResponse.getDefaultInstance());
            assertThat(client.from("a").getKvsCount()).isEqualTo(2_001);
            assertThatThrownBy(() -> client.put("b", "v".repeat(9 << 20)))
                    .hasMessageEndingWith("etcdserver: request is too large");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "etcd.request_bytes_max=4MiB, consensus.command_bytes_max must be at least",
        "etcd.version=3.6, must be three numbers"
    })
    void configCheckNamesASettingThatCannotWork(String setting, String problem) throws IOException {
        LocalClusterConfig cluster = new LocalClusterConfig("test", "raft", "inmemory", "memory", "memory", 1);
        Path file = Files.writeString(directory.resolve("quorate.toml"), cluster.toml(directory, true));
        assertThat(new ConfigReader()
                        .read(file, Map.of(), List.of("consensus.command_bytes_max=4MiB", setting))
                        .mistakes())
                .singleElement()
                .asString()
                .contains(problem);
    }

    @Test
    void standaloneNodeIsItsOnlyMember() throws IOException {
        try (EtcdCluster cluster =
                new EtcdCluster(directory, "raft", 1, "deployment.mode=standalone", "server.etcd_listen=localhost:0")) {
            MemberListResponse list = cluster.client(0)
                    .call(
                            "Cluster/MemberList",
                            MemberListRequest.newBuilder(),
                            MemberListResponse.getDefaultInstance());
            assertThat(list.getMembersList())
                    .singleElement()
                    .satisfies(member ->
                            assertThat(member.getClientURLsList()).containsExactly("http://" + cluster.address(0)));
        }
    }

    @Test
    void methodsThatAreNotOfferedNameACommand() throws IOException {
        try (EtcdCluster cluster = new EtcdCluster(directory, "raft", 1)) {
            EtcdClient client = cluster.client(0);
            List<Descriptors.MethodDescriptor> unoffered = EtcdAdmin.getDescriptor().getServices().stream()
                    .flatMap(service -> service.getMethods().stream())
                    .filter(method -> method.getInputType().equals(NotOffered.getDescriptor()))
                    .toList();
            assertThat(unoffered).hasSize(6);
            for (Descriptors.MethodDescriptor method : unoffered) {
                String name = method.getService().getName() + "/" + method.getName();
                assertThatThrownBy(() -> client.call(name, NotOffered.newBuilder(), NotOffered.getDefaultInstance()))
                        .hasMessageMatching("UNIMPLEMENTED: .*" + method.getName() + ".*'quorate [a-z -]+'.*")
                        .satisfies(error -> assertThat(Quorate.runHere(
                                                (error.getMessage().split("'quorate |'(?!s)", -1)[1] + " --help")
                                                        .split(" ", -1))
                                        .exit())
                                .isZero());
            }
        }
    }

    @Test
    void oneConnectionCarriesMoreWatchesThanOtherProtocolsAllowCalls() throws IOException {
        try (EtcdCluster cluster = new EtcdCluster(directory, "raft", 1)) {
            EtcdClient client = cluster.client(0);
            List<Replies<WatchResponse>> watches = Stream.generate(() -> client.watch("a", 0))
                    .limit(FrontEndLimits.DEFAULT.callsMax() + 1L)
                    .toList();
            watches.forEach(watch -> assertThat(watch.next().getCreated()).isTrue());
            client.put("a", "1");
            watches.forEach(
                    watch -> assertThat(firstEvent(watch).getKv().getValue()).isEqualTo(bytes("1")));

            client.close();
            await(() -> metrics(cluster).contains("\nquorate_etcd_watches 0"));
            await(() -> metrics(cluster).contains("\nquorate_etcd_keys 1"));
            assertThat(metrics(cluster))
                    .contains("quorate_frontend_calls_total{protocol=\"etcd\"} " + (watches.size() + 1));
        }
    }

    private static Event firstEvent(Replies<WatchResponse> watch) {
        return watch.next().getEvents(0);
    }

    private static String metrics(EtcdCluster cluster) {
        try (InputStream page = URI.create(
                        "http://" + cluster.node(0).httpAddress().orElseThrow() + "/metrics")
                .toURL()
                .openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void repliesBeyondTheMemoryShareAConnectionAndAlsoFlowAsJson() throws IOException {
        try (EtcdCluster cluster = new EtcdCluster(directory, "raft", 1, "server.buffer_bytes_max=16777216")) {
            EtcdClient client = cluster.client(0);
            String value = "v".repeat(1_000_000);
            IntStream.range(10, 40).forEach(key -> client.put("k" + key, value));
            RangeRequest.Builder rest = RangeRequest.newBuilder().setRangeEnd(EtcdClient.bytes("l"));

            List<Replies<RangeResponse>> lists = Stream.of("k10", "k12", "k14")
                    .map(key -> client.open(
                            "KV/Range", rest.setKey(EtcdClient.bytes(key)), RangeResponse.getDefaultInstance()))
                    .toList();
            assertThat(lists).extracting(list -> list.next().getKvsCount()).containsExactly(30, 28, 26);

            HttpURLConnection json = (HttpURLConnection) URI.create("http://" + cluster.address(0) + "/v3/kv/txn")
                    .toURL()
                    .openConnection();
            json.setDoOutput(true);
            String txn = "{'success':[{'request_range':{'key':'aw==','range_end':'bA=='}}]}";
            json.getOutputStream().write(txn.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            String text = new String(json.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            json.disconnect();
            assertThat(text.replaceAll("\"header\":\\{.*?},|\\{\"key\":[^}]*}", "")
                            .replace('"', '\''))
                    .isEqualTo("{'succeeded':true,'responses':[{'response_range':{'count':'30','kvs':["
                            + ",".repeat(29)
                            + "]}}]}");
        }
    }

    @Test
    void watcherThatReadsLateGetsMoreThanTheNodeMayBuffer() throws IOException {
        try (EtcdCluster cluster = new EtcdCluster(directory, "raft", 1, "server.buffer_bytes_max=16777216")) {
            EtcdClient client = cluster.client(0);
            Replies<WatchResponse> watch = client.watch("a", 0);
            watch.next();
            String value = "v".repeat(500_000);
            List<Long> written =
                    Stream.generate(() -> client.put("a", value)).limit(50).toList();
            List<Long> seen = new ArrayList<>();
            while (seen.size() < written.size()) {
                watch.next()
                        .getEventsList()
                        .forEach(event -> seen.add(event.getKv().getModRevision()));
            }
            assertThat(seen).isEqualTo(written);
        }
    }

    @Test
    void streamsOfOneConnectionTakeTurnsInsteadOfExceedingItsLimit() throws IOException {
        try (EtcdCluster cluster = new EtcdCluster(directory, "raft", 1, "server.buffer_bytes_max=16777216")) {
            EtcdClient client = cluster.client(0);
            List<Replies<WatchResponse>> watches =
                    Stream.generate(() -> client.watch("a", 0)).limit(100).toList();
            watches.forEach(Replies::next);
            long revision = client.put("a", "v".repeat(500_000));
            watches.forEach(watch ->
                    assertThat(firstEvent(watch).getKv().getModRevision()).isEqualTo(revision));
        }
    }

    @Test
    void shutdownEndsStreamsAndWaitsWithAnErrorThatClientsRetry() throws IOException {
        try (EtcdCluster cluster = new EtcdCluster(directory, "raft", 1)) {
            EtcdClient client = cluster.client(0);
            Replies<WatchResponse> watch = client.watch("a", 0);
            watch.next();
            client.put("m/0", "");
            Replies<LockResponse> lock = client.open(
                    "Lock/Lock", LockRequest.newBuilder().setName(bytes("m")), LockResponse.getDefaultInstance());
            await(() -> client.from("m").getCount() == 2);
            cluster.node(0).close();
            assertThatThrownBy(watch::next).hasMessage("UNAVAILABLE: etcdserver: server stopped");
            assertThatThrownBy(lock::next).hasMessage("UNAVAILABLE: etcdserver: server stopped");
        }
    }

    @Test
    void onlyCallsThatRequireALeaderEndWithoutOne() throws IOException {
        try (EtcdCluster cluster = new EtcdCluster(directory, "raft", 3)) {
            EtcdClient patient = cluster.client(0);
            EtcdClient strict = patient.with("hasleader", "true");
            Replies<WatchResponse> staying = patient.watch("a", 0);
            Replies<WatchResponse> ending = strict.watch("a", 0);
            staying.next();
            ending.next();
            cluster.node(1).kill();
            cluster.node(2).kill();
            assertThatThrownBy(ending::next).hasMessage("UNAVAILABLE: etcdserver: no leader");
            assertThatThrownBy(() -> strict.watch("a", 0).next()).hasMessage("UNAVAILABLE: etcdserver: no leader");
            assertThat(staying.hasNothing()).isTrue();
        }
    }
}
