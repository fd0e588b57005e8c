package io.quorate.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.kv.HeldVersion;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvOperationCodec;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStatistics;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.PositionedOperation;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.thread.ManualScheduler;
import io.quorate.server.thread.Readers;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ReplicatedDatabaseTest {

    private static final KvOperation PUT = new KvOperation.Put("default", Bytes.utf8("key"), Bytes.utf8("value"));

    private final FakeEngine engine = new FakeEngine();
    private final FakeKvStore store = new FakeKvStore();
    private final VersionedStore versions = new VersionedStore(store);
    private final ReplicatedDatabase database = readingOn(Runnable::run);

    private ReplicatedDatabase readingOn(Executor readers) {
        return new ReplicatedDatabase(
                engine,
                versions,
                new KvLimits(8, 8),
                new Readers(readers),
                new ManualScheduler(0),
                () -> 9,
                () -> 9,
                bytes -> Optional.empty());
    }

    @Test
    void decidedWriteHasItsVersion() {
        decided(new KvOutcome.Done(41));
        assertThat(database.write(PUT).toCompletableFuture().join()).isEqualTo(41);
        assertThat(KvCommandCodec.decode(engine.proposed.get(0)))
                .isEqualTo(new KvCommand(new KvCommand.Write(PUT), Optional.empty(), 9));
    }

    @Test
    void writesOfAStandaloneNodeBuildNoStatus() {
        AtomicInteger statuses = new AtomicInteger();
        try (StandaloneStore standalone = StandaloneStore.of(versions, KvLimits.DEFAULT)) {
            LeaderLookup leadership = new LeaderLookup(new FakeEngine() {
                @Override
                public EngineStatus status() {
                    statuses.incrementAndGet();
                    return standalone.engine().status();
                }
            });
            statuses.set(0);

            assertThat(leadership.otherLeader()).isEmpty();
            assertThat(statuses).hasValue(0);
        }
    }

    @Test
    void keysAreNotCountedByTheCaller() {
        Deque<Runnable> tasks = new ArrayDeque<>();
        ReplicatedDatabase waiting = readingOn(tasks::add);

        CompletableFuture<KvStatistics> counted = waiting.countStatistics().toCompletableFuture();

        assertThat(counted).isNotDone();
        tasks.remove().run();
        assertThat(counted).isCompletedWithValue(versions.stats());
    }

    @Test
    void writeThatTheStateRejectsIsTheCallersMistake() {
        decided(new KvOutcome.Rejected(new KvError.ColumnFamilyExists("users")));
        assertThat(failureOf(database.write(new KvOperation.CreateColumnFamily("users"))))
                .isInstanceOf(KvException.class)
                .hasMessage("column family 'users' exists already");
    }

    @Test
    void refusedAndUnknownStayApart() {
        ConsensusError error = new ConsensusError.LeadershipLost("another leads");
        engine.proposalResult = new ProposalResult.Refused(error);
        assertThat(failureOf(database.write(PUT)))
                .isInstanceOfSatisfying(
                        ConsensusException.class, e -> assertThat(e.error()).isEqualTo(error));
        engine.proposalResult = new ProposalResult.Unknown(error);
        assertThat(failureOf(database.write(PUT)))
                .isInstanceOfSatisfying(
                        OutcomeUnknownException.class,
                        e -> assertThat(e.reason()).isEqualTo(error.message()));
    }

    @Test
    void commandBeyondALimitIsNotProposed() {
        for (KvOperation operation : List.of(
                new KvOperation.Put("default", Bytes.EMPTY, Bytes.EMPTY),
                new KvOperation.Put("default", Bytes.utf8("too long!"), Bytes.EMPTY),
                new KvOperation.Put("default", Bytes.utf8("k"), Bytes.utf8("too long!")),
                new KvOperation.Delete("default", Bytes.EMPTY),
                new KvOperation.Put("x".repeat(65), Bytes.utf8("k"), Bytes.EMPTY),
                new KvOperation.DropColumnFamily("x".repeat(65)))) {
            assertThat(failureOf(database.write(operation))).isInstanceOf(KvException.class);
        }
        assertThat(engine.proposed).isEmpty();
    }

    @Test
    void readAnswersFromTheStoreWhenItMay() {
        store.apply(List.of(new PositionedOperation(1, PUT)));
        assertThat(read()).isCompletedWithValue(Optional.of(Bytes.utf8("value")));
    }

    @Test
    void readThatMayNotBeIsRefused() {
        engine.readResult = new ReadResult.Refused(new ConsensusError.NoQuorum(1, 2));
        assertThat(failureOf(read())).isInstanceOf(ConsensusException.class);
    }

    @Test
    void readWhoseLeaseRanOutMeanwhileIsThrownAway() {
        store.apply(List.of(new PositionedOperation(1, PUT)));
        engine.readResult = new ReadResult.Ready(1, () -> false);
        assertThat(failureOf(read()))
                .isInstanceOf(ConsensusException.class)
                .hasMessageContaining("the lease ran out during the read");
    }

    @Test
    void heldVersionIsNotReadWhereNothingIsServed() {
        KvCommand put = new KvCommand(new KvCommand.Write(PUT), Optional.empty(), 9);
        versions.apply(List.of(new PositionedCommand(1, put)));
        RangeQuery all = new RangeQuery("default", Bytes.EMPTY, Optional.empty(), 9, false, false);
        try (HeldVersion held = database.hold(1).orElseThrow()) {
            assertThat(held.range(all).toCompletableFuture().join().entries()).hasSize(1);
            store.beforeHeldRead = () -> database.refuse(new ConsensusError.Closed());
            assertThat(failureOf(held.range(all))).as("refused meanwhile").isNotNull();
            store.beforeHeldRead = () -> {
                throw new AssertionError("it is read");
            };
            assertThat(failureOf(held.range(all))).isInstanceOf(ConsensusException.class);
        }
    }

    private java.util.concurrent.CompletableFuture<Optional<Bytes>> read() {
        return database.get("default", Bytes.utf8("key"), ReadMode.LEASE).toCompletableFuture();
    }

    private void decided(KvOutcome outcome) {
        engine.proposalResult = new ProposalResult.Decided(41, 1, KvOperationCodec.encode(outcome));
    }

    private static Throwable failureOf(CompletionStage<?> stage) {
        try {
            throw new AssertionError(
                    "it succeeded with " + stage.toCompletableFuture().join());
        } catch (CompletionException e) {
            return e.getCause();
        }
    }

    @Test
    void followerNamesTheLeaderWithoutProposing() {
        engine.leader = Optional.of(NodeId.of(2));
        assertThat(database.write(PUT)
                        .toCompletableFuture()
                        .handle((version, failure) -> failure)
                        .join())
                .hasMessageContaining("node 2");
        assertThat(engine.proposed).isEmpty();
    }
}
