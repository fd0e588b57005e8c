package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.CommandFailedException;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.FeedSource;
import io.quorate.api.PlaceGoneException;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.api.TypedReplica;
import io.quorate.it.ReplicaGroup.Journal;
import io.quorate.runtime.restore.Backups;
import io.quorate.support.TypedFeed;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Positions and the feed, on real replicas. */
@Tag("slow")
class FeedTest {
    @TempDir
    Path folder;

    private final Map<Integer, Journal> journals = new TreeMap<>();

    private static class FedJournal extends Journal implements FeedSource {}

    private Journal newJournal(int id) {
        journals.put(id, new FedJournal());
        return journals.get(id);
    }

    private TypedReplica<String, String> at(ReplicaGroup group, int id) {
        return group.replica(id).typed(journals.get(id));
    }

    private static ConsensusError errorOf(Throwable failure) {
        return ((ConsensusException) failure).error();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void everyReplicaHasTheSameFeedAndPositionsThroughAChangeOfEngine(String engine) throws Exception {
        try (ReplicaGroup group = new ReplicaGroup(folder, engine, "inmemory", b -> b)) {
            List.of(1, 2, 3).forEach(id -> group.start(id, newJournal(id)));
            FeedReader<String, String> first = FeedReader.of(at(group, 1).feed(FeedPlace.START));
            List<Position> positions = new ArrayList<>();
            for (int id = 1; id <= 3; id++) {
                Positioned<String> written = join(at(group, id).submitWithPosition("k" + id, "c"));
                positions.add(written.position());
                Journal other = journals.get(id % 3 + 1);
                Position passed = Position.parse(written.position().toString());
                assertThat(join(at(group, id % 3 + 1).readAt(passed, other.commands::size))
                                .value())
                        .isEqualTo(id);
            }
            Positioned<String> repeated = join(at(group, 2).submitWithPosition("k1", "c"));
            assertThat(repeated.value()).isEqualTo("1");
            assertThat(repeated.position().isAfter(positions.get(2))).isTrue();
            assertThatThrownBy(() -> join(at(group, 3).submitWithPosition("reject")))
                    .hasCauseInstanceOf(CommandFailedException.class);

            String next = engine.equals("raft") ? "paxos" : "raft";
            join(group.replica(1).admin().changeEngine(next, Map.of()));
            Position last = join(at(group, 2).submitWithPosition("d")).position();
            positions.add(last);

            assertThat(first.upTo(last)).containsExactly("c=1", "c=2", "c=3", "d=4");
            assertThat(first.events)
                    .extracting(event -> event.place().position())
                    .isEqualTo(positions);
            FeedReader<String, String> resumed =
                    FeedReader.of(at(group, 3).feed(first.events.get(1).place()));
            resumed.upTo(last);
            assertThat(resumed.events).isEqualTo(first.events.subList(2, 4));

            group.stop(1);
            assertThat(errorOf(first.awaitFailure())).isEqualTo(new ConsensusError.Closed());
        }
    }

    private static <T> ConsensusError refusalOf(CompletionStage<T> call) {
        return errorOf(catchThrowable(() -> join(call)).getCause());
    }

    @ParameterizedTest
    @EnumSource(DiskLetters.class)
    void aReaderOfAStateOnDiskResumesOrBeginsAgainWithoutAGap(DiskLetters kind) throws Exception {
        Map<Path, StateMachine> states = new HashMap<>();
        DiskGroup.Opener opener = database -> {
            states.put(database, withFeed(kind, database));
            return states.get(database);
        };
        try (DiskGroup group = new DiskGroup(folder, "raft", kind == DiskLetters.ROCKSDB, opener)) {
            group.start(1, 2, 3);
            Position first =
                    join(group.replica(3).submitWithPosition(Bytes.utf8("a"))).position();
            Position second =
                    join(group.replica(3).submitWithPosition(Bytes.utf8("b"))).position();
            for (int id = 1; id <= 3; id++) {
                join(group.replica(id).readAt(second, () -> true));
                group.stop(id);
                group.start(id);
            }
            Replica replica = group.replica(3);
            StateMachine state = states.get(group.database(3));
            assertThat(join(replica.readAt(second, () -> DiskLetters.textOf(state)))
                            .value())
                    .isEqualTo("ab");
            assertThat(FeedReader.of(replica.feed(FeedPlace.after(first))).upTo(second))
                    .as("after a rolling restart")
                    .hasSize(1);

            CompletableFuture<?> load =
                    CompletableFuture.runAsync(() -> IntStream.range(0, 60).forEach(i -> group.submit(1, "" + i % 10)));
            Map<Position, String> seen = new HashMap<>();
            do {
                Positioned<String> read = join(replica.readAt(second, () -> DiskLetters.textOf(state)));
                assertThat(seen.computeIfAbsent(read.position(), absent -> read.value()))
                        .isEqualTo(read.value());
            } while (!load.isDone());
            load.join();

            Positioned<String> last = join(replica.readWithPosition(() -> DiskLetters.textOf(state)));
            assertThat(last.value()).hasSize(62);
            seen.forEach((position, text) -> {
                FeedReader<Bytes, Bytes> reader = FeedReader.of(group.replica(2).feed(FeedPlace.after(position)));
                if (last.position().isAfter(position)) {
                    reader.upTo(last.position());
                }
                assertThat(text
                                + reader.events.stream()
                                        .map(event -> ((FeedEvent.Command<Bytes, Bytes>) event)
                                                .command()
                                                .toUtf8())
                                        .collect(Collectors.joining()))
                        .isEqualTo(last.value());
            });
        }
    }

    @Test
    void aReplicaThatJoinsANodesGroupFromASnapshotGetsItsFeed() throws Exception {
        try (DiskGroup group =
                new DiskGroup(folder, "raft", true, database -> withFeed(DiskLetters.SQLITE, database))) {
            DiskLetters.SQLITE.create(group.database(1), "old");
            group.start(1, group.members.subList(0, 1));
            FeedPlace first = FeedPlace.after(
                    join(group.replica(1).submitWithPosition(Bytes.utf8("a"))).position());
            Position second =
                    join(group.replica(1).submitWithPosition(Bytes.utf8("b"))).position();
            join(group.replica(1).admin().snapshot());

            group.add(2);
            group.stop(1);

            assertThat(group.replica(2).engine().status().snapshotPosition()).isGreaterThanOrEqualTo(second.index());
            assertThat(FeedReader.of(group.replica(2).feed(first)).upTo(second)).hasSize(1);
        }
    }

    @Test
    void aFounderWithDataServesNoFeedThatLacksThem() throws Exception {
        DiskLetters kind = DiskLetters.PLAIN;
        try (DiskGroup group = new DiskGroup(folder, "raft", false, database -> withFeed(kind, database))) {
            kind.create(group.database(1), "old");
            group.start(1, group.members.subList(0, 1));
            Replica replica = group.replica(1);
            Position position =
                    join(replica.submitWithPosition(Bytes.utf8("a"))).position();

            PlaceGoneException gone = (PlaceGoneException)
                    FeedReader.of(replica.feed(FeedPlace.START)).awaitFailure();

            assertThat(FeedReader.of(replica.feed(gone.oldest())).upTo(position))
                    .hasSize(1);
        }
    }

    @Test
    void aFollowerThatLagsSendsAnAnsweredCommandOnceAndCompletesItAfterItsCommit() throws Exception {
        CompletableFuture<Boolean> commits = new CompletableFuture<>();
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        AtomicBoolean isSlow = new AtomicBoolean();
        class Slow extends PlainLetters {
            private final boolean isThird;

            Slow(Path database, boolean isThird) throws IOException {
                super(database);
                this.isThird = isThird;
            }

            // It waits without the lock, so that reads go on.
            @SuppressWarnings("UnsynchronizedOverridesSynchronized")
            @Override
            public void commit(long position, Map<Bytes, Optional<Bytes>> rows) {
                if (isThird && isSlow.get()) {
                    commits.complete(true);
                    release.join();
                }
                super.commit(position, rows);
            }
        }
        AtomicInteger opened = new AtomicInteger();
        try (DiskGroup group =
                new DiskGroup(folder, "raft", false, database -> new Slow(database, opened.incrementAndGet() == 3))) {
            group.start(1, 2);
            group.replica(1).found();
            group.submit(1, "a");
            group.start(3);
            Replica follower = group.replica(3);
            join(follower.submitWithPosition(Bytes.utf8("b")));
            isSlow.set(true);
            CompletableFuture<Positioned<Bytes>> written =
                    follower.submitWithPosition(Bytes.utf8("c")).toCompletableFuture();
            long last;
            try {
                commits.join();
                // Far longer than an outcome may be late.
                assertThatThrownBy(() -> written.get(1_500, TimeUnit.MILLISECONDS))
                        .isInstanceOf(TimeoutException.class);
                last = join(group.replica(1).readWithPosition(() -> true))
                        .position()
                        .index();
            } finally {
                release.complete(true);
            }

            // On a busy machine, a probe or two may have asked after the first answer.
            assertThat(written.join().position().index()).isBetween(last - 2, last);
        }
    }

    private static StateMachine withFeed(DiskLetters kind, Path database) throws IOException {
        class FedSqlite extends DiskLetters.InSqlite implements FeedSource {
            FedSqlite() throws IOException {
                super(database);
            }
        }
        class FedRocks extends DiskLetters.InRocks implements FeedSource {
            FedRocks() throws IOException {
                super(database);
            }
        }
        class Plain extends PlainLetters implements FeedSource {
            Plain() throws IOException {
                super(database);
            }
        }
        return switch (kind) {
            case SQLITE -> new FedSqlite();
            case ROCKSDB -> new FedRocks();
            case PLAIN -> new Plain();
        };
    }

    @ParameterizedTest
    @EnumSource(names = {"SQLITE", "ROCKSDB"})
    void aLongReadOfAStoreHoldsUpNoCommandAndSeesOneState(DiskLetters kind) throws Exception {
        StateMachine state = kind.open(folder.resolve("database"));
        try (DiskGroup group = new DiskGroup(folder, "raft", false, database -> state)) {
            group.start(1, group.members.subList(0, 1));
            group.submit(1, "a");

            Positioned<String> read = join(
                    group.replica(1).readWithPosition(() -> group.submit(1, "b") + " " + DiskLetters.textOf(state)));

            assertThat(read.value()).isEqualTo("ab a");
        }
    }

    @Test
    void timersComeWithThePositionsThatTheStateHasSeen() throws Exception {
        class FedHolds extends Holds implements FeedSource {
            FedHolds() {
                super(1);
            }
        }
        try (NodeCluster nodes = new NodeCluster(folder, 1, "inmemory", b -> b)) {
            Holds holds = new FedHolds();
            TypedReplica<String, String> replica =
                    nodes.node(1).add(1, nodes.members(1), holds).typed(holds);
            join(replica.submit("hold a 1"));
            await("the timer", () -> !holds.events.isEmpty());
            FeedReader<String, String> reader = FeedReader.of(replica.feed(FeedPlace.START));

            assertThat(reader.upTo(join(replica.readWithPosition(() -> true)).position()))
                    .containsExactly("hold a 1=true", "a");
            assertThat(holds.events.get(0))
                    .startsWith("a " + reader.events.get(1).place().position().index() + " ");
        }
    }

    @Test
    void aSleepingGroupServesPositionsAndFeedsWithoutAMessageAndOthersRefuseThem() throws Exception {
        try (NodeCluster nodes = new NodeCluster(folder, 3, "inmemory", b -> b.digestInterval(Duration.ZERO))) {
            List<TypedReplica<String, String>> replicas = new ArrayList<>();
            for (int id = 1; id <= 3; id++) {
                Journal journal = newJournal(id);
                replicas.add(
                        nodes.node(id).add(1, nodes.members(1, 2, 3), journal).typed(journal));
            }
            nodes.add(2, "raft", 1, 2, 3);
            Position position = join(replicas.get(0).submitWithPosition("a")).position();
            nodes.awaitSleep();
            List<Long> sent = messagesOf(replicas);

            for (TypedReplica<String, String> replica : replicas) {
                assertThat(position.isAfter(
                                join(replica.readAt(position, () -> true)).position()))
                        .isFalse();
                assertThat(FeedReader.of(replica.feed(FeedPlace.START)).upTo(position))
                        .containsExactly("a=1");
            }

            assertThat(messagesOf(replicas)).isEqualTo(sent);
            join(replicas.get(0).read(() -> true));
            assertThat(messagesOf(replicas)).as("after a linearizable read").isNotEqualTo(sent);
            Replica other = nodes.replica(1, 2);
            assertThat(refusalOf(other.readAt(position, () -> true))).isInstanceOf(ConsensusError.Mismatch.class);
            assertThat(FeedReader.of(other.feed(FeedPlace.START)).awaitFailure())
                    .hasMessageContaining("FeedSource");

            Path backup = folder.resolve("backup");
            join(replicas.get(0).replica().admin().backup(backup));
            List.of(1, 2, 3).forEach(id -> nodes.node(id).destroy(1));
            Backups.restoreGroup(backup, 1, nodes.folder(1), nodes.folder(2), nodes.folder(3));
            List.of(1, 2, 3).forEach(id -> nodes.node(id).add(1, nodes.members(1, 2, 3), newJournal(id)));
            checkRestored(nodes.replica(1, 1), nodes.replica(2, 1), position);
        }
    }

    private static List<Long> messagesOf(List<TypedReplica<String, String>> replicas) {
        return replicas.stream()
                .map(each -> each.replica().engine().counters().get("messages_sent"))
                .toList();
    }

    @Test
    void aRestoredGroupRefusesThePositionsFromBefore() throws Exception {
        try (ReplicaGroup group = new ReplicaGroup(folder, "raft", "inmemory", b -> b)) {
            List.of(1, 2, 3).forEach(id -> group.start(id, newJournal(id)));
            Position position = join(at(group, 1).submitWithPosition("a")).position();
            Path backup = folder.resolve("backup");
            join(group.replica(1).admin().backup(backup));
            for (int id = 1; id <= 3; id++) {
                group.stop(id);
                Files.move(group.folder(id), folder.resolve("old-" + id));
            }
            Backups.restore(backup, group.folder(1), group.folder(2), group.folder(3));
            group.start(1, newJournal(1));
            CompletionStage<?> early = group.replica(1).readAt(position, () -> true);
            List.of(2, 3).forEach(id -> group.start(id, newJournal(id)));

            assertThat(refusalOf(early)).isInstanceOf(ConsensusError.Mismatch.class);
            checkRestored(group.replica(1), group.replica(2), position);
        }
    }

    private void checkRestored(Replica one, Replica two, Position before) {
        assertThat(refusalOf(one.readAt(before, () -> true)).message()).contains("before a restore");
        assertThat(errorOf(FeedReader.of(two.feed(FeedPlace.after(before))).awaitFailure()))
                .isInstanceOf(ConsensusError.Mismatch.class);

        Positioned<Integer> state = join(one.readWithPosition(journals.get(1).commands::size));
        Position next = join(one.typed(journals.get(1)).submitWithPosition("b")).position();
        assertThat(state.value()).isOne();
        assertThat(FeedReader.of(two.typed(journals.get(2)).feed(FeedPlace.after(state.position())))
                        .upTo(next))
                .containsExactly("b=2");
    }

    @Test
    void aBlockedReaderHoldsUpNobodyAndLearnsThatItsPlaceIsGone() throws Exception {
        class Small extends FedJournal {
            @Override
            public long feedBytesMax() {
                return 10_000;
            }

            @Override
            public long feedDiskBytesMax() {
                return 0;
            }
        }
        CompletableFuture<Boolean> blocks = new CompletableFuture<>();
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        FeedReader<String, String> blocked = new FeedReader<>() {
            @Override
            public void onNext(FeedEvent<String, String> event) {
                blocks.complete(true);
                release.join();
            }
        };
        try (NodeCluster nodes = new NodeCluster(folder, 1, "inmemory", b -> b)) {
            Journal journal = new Small();
            TypedReplica<String, String> replica =
                    nodes.node(1).add(1, nodes.members(1), journal).typed(journal);
            replica.feed(FeedPlace.START).subscribe(blocked);
            join(replica.submit("a"));
            blocks.join();

            IntStream.range(0, 20).forEach(i -> join(replica.submit("b".repeat(1_000))));
            release.complete(true);

            assertThat(blocked.awaitFailure()).isInstanceOf(PlaceGoneException.class);
        }
    }

    @Test
    void aFeedEndsWhenItsCodecOrItsReplicaFails() throws Exception {
        class Failing extends FedJournal {
            @Override
            protected String execute(String command) {
                if (command.equals("stop")) {
                    throw new UncheckedIOException(new IOException("failed on purpose"));
                }
                return super.execute(command);
            }

            // The command cannot be undone, so the replica stops.
            @Override
            protected void load(DataInputStream in) throws IOException {
                throw new IOException("failed on purpose");
            }
        }
        try (NodeCluster nodes = new NodeCluster(folder, 1, "inmemory", b -> b)) {
            Replica replica = nodes.node(1).add(1, nodes.members(1), new Failing());
            Position position =
                    join(replica.submitWithPosition(Bytes.utf8("a"))).position();
            FeedReader<Long, String> misread =
                    FeedReader.of(new TypedFeed<>(replica.feed(FeedPlace.START), Codec.LONG, Codec.STRING));
            assertThat(misread.awaitFailure()).hasMessageContaining(position + " cannot be decoded");

            FeedReader<Bytes, Bytes> reader = FeedReader.of(replica.feed(FeedPlace.START));
            CompletionStage<?> waiting = replica.readAt(new Position(position.history(), 1_000), () -> true);
            assertThat(refusalOf(replica.submit(Bytes.utf8("stop")))).isInstanceOf(ConsensusError.LeadershipLost.class);

            assertThat(errorOf(reader.awaitFailure())).isInstanceOf(ConsensusError.ApplyFailed.class);
            assertThat(refusalOf(waiting)).isInstanceOf(ConsensusError.ApplyFailed.class);
        }
    }
}
