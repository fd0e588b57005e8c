package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.internal.DurableFiles;
import io.quorate.it.ReplicaGroup.Journal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica whose folder is gone says so. */
@Tag("slow")
class LostFolderTest {

    @TempDir
    private Path folder;

    /** Moves the folder at once, so that no scrub sees it with only some of its files. */
    private void takeAway(Path used) throws Exception {
        DurableFiles.deleteTree(Files.move(used, folder.resolve("gone")));
    }

    private static void assertNames(Path lost, Optional<ConsensusError> failure) {
        assertThat(failure).containsInstanceOf(ConsensusError.StorageFailed.class);
        assertThat(failure.orElseThrow().message()).contains(lost.getFileName() + " was deleted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aSoleReplicaStopsAcknowledgingEvenWithoutTheScrub(String engine) throws Exception {
        try (ReplicaGroup group = new ReplicaGroup(
                folder,
                engine,
                "inmemory",
                builder -> builder.storage("wal", Map.of("repair", "false", "segment_bytes", "8MiB")))) {
            group.startListing(1, group.members().subList(0, 1));
            join(group.at(1).submit("a"));
            await(() -> Files.exists(group.folder(1).resolve("0000000000000002.wal")));

            takeAway(group.folder(1));
            Files.createDirectory(group.folder(1));

            await(() -> join(group.at(1).submit("b").handle((result, failure) -> failure != null)));
            await(() -> group.replica(1).failure().isPresent());
            assertNames(group.folder(1), group.replica(1).failure());
        }
    }

    @Test
    void anIdleMemberStopsAndTheOthersGoOn() throws Exception {
        try (ReplicaGroup group = new ReplicaGroup(folder, "raft", "inmemory", same -> same)) {
            group.start(1, 2, 3);
            join(group.at(3).submit("a"));
            group.commandsAt(3);

            takeAway(group.folder(3));

            await(() -> group.replica(3).failure().isPresent());
            assertNames(group.folder(3), group.replica(3).failure());
            join(group.at(1).submit("b"));
        }
    }

    @Test
    void aNodeStopsWithAllItsGroups() throws Exception {
        try (NodeCluster cluster = new NodeCluster(folder, 1, "inmemory", same -> same)) {
            cluster.add(7, "paxos", 1);
            join(cluster.submit(1, 7, "a"));
            var replica = cluster.replica(1, 7);

            takeAway(cluster.folder(1));

            await(() -> cluster.node(1).status().failure().isPresent());
            assertNames(cluster.folder(1), cluster.node(1).status().failure());
            assertThatThrownBy(cluster.node(1)::awaitStop)
                    .isInstanceOfSatisfying(
                            ConsensusException.class,
                            thrown -> assertNames(cluster.folder(1), Optional.of(thrown.error())));
            await(() -> replica.failure().isPresent());
            assertNames(cluster.folder(1), replica.failure());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aUsedStateMachineIsRefusedWithAnEmptyFolder(String engine) throws Exception {
        try (ReplicaGroup group = new ReplicaGroup(folder, engine, "inmemory", same -> same)) {
            var alone = group.members().subList(0, 1);
            group.startListing(1, alone);
            join(group.at(1).submit("a"));
            Journal used = group.journal(1);
            group.stop(1);
            DurableFiles.deleteTree(group.folder(1));

            for (int attempt = 0; attempt < 2; attempt++) {
                assertThatThrownBy(() -> group.start(1, used, alone))
                        .isInstanceOf(ConsensusException.class)
                        .hasMessageContainingAll("has no log", "new, empty state machine");
            }

            group.startListing(1, alone);
            assertThat(join(group.at(1).submit("b"))).isEqualTo("1");
        }
    }
}
