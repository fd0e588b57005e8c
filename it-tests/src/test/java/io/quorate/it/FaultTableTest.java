package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.Bytes;
import io.quorate.api.CommandFailedException;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Election;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.api.internal.FutureFailure;
import io.quorate.it.FaultyCode.Fault;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.assertj.core.util.introspection.PropertyOrFieldSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Walks through the guide's table of faults: each kind of throwable at each place has the effect that the table names,
 * and the code there has its replica's context class loader.
 */
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FaultTableTest {

    private static final Bytes COMMAND = Bytes.utf8("a");

    /** The throwables of each column of the table. */
    private static final List<List<Function<String, Throwable>>> COLUMNS = List.of(
            List.of(IllegalStateException::new, Exception::new, Throwable::new),
            List.of(
                    FileNotFoundException::new,
                    text -> new UncheckedIOException(text, new IOException()),
                    InterruptedException::new),
            List.of(Error::new));

    /** Lets the code at a place throw, and returns the effect in the table's words. */
    private interface Trial {
        String run(FaultTableTest test) throws Exception;
    }

    private static final Map<String, List<Trial>> PLACES = Map.ofEntries(
            place("`execute` of a `TypedStateMachine`", test -> test.submit("execute")),
            place("`execute` of a `TransactionalStateMachine`", FaultTableTest::submitToDatabase),
            place("`onGroupTimer`", FaultTableTest::timer),
            place(
                    "`apply`, `execute` or `commit` of another state machine",
                    test -> test.submitToStore("execute"),
                    test -> test.submitToStore("commit")),
            place(
                    "a command's codec or `versionRequiredBy`, in `submit`",
                    test -> test.submit("encode command"),
                    test -> test.submit("decode command"),
                    test -> test.submit("versionRequiredBy")),
            place("a command's `decode`, when it is applied", test -> test.submit("decode applied command")),
            place("a result's `encode`", test -> test.submit("encode result")),
            place("a result's `decode`", test -> test.submit("decode result")),
            place("a query", FaultTableTest::query, FaultTableTest::waitingQuery),
            place(
                    "`save`, or a view that saves in the background",
                    test -> test.snapshot(new FaultyCode.Typed(test.fault)),
                    test -> test.snapshot(new FaultyCode.SavedInBackground(test.fault))),
            place(
                    "`writeCanonical`, or `save` for a digest",
                    test -> test.digest(new FaultyCode.Canonical(test.fault)),
                    test -> test.digest(new FaultyCode.Typed(test.fault)),
                    test -> test.digest(new FaultyCode.SavedInBackground(test.fault))),
            place("`load` or `restore`, at the start", FaultTableTest::restart),
            place("`load` or `restore`, of a peer's snapshot", FaultTableTest::catchUp),
            place("a callback", FaultTableTest::callback),
            place("a listener", FaultTableTest::listener),
            place(
                    "`onElected` or `onDeposed`",
                    test -> test.election("onElected"),
                    test -> test.election("onDeposed")));

    private static final AtomicInteger TRIALS = new AtomicInteger();
    private static CapturedLog log;

    @TempDir
    Path folder;

    private TrialGroup group;
    private Fault fault;

    private static Map.Entry<String, List<Trial>> place(String row, Trial... trials) {
        return Map.entry(row, List.of(trials));
    }

    @BeforeAll
    static void captureLog() {
        log = new CapturedLog();
    }

    @AfterAll
    static void releaseLog() {
        log.close();
    }

    static Stream<Arguments> rows() throws IOException {
        List<List<String>> rows = ManualPage.read("docs/library/FAULTS.md")
                .text()
                .lines()
                .dropWhile(line -> !line.startsWith("| your code |"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> List.of(line.substring(2).split(" \\| ?", -1)))
                .toList();
        assertThat(rows.stream().map(row -> row.get(0))).containsExactlyInAnyOrderElementsOf(PLACES.keySet());
        return rows.stream()
                .flatMap(row ->
                        Stream.of(true, false).map(isOnNode -> Arguments.of(row.get(0), row.subList(1, 4), isOnNode)));
    }

    /** The engines take turns, so that each place meets both under each host. */
    @ParameterizedTest(name = "{0}, on a node: {2}")
    @MethodSource("rows")
    void eachThrowableHasTheEffectThatTheGuideNames(String place, List<String> effects, boolean isOnNode)
            throws Exception {
        for (Trial trial : PLACES.get(place)) {
            for (int column = 0; column < COLUMNS.size(); column++) {
                for (Function<String, Throwable> kind : COLUMNS.get(column)) {
                    int number = TRIALS.incrementAndGet();
                    fault = new Fault(kind.apply("fault " + number + "."));
                    String engine = number % 2 == 0 ? "raft" : "paxos";
                    try (TrialGroup opened = new TrialGroup(folder.resolve("trial-" + number), engine, isOnNode)) {
                        group = opened;
                        assertThat(trial.run(this))
                                .as("%s with %s", fault.thrown(), engine)
                                .isEqualTo(effects.get(column));
                        assertThat(fault.loaders()).containsExactly(group.loader());
                    }
                }
            }
        }
    }

    private String submit(String site) {
        FaultyCode.Typed state = new FaultyCode.Typed(fault);
        Replica replica = start(state);
        fault.armOnce(site);
        List<CompletionStage<?>> stage = new ArrayList<>();
        Throwable direct = catchThrowable(() -> stage.add(replica.typed(state).submit("a")));
        if (direct != null) {
            assertThat(direct).isSameAs(fault.thrown());
            return unlessStopped(replica, "`submit` throws");
        }
        return effectOn(stage.get(0), replica);
    }

    private String submitToStore(String site) {
        Replica replica = start(new FaultyCode.Store(fault));
        fault.arm(site);
        return effectOn(replica.submit(COMMAND), replica);
    }

    private String submitToDatabase() throws IOException {
        try (DiskLetters.InSqlite state = new DiskLetters.InSqlite(Files.createTempDirectory(folder, "database")) {
                    @Override
                    protected String execute(Connection db, String letter) {
                        return letter + fault.at("execute");
                    }
                };
                Replica replica = start(state)) {
            fault.armOnce("execute");
            return effectOn(replica.typed(state).submit("a"), replica);
        }
    }

    private String timer() {
        Replica replica = start(new FaultyCode.Typed(fault));
        fault.arm("onGroupTimer");
        replica.submit(Bytes.utf8("timer"));
        return compared(replica, logged(replica));
    }

    private String query() {
        Replica replica = start(new FaultyCode.Store(fault));
        fault.arm("query");
        return effectOn(replica.read(() -> fault.at("query")), replica);
    }

    /** A first query holds the lock, so the second is queued, and runs when the lock is free. */
    private String waitingQuery() {
        FaultyCode.Typed state = new FaultyCode.Typed(fault);
        Replica replica = start(state);
        fault.arm("query");
        CompletableFuture<Boolean> isLocked = new CompletableFuture<>();
        CompletableFuture<Boolean> isQueued = new CompletableFuture<>();
        replica.read(() -> isLocked.complete(true) && isQueued.join());
        isLocked.join();
        CompletionStage<?> second = replica.read(() -> fault.at("query"));
        await("the queued query", () -> hasQueuedQuery(state));
        isQueued.complete(true);
        return effectOn(second, replica);
    }

    private static boolean hasQueuedQuery(FaultyCode.Typed state) {
        return !((Collection<?>) PropertyOrFieldSupport.EXTRACTION.getValueOf("lock.queries", state)).isEmpty();
    }

    private String snapshot(StateMachine state) {
        Replica replica = start(state);
        fault.arm("save");
        Throwable failure = failureOf(replica.admin().snapshot());
        assertThat(failure.getCause()).isNotNull();
        assertThat(failure).hasStackTraceContaining(fault.text());
        await(() -> hasConcern(replica, "snapshot-failure"));
        return unlessStopped(replica, "snapshot fails");
    }

    private static boolean hasConcern(Replica replica, String kind) {
        return replica.concerns().stream().anyMatch(concern -> concern.kind().equals(kind));
    }

    private String digest(StateMachine state) {
        Replica replica = start(state);
        fault.arm("save");
        join(replica.admin().digest().handle((comparison, failure) -> true));
        return logged(replica);
    }

    private String restart() {
        try (Replica replica = start(new FaultyCode.Typed(fault))) {
            join(replica.admin().snapshot());
        }
        fault.arm("load");
        assertThat(catchThrowable(() -> start(new FaultyCode.Typed(fault))))
                .hasMessageContaining(fault.text())
                .hasMessageNotContaining("invariant");
        fault.disarm();
        start(new FaultyCode.Typed(fault));
        return "start fails";
    }

    private String catchUp() {
        Replica leader = start(new FaultyCode.Typed(new Fault(fault.thrown())));
        join(leader.admin().snapshot());
        fault.arm("load");
        assertThat(group.failureOfLearner(leader, new FaultyCode.Typed(fault)).message())
                .contains(fault.text());
        return "replica stops";
    }

    private String callback() {
        Replica replica = start(new FaultyCode.Store(fault));
        fault.arm("callback");
        CompletableFuture<Boolean> isChained = new CompletableFuture<>();
        CompletionStage<?> stage = replica.read(isChained::join).thenApply(any -> fault.at("callback"));
        isChained.complete(true);
        return effectOn(stage, replica);
    }

    private String listener() {
        Replica replica = start(new FaultyCode.Typed(fault));
        AtomicInteger events = new AtomicInteger();
        replica.engine().addListener(event -> {
            events.incrementAndGet();
            fault.at("listener");
        });
        fault.arm("listener");
        for (int i = 0; i < 2; i++) {
            int before = events.get();
            join(replica.submit(COMMAND));
            join(replica.admin().snapshot());
            await("an event", () -> events.get() > before);
        }
        return logged(replica);
    }

    private String election(String site) {
        Replica replica = start(new FaultyCode.Typed(fault));
        fault.arm(site);
        CompletableFuture<Boolean> elected = new CompletableFuture<>();
        try (Election election = Election.builder(replica)
                .onElected(token -> elected.complete(true))
                .onElected(token -> fault.at("onElected"))
                .onDeposed(() -> fault.at("onDeposed"))
                .start()) {
            elected.join();
            join(election.resign());
            String effect = logged(replica);
            await("a new term", () -> election.token().isPresent());
            return effect;
        }
    }

    /** Starts the replica, and lets it apply one command. */
    private Replica start(StateMachine state) {
        Replica replica = group.start(state);
        join(replica.submit(COMMAND));
        return replica;
    }

    private static Throwable failureOf(CompletionStage<?> stage) {
        Throwable thrown = catchThrowable(() -> stage.toCompletableFuture().get());
        assertThat(thrown).isInstanceOf(ExecutionException.class);
        return FutureFailure.of(thrown);
    }

    private String effectOn(CompletionStage<?> stage, Replica replica) {
        Throwable failure = failureOf(stage);
        if (failure instanceof ConsensusException known && !(known.error() instanceof ConsensusError.Invalid)) {
            await("the stop", () -> replica.failure().isPresent());
            return unlessStopped(replica, "");
        }
        assertThat(failure).hasMessageContaining(fault.text());
        if (failure instanceof CommandFailedException rejection) {
            assertThat(rejection.type()).isEqualTo(fault.thrown().getClass().getName());
            assertThat(rejection.getCause()).isSameAs(fault.thrown());
            return compared(replica, unlessStopped(replica, "command rejected"));
        }
        return unlessStopped(replica, failure instanceof ConsensusException ? "command refused" : "stage fails");
    }

    /** The only member agrees with itself, so each comparison ends in a rejection. */
    private static String compared(Replica replica, String effect) {
        boolean hasCompared =
                replica.failure().isEmpty() && replica.admin().failedCommands().rejected() == 1;
        return hasCompared ? "members compare" : effect;
    }

    private String logged(Replica replica) {
        await("a line of the log", () -> log.contains(fault.text()));
        return unlessStopped(replica, "logged");
    }

    /** A replica that has not stopped must still serve commands and reads. */
    private String unlessStopped(Replica replica, String effect) {
        fault.disarm();
        CompletableFuture<?> served = replica.read(() -> 0)
                .thenCompose(read -> replica.submit(COMMAND))
                .toCompletableFuture();
        await(() -> replica.failure().isPresent() || (served.isDone() && !served.isCompletedExceptionally()));
        if (replica.failure().isEmpty()) {
            return effect;
        }
        assertThat(replica.failure().get().message()).contains(fault.text());
        return "replica stops";
    }
}
