package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static io.quorate.it.Polling.awaitEqualStates;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Concern;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.internal.DurableFiles;
import io.quorate.runtime.restore.Backups;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A group begins with data that no command has brought. */
@Tag("slow")
@Timeout(180)
class ExistingDataTest {

    private static final NodeId THREE = NodeId.of(3);

    @TempDir
    private Path folder;

    private DiskGroup founded(DiskLetters kind, String engine, boolean isOnNodes) throws Exception {
        DiskGroup group = new DiskGroup(folder, engine, isOnNodes, kind::open);
        kind.create(group.database(1), "old");
        group.start(1, group.members.subList(0, 1));
        assertThat(group.submit(1, "a")).isEqualTo("olda");
        return group;
    }

    @ParameterizedTest
    @CsvSource({
        "SQLITE, raft, false",
        "SQLITE, paxos, true",
        "ROCKSDB, paxos, false",
        "ROCKSDB, raft, true",
        "PLAIN, raft, false",
        "PLAIN, paxos, false",
        "PLAIN, raft, true"
    })
    void everyNewMemberGetsTheData(DiskLetters kind, String engine, boolean isOnNodes) throws Exception {
        try (DiskGroup group = founded(kind, engine, isOnNodes)) {
            kind.create(group.database(3), "other");

            group.add(2);
            group.add(3);

            assertThat(group.submit(3, "b")).isEqualTo("oldab");
            assertThat(group.texts()).containsExactly("oldab", "oldab", "oldab");
            awaitEqualStates(group.replica(1));
        }
    }

    @ParameterizedTest
    @CsvSource({"SQLITE, raft", "ROCKSDB, paxos", "PLAIN, paxos"})
    void aLearnerAmongTheFoundersGetsTheData(DiskLetters kind, String engine) throws Exception {
        try (DiskGroup group = new DiskGroup(folder, engine, false, kind::open)) {
            Member second = group.members.get(1);
            List<Member> founders =
                    List.of(group.members.get(0), new Member(second.id(), second.address(), "", Member.Role.LEARNER));
            kind.create(group.database(1), "old");
            group.start(2, founders);
            group.start(1, founders);

            group.submit(1, "a");

            assertThat(group.texts()).containsExactly("olda", "olda");
        }
    }

    @ParameterizedTest
    @CsvSource({"SQLITE, raft", "ROCKSDB, paxos", "PLAIN, paxos"})
    void aFounderThatComesBackEmptyGetsTheData(DiskLetters kind, String engine) throws Exception {
        try (DiskGroup group = new DiskGroup(folder, engine, false, kind::open)) {
            for (int id = 1; id <= 3; id++) {
                kind.create(group.database(id), "old");
            }
            group.start(1, 2, 3);
            group.submit(3, "a");
            join(group.replica(1).admin().remove(THREE));
            group.stop(3);
            DurableFiles.deleteTree(group.log(3));
            DurableFiles.deleteTree(group.database(3));
            Member again = group.members.get(2);
            join(group.replica(1).admin().add(new Member(THREE, again.address(), "", Member.Role.LEARNER)));

            group.start(3);

            assertThat(group.texts()).containsExactly("olda", "olda", "olda");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SQLITE, raft, false",
        "SQLITE, paxos, true",
        "ROCKSDB, paxos, false",
        "ROCKSDB, raft, true",
        "PLAIN, raft, false",
        "PLAIN, paxos, false",
        "PLAIN, raft, true"
    })
    void theOnlyVoterRebuildsItsDatabaseOnceACommandHasSucceeded(DiskLetters kind, String engine, boolean isOnNodes)
            throws Exception {
        try (DiskGroup group = founded(kind, engine, isOnNodes)) {
            group.stop(1);
            DurableFiles.deleteTree(group.database(1));

            group.start(1, group.members.subList(0, 1));

            assertThat(group.textAt(1)).isEqualTo("olda");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void noCommandIsAppliedBeforeTheFirstSnapshotIsStored(String engine) throws Exception {
        CompletableFuture<Boolean> isWriting = new CompletableFuture<>();
        CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();
        DiskGroup.Opener slow = database -> new PlainLetters(database) {
            @Override
            public synchronized StateSnapshot prepareSnapshot() {
                return new HeldSnapshot(super.prepareSnapshot(), () -> isWriting.complete(true) && mayEnd.join());
            }
        };
        try (DiskGroup group = new DiskGroup(folder, engine, false, slow)) {
            try {
                group.start(1, group.members.subList(0, 1));
                Replica replica = group.replica(1);
                isWriting.join();
                CompletionStage<ProposalResult> proposed = replica.propose(Bytes.utf8("a"));
                await(() -> replica.engine().status().decided() > 1);
                assertThat(proposed.toCompletableFuture()).failsWithin(Duration.ofMillis(300));

                mayEnd.complete(true);

                assertThat(join(proposed)).isInstanceOf(ProposalResult.Decided.class);
            } finally {
                mayEnd.complete(true);
            }
        }
    }

    private record HeldSnapshot(StateSnapshot snapshot, BooleanSupplier hold) implements StateSnapshot {
        @Override
        public long position() {
            return snapshot.position();
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            if (!hold.getAsBoolean()) {
                throw new IOException("no space left");
            }
            snapshot.writeTo(out);
        }

        @Override
        public void close() {
            snapshot.close();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SQLITE, raft, false",
        "SQLITE, paxos, true",
        "ROCKSDB, paxos, false",
        "ROCKSDB, raft, true",
        "PLAIN, raft, false",
        "PLAIN, paxos, false",
        "PLAIN, raft, true"
    })
    void emptyFoundersDoNotOutvoteTheOneWithData(DiskLetters kind, String engine, boolean isOnNodes) throws Exception {
        try (DiskGroup group = new DiskGroup(folder, engine, isOnNodes, kind::open)) {
            kind.create(group.database(1), "old");
            group.start(1, 2, 3);

            assertThatThrownBy(() -> group.submit(2, "a"))
                    .hasMessageContainingAll("initial members have different data", "node 1 has");
            await(
                    "a concern that names both peers",
                    () -> group.replica(1).concerns().stream()
                            .map(Concern::message)
                            .anyMatch(text -> text.contains("node 2 has") && text.contains("node 3 has")));

            group.stop(2, 3);
            for (int id = 2; id <= 3; id++) {
                DurableFiles.deleteTree(group.database(id));
                kind.create(group.database(id), "old");
            }
            group.start(2, 3);
            await(() -> group.replica(1).writeProblem().isEmpty());
            group.submit(1, "b");
            assertThat(group.texts()).containsExactly("oldb", "oldb", "oldb");
        }
    }

    @ParameterizedTest
    @CsvSource({"SQLITE, raft", "ROCKSDB, paxos", "PLAIN, paxos"})
    void aLateFounderWithOtherDataStopsUntilItIsReplaced(DiskLetters kind, String engine) throws Exception {
        try (DiskGroup group = new DiskGroup(folder, engine, false, kind::open)) {
            kind.create(group.database(1), "old");
            kind.create(group.database(2), "old");
            kind.create(group.database(3), "other");
            group.start(1, 2);
            group.replica(1).found();
            group.submit(1, "a");

            group.start(3);

            await(() -> group.replica(3).failure().isPresent());
            assertThat(group.replica(3).failure().orElseThrow().message())
                    .contains("node 3 has", "replace this replica")
                    .containsPattern("node [12] has");
            group.stop(3);
            try (StateMachine untouched = kind.open(group.database(3))) {
                assertThat(untouched.lastApplied()).isZero();
                assertThat(DiskLetters.textOf(untouched)).isEqualTo("other");
            }
            DurableFiles.deleteTree(group.log(3));
            join(group.replica(1).admin().demote(THREE));
            group.start(3);
            assertThat(group.textAt(3)).isEqualTo("olda");
        }
    }

    @ParameterizedTest
    @CsvSource({"SQLITE, raft", "ROCKSDB, paxos", "PLAIN, paxos"})
    void backupsAndSalvagesHaveTheData(DiskLetters kind, String engine) throws Exception {
        Path backup = folder.resolve("backup");
        Path salvage = folder.resolve("salvage");
        try (DiskGroup group = founded(kind, engine, false)) {
            long position = join(group.replica(1).admin().backup(backup));
            group.submit(1, "b");
            group.stop(1);
            Backups.salvage(salvage, group.log(1));

            // The log still begins at position 1, but an empty state is not the one before that.
            assertThatThrownBy(() -> Backups.salvageAt(folder.resolve("early"), position - 1, group.log(1)))
                    .hasMessageContaining("is not in these files");
        }
        for (Map.Entry<Path, String> saved :
                Map.of(backup, "olda", salvage, "oldab").entrySet()) {
            try (DiskGroup group = new DiskGroup(Path.of(saved.getKey() + "-group"), engine, false, kind::open)) {
                Backups.restore(saved.getKey(), group.log(1), group.log(2), group.log(3));
                group.start(1, 2, 3);
                assertThat(group.texts()).containsOnly(saved.getValue());
                group.stop(1, 2, 3);
                group.start(1, 2, 3);
                assertThat(group.submit(2, "c")).isEqualTo(saved.getValue() + "c");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"SQLITE, raft", "ROCKSDB, paxos", "PLAIN, paxos"})
    void aMemberThatIsAddedAfterAChangeOfEngineGetsTheData(DiskLetters kind, String engine) throws Exception {
        try (DiskGroup group = founded(kind, engine, false)) {
            join(group.replica(1).admin().changeEngine(engine.equals("raft") ? "paxos" : "raft", Map.of()));

            group.add(2);

            assertThat(group.textAt(2)).isEqualTo("olda");
        }
    }

    @ParameterizedTest
    @CsvSource({"raft, paxos", "paxos, raft"})
    void aChangeOfEngineBeforeTheFirstCommandKeepsTheData(String engine, String next) throws Exception {
        AtomicBoolean isFull = new AtomicBoolean();
        try (DiskGroup group = new DiskGroup(folder, engine, false, withoutSnapshotsWhile(isFull))) {
            DiskLetters.PLAIN.create(group.database(1), "old");
            group.start(1, group.members.subList(0, 1));
            await(() -> group.replica(1).engine().status().snapshotPosition() > 0);
            isFull.set(true);
            join(group.replica(1).admin().changeEngine(next, Map.of()));
            group.stop(1);
            DurableFiles.deleteTree(group.database(1));

            group.start(1, group.members.subList(0, 1));

            assertThat(group.textAt(1)).isEqualTo("old");
        }
    }

    @Test
    void theOnlyVoterDoesNotBeginAgainOnAnEmptyDatabaseIfItHasNoSnapshot() throws Exception {
        try (DiskGroup group = new DiskGroup(folder, "raft", false, withoutSnapshotsWhile(new AtomicBoolean(true)))) {
            DiskLetters.PLAIN.create(group.database(1), "old");
            group.start(1, group.members.subList(0, 1));
            group.submit(1, "a");
            group.stop(1);
            DurableFiles.deleteTree(group.database(1));

            group.start(1, group.members.subList(0, 1));

            await(() -> group.replica(1).failure().isPresent());
            assertThat(group.replica(1).failure().orElseThrow().message()).contains("has no snapshot of them");
        }
    }

    private static DiskGroup.Opener withoutSnapshotsWhile(AtomicBoolean isFull) {
        return database -> new PlainLetters(database) {
            @Override
            public synchronized StateSnapshot prepareSnapshot() {
                return new HeldSnapshot(super.prepareSnapshot(), () -> !isFull.get());
            }
        };
    }

    @Test
    void aVoterThatCannotCompareDoesNotVouchForAFounder() throws Exception {
        try (DiskGroup group = new DiskGroup(folder, "raft", false, PlainLetters::new)) {
            group.start(3);
            group.use(database -> new PlainLetters(database) {
                @Override
                public synchronized void writeCanonical(DataOutputStream out) throws IOException {
                    throw new IOException("unreadable");
                }
            });
            group.start(2);
            group.replica(3).found();

            await(() -> group.replica(3).concerns().stream()
                    .anyMatch(each -> each.message().contains("until it has compared")));
            assertThat(group.replica(3).engine().status().applied()).isZero();
            group.start(1);
            assertThat(group.submit(3, "a")).isEqualTo("a");
        }
    }
}
