package io.quorate.it;

import static io.quorate.it.Polling.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.quorate.kv.etcd.v3.LeaseTimeToLiveRequest;
import io.quorate.kv.etcd.v3.LeaseTimeToLiveResponse;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.etcd.v3.SnapshotRequest;
import io.quorate.kv.etcd.v3.SnapshotResponse;
import io.quorate.testing.ExternalProgram;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code etcdctl snapshot save} at real nodes, and {@code quorate migrate etcd} of its file. */
@Tag("slow")
class EtcdSnapshotTest {

    private static final int HASH_BYTES = 32;

    @TempDir
    private Path directory;

    private EtcdCluster cluster;

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Returns a client of a follower, if there is one. */
    private EtcdClient start(int nodes) throws IOException {
        cluster = new EtcdCluster(directory.resolve("cluster"), "raft", nodes);
        cluster.sortLeaderLast();
        return cluster.client(0);
    }

    private static EtcdClient.Replies<SnapshotResponse> begin(EtcdClient client) {
        return client.open("Maintenance/Snapshot", SnapshotRequest.newBuilder(), SnapshotResponse.getDefaultInstance());
    }

    private Path save(SnapshotResponse first, EtcdClient.Replies<SnapshotResponse> rest) throws IOException {
        Path file = directory.resolve("snapshot.db");
        try (OutputStream out = Files.newOutputStream(file)) {
            SnapshotResponse part = first;
            for (; part.getBlob().size() != HASH_BYTES; part = rest.next()) {
                part.getBlob().writeTo(out);
            }
            part.getBlob().writeTo(out);
        }
        assertThatThrownBy(rest::next).hasMessage("OK");
        return file;
    }

    private Path save(EtcdClient client) throws IOException {
        EtcdClient.Replies<SnapshotResponse> parts = begin(client);
        return save(parts.next(), parts);
    }

    private Quorate.Result migrate(Path file) {
        return Quorate.runHere(
                "migrate",
                "etcd",
                "--endpoints",
                cluster.node(0).clientAddress(),
                "--timeout",
                "60",
                "--replace",
                "--from",
                file.toString());
    }

    @Test
    void aFollowersSnapshotComesBackByMigrationUnlessItIsCut() throws IOException {
        EtcdClient client = start(3);
        EtcdClient leader = cluster.client(2);
        long lease = leader.grant();
        leader.put("a", "1");
        leader.put("a", "2");
        leader.put("b", "3", lease);
        Path file = save(client);
        RangeResponse saved = client.from("a");
        client.put("later", "4");
        byte[] whole = Files.readAllBytes(file);

        Quorate.Result cut = migrate(Files.write(directory.resolve("cut.db"), Arrays.copyOf(whole, whole.length - 1)));
        assertThat(cut.exit()).isEqualTo(1);
        assertThat(cut.err()).contains("cut.db is incomplete", "nothing was copied");
        assertThat(client.from("a").getCount()).isEqualTo(3);

        assertThat(migrate(file).out()).startsWith("copied 2 keys and 1 lease as of revision 4");
        assertThat(client.from("a").getKvsList()).isEqualTo(saved.getKvsList());
        assertThat(client.call(
                                "Lease/LeaseTimeToLive",
                                LeaseTimeToLiveRequest.newBuilder().setID(lease),
                                LeaseTimeToLiveResponse.getDefaultInstance())
                        .getGrantedTTL())
                .isEqualTo(600);
    }

    @Test
    void stalledReceiversDelayNoWriteAndAVanishedOneFreesItsPlace() throws IOException {
        EtcdClient client = start(1);
        // More than the connection's buffers hold.
        IntStream.range(0, 24).forEach(number -> client.put("k" + number, "v".repeat(1 << 20)));
        EtcdClient.Replies<SnapshotResponse> slow = begin(cluster.client(0));
        EtcdClient.Replies<SnapshotResponse> vanishing = begin(cluster.client(0));
        SnapshotResponse first = slow.next();
        vanishing.next();

        assertThatThrownBy(begin(client)::next).hasMessageContainingAll("RESOURCE_EXHAUSTED", "backups");
        client.compact(client.put("k23", "later"));
        vanishing.cancel();
        await(() -> begins(client));

        assertThat(migrate(save(first, slow)).out()).startsWith("copied 24 keys and 0 leases as of revision 25");
    }

    private static boolean begins(EtcdClient client) {
        EtcdClient.Replies<SnapshotResponse> parts = begin(client);
        try {
            parts.next();
            parts.cancel();
            return true;
        } catch (StatusRuntimeException e) {
            assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
            return false;
        }
    }

    /** The command checks the whole database, and a restore the hash. */
    @Test
    void etcdsOwnToolChecksAndRestoresTheFile() throws IOException, InterruptedException {
        String tool = ExternalProgram.ETCDUTL.require();
        EtcdClient client = start(1);
        IntStream.range(0, 20).forEach(number -> client.put("k" + number, "v".repeat(5_000), client.grant()));
        String file = save(client).toString();
        Path restored = directory.resolve("restored");

        assertThat(run(tool, "snapshot", "status", file, "-w", "json")).contains("\"revision\":21");
        run(tool, "snapshot", "restore", file, "--data-dir", restored.toString());

        assertThat(migrate(restored.resolve("member/snap/db")).out())
                .startsWith("copied 20 keys and 20 leases as of revision 21");
    }

    private static String run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
