package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonParser;
import io.quorate.api.Bytes;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.runtime.restore.Backups;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Goes back to an earlier state of an application's group, with the files of its replicas. */
@Tag("slow")
class SalvageAtTest {

    @TempDir
    Path directory;

    private int files;

    @ParameterizedTest
    @CsvSource({"raft,paxos", "paxos,raft"})
    void aGroupGoesBackToATimeOnEitherSideOfItsSnapshots(String first, String second) throws Exception {
        try (ReplicaGroup group = group("group", first)) {
            Path[] folders = {group.folder(1), group.folder(2), group.folder(3)};
            group.start(1, 2, 3);
            long afterA = submit(group, "a");
            long afterB = submit(group, "b");
            group.commandsAt(3);
            join(group.replica(3).admin().snapshot());
            submit(group, "c");
            NodeCluster.lead(group.replica(1), 1);
            group.stop(3);
            long afterD = submit(group, "d");
            submit(group, "e");
            group.stop(1);
            group.stop(2);

            assertThat(commandsAt(timeAt(afterA, folders), folders)).containsExactly("a");
            assertThat(commandsAt(timeAt(afterB, folders), folders)).containsExactly("a", "b");
            Instant timeOfD = timeAt(afterD, folders);
            assertThat(commandsAt(timeOfD, folders)).containsExactly("a", "b", "c", "d");
            assertThatThrownBy(() -> Backups.salvageAt(next(), timeOfD, folders[2]))
                    .hasMessageContaining("they cover position");

            group.start(1, 2, 3);
            join(group.replica(1).admin().changeEngine(second, Map.of()));
            group.commandsAt(1);
            long afterChange = join(group.replica(1).admin().snapshot());
            submit(group, "mistake");
            IntStream.of(1, 2, 3).forEach(group::stop);

            assertThat(commandsAt(timeAt(afterChange, folders), folders)).containsExactly("a", "b", "c", "d", "e");
        }
    }

    @Test
    void aStateOnDiskGetsItsTimeFromTheLogAndNeverBeginsEmpty() throws Exception {
        try (ReplicaGroup group = group("group", "raft")) {
            group.start(
                    1,
                    new FileJournal(directory.resolve("state")),
                    group.members().subList(0, 1));
            join(group.replica(1).submit(Bytes.utf8("first")));
            Instant between = pause();
            join(group.replica(1).submit(Bytes.utf8("second")));
            long snapshot = join(group.replica(1).admin().snapshot());
            Instant afterSnapshot = pause();
            join(group.replica(1).submit(Bytes.utf8("third")));
            group.stop(1);

            // The log still begins at position 1, but not with the data that the state had then.
            assertThatThrownBy(() -> Backups.salvageAt(next(), between, group.folder(1)))
                    .hasMessageContaining("they cover position " + snapshot);
            assertThat(Backups.salvageAt(next(), afterSnapshot, group.folder(1)))
                    .isEqualTo(snapshot);
        }
    }

    @Test
    void plainProposalsNeedAPosition() throws Exception {
        try (ReplicaGroup group = group("group", "raft")) {
            group.startListing(1, group.members().subList(0, 1));
            submit(group, "a");
            Instant afterA = pause();
            ProposalResult plain = join(group.replica(1).engine().propose(Bytes.utf8("plain")));
            long position = ((ProposalResult.Decided) plain).position();
            submit(group, "b");
            group.stop(1);

            Path file = next();
            assertThat(BackupTest.cluster("salvage", file, "--data", group.folder(1), "--at", afterA, "--yes")
                            .err())
                    .contains("position " + position + " has no time, so name a position");
            BackupTest.done("salvage", file, "--data", group.folder(1), "--at", position, "--yes");
            assertThat(commandsIn(file)).containsExactly("a", "plain");
        }
    }

    private ReplicaGroup group(String name, String engine) throws IOException {
        return new ReplicaGroup(directory.resolve(name), engine, "inmemory", any -> any);
    }

    /** Returns a position from the command's on, and before the next one's. */
    private static long submit(ReplicaGroup group, String command) {
        join(group.at(1).submit(command));
        pause();
        return ((ReadResult.Ready) join(group.replica(1).engine().read(ReadMode.LINEARIZABLE))).position();
    }

    /** Replicas estimate the group's time, so only a group of one stamps by the clock itself. */
    private Instant timeAt(long position, Path... folders) {
        String json = BackupTest.cluster("salvage", next(), "--data", folders, "--at", position, "--yes", "--json")
                .out();
        return Instant.ofEpochMilli(JsonParser.parseString(json)
                .getAsJsonObject()
                .get("reachedMillis")
                .getAsLong());
    }

    /** Lets the clock advance, and returns a time within the pause. */
    private static Instant pause() {
        Instant middle = Instant.now().plusMillis(50);
        await("a later time", () -> Instant.now().isAfter(middle.plusMillis(50)));
        return middle;
    }

    private Path next() {
        return directory.resolve(++files + ".backup");
    }

    private List<String> commandsAt(Instant time, Path... folders) throws IOException {
        Path file = next();
        Backups.salvageAt(file, time, folders);
        return commandsIn(file);
    }

    private List<String> commandsIn(Path file) throws IOException {
        try (ReplicaGroup restored = group("of-" + file.getFileName(), "raft")) {
            Backups.restore(file, restored.folder(1));
            restored.startListing(1, restored.members().subList(0, 1));
            return restored.commandsAt(1);
        }
    }
}
