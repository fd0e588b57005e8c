package io.quorate.kv.etcd.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.etcd.program.EtcdProgram;
import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.snapshot.Databases;
import io.quorate.kv.etcd.snapshot.SnapshotFile;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.LeaseRecord;
import io.quorate.kv.etcd.v3.SnapshotResponse;
import io.quorate.kv.etcd.v3.UserRecord;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code Maintenance/Snapshot} puts into its file. */
class SnapshotTest {

    private record Saved(
            long revision,
            List<KeyValue> keys,
            List<LeaseRecord> leases,
            List<UserRecord> users,
            List<String> history) {}

    @TempDir
    private Path directory;

    private final ServedNode served = new ServedNode();
    private final VirtualNode node = served.node;

    private Saved save() throws IOException {
        ServedNode.Exchange call = served.call("root", "Snapshot", "");
        assertThat(call.error).isEmpty();
        assertThat(call.hasEnded).isTrue();
        List<ByteString> parts = call.replies.stream()
                .map(part -> ((SnapshotResponse) part).getBlob())
                .toList();
        Path path =
                Files.write(directory.resolve("db"), ByteString.copyFrom(parts).toByteArray());
        assertThat(((SnapshotResponse) call.replies.get(0)).getRemainingBytes())
                .isEqualTo(Files.size(path) - parts.get(0).size() - 32);
        try (FileChannel channel = FileChannel.open(path)) {
            SnapshotFile file = new SnapshotFile(channel, 1 << 30);
            assertThat(file.hasHash()).isTrue();
            Saved saved = new Saved(
                    file.revision(), new ArrayList<>(), new ArrayList<>(), file.users(), Databases.history(path));
            file.forEachKey(saved.keys()::add);
            file.forEachLease(saved.leases()::add);
            return saved;
        }
    }

    private void run(Request request) {
        node.driver.call(new ProgramCall(EtcdProgram.NAME, List.of(EtcdProgram.WRITE, request.encode())));
    }

    @Test
    void hasTheHistoryFromTheCompactedRevisionOnAndIsAudited() throws IOException {
        node.put("k1", "swept");
        node.put("k1", "kept");
        node.put("k2", "v");
        node.compact(4);
        node.pass(Duration.ofSeconds(2));
        node.put("k3", "v");
        served.call("root", "DeleteRange", "key:'k2' range_end:'k4'");

        Saved saved = save();

        assertThat(saved.history())
                .containsExactly(
                        "3.0 put k1",
                        "4.0 put k2",
                        "5.0 put k3",
                        "6.0 delete k2",
                        "6.1 delete k3",
                        "finishedCompactRev 4",
                        "scheduledCompactRev 4");
        assertThat(saved.keys()).isEqualTo(node.range(VirtualNode.prefix("k")).getKvsList());
        assertThat(saved.users()).extracting(UserRecord::getName).containsExactly("a", "b", "root");
        assertThat(served.users.lines).containsExactly("root ADMIN Snapshot revision 6: -1 DONE");
    }

    @Test
    void hasNothingOfLaterWritesOrOfAnUnfinishedDeletion() throws IOException {
        node.fill("k", 17_000, "v", 0);
        long revision = node.put("last", "v");
        run(new Request.Delete(KeySpan.ALL, false));
        assertThat(node.store.counts().revision()).as("during the deletion").isEqualTo(revision);
        served.afterPin = () -> node.put("later", "v");

        Saved saved = save();

        assertThat(node.count("k")).isZero();
        assertThat(saved.revision()).isEqualTo(revision);
        assertThat(saved.keys().size()).isEqualTo(17_001);
        assertThat(saved.history().size()).isEqualTo(17_001);
    }

    @Test
    void longLeasesKeepTheirTimeAndShortOnesRestart() throws IOException {
        run(new Request.Grant(1, 60));
        run(new Request.Grant(-1, 600));
        node.pass(Duration.ofSeconds(20));

        assertThat(save().leases())
                .extracting(LeaseRecord::getId, LeaseRecord::getSeconds, LeaseRecord::getSecondsLeft)
                .containsExactly(tuple(1L, 60L, 0L), tuple(-1L, 600L, 580L));
    }

    @Test
    void hasMoreLeasesThanAPage() throws IOException {
        for (int id = 1; id <= 1_100; id++) {
            run(new Request.Grant(id, 600));
        }
        assertThat(save().leases().size()).isEqualTo(1_100);
    }

    @Test
    void hasTheRevisionOfARestoredStoreThatHasNoNewEvent() throws IOException {
        node.put("k", "v");
        node.driver.restore(node.driver.backUp());
        long revision = node.range(VirtualNode.prefix("k")).getHeader().getRevision();

        assertThat(save().revision()).isEqualTo(revision).isGreaterThan(2);
    }

    @Test
    void isRefusedDuringAnImport() {
        run(new Request.BeginImport());
        assertThat(served.call("root", "Snapshot", "").error).contains("an import is in progress");
        assertThat(served.users.lines).singleElement().asString().endsWith("FAILED");
    }
}
