package io.quorate.testgroup;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.CommandFailedException;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EncodedResult;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.TypedAccess;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.session.CallerCommand;
import io.quorate.support.ThreadSet;
import io.quorate.support.session.CallerFailure;
import io.quorate.support.session.CallerFailure.Code;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries the client's calls to the replicas, and repeats each until one has served it. Thread-safe.
 *
 * <p>Commands go one at a time, in one session of a remote caller. So a repeated command is applied once, and one that
 * has timed out is never applied after a later one.
 */
final class Calls<C, R> implements AutoCloseable {

    private static final String USER = "test";

    /** How long {@link #close} waits for the application's callbacks, before and after it interrupts them. */
    private static final Duration CALLBACK_WAIT = Duration.ofSeconds(5);

    /** The refusals that another attempt would get too. */
    private static final Set<Code> FINAL = Set.of(
            Code.INVALID,
            Code.TOO_LARGE,
            Code.VERSION_LACKING,
            Code.KEY_REUSED,
            Code.TOO_MANY_KEYS,
            Code.SESSION_EXPIRED,
            Code.INTERNAL);

    /** The refusals that the session has recorded, so that no earlier attempt has an effect either. */
    private static final Set<Code> RECORDED = Set.of(Code.KEY_REUSED, Code.TOO_MANY_KEYS);

    /** Starts one attempt of a call. */
    interface Attempt<C, R, T extends @Nullable Object> {
        CompletionStage<T> startAt(Boot<C, R, ?> boot);
    }

    private final Nodes<C, R, ?> nodes;
    private final Duration outageTimeout;
    private final ThreadSet threads = new ThreadSet();
    private final ExecutorService callbacks =
            newPool("test-group-callbacks", 0, Integer.MAX_VALUE, new SynchronousQueue<>());
    private final Lane commands = new Lane(this::writer);
    private final Lane queries = new Lane(this::writer);
    private final Lane localQueries = new Lane(this::furthest);
    private final Set<MergedFeed> feeds = ConcurrentHashMap.newKeySet();

    private volatile String session = "";
    private volatile Position acknowledged = Position.START;
    private volatile boolean isClosed;

    /** Guarded by this, under which commands also enter their lane. */
    private long sequence;

    Calls(Nodes<C, R, ?> nodes, Duration outageTimeout) {
        this.nodes = nodes;
        this.outageTimeout = outageTimeout;
    }

    /** Once it is shut down, the pool runs a task on its caller's thread, so that each call still ends. */
    private ExecutorService newPool(String name, int threadsMin, int threadsMax, BlockingQueue<Runnable> queue) {
        return new ThreadPoolExecutor(
                threadsMin, threadsMax, 1, TimeUnit.MINUTES, queue, threads.factory(name), (task, _) -> task.run());
    }

    /** The state machine whose codecs the client uses. */
    AbstractTypedStateMachine<C, R> codecs() {
        return nodes.newestState();
    }

    /** The leader, unless another replica has newer code: an old one could not decode a new call. */
    private Optional<Boot<C, R, ?>> writer() {
        Optional<? extends Boot<C, R, ?>> leader = nodes.findLeader();
        if (leader.isEmpty()) {
            return Optional.empty();
        }
        Boot<C, R, ?> chosen = leader.get();
        for (Boot<C, R, ?> boot : nodes.reachable()) {
            if (boot.state().stateMachineVersion() > chosen.state().stateMachineVersion()) {
                chosen = boot;
            }
        }
        return Optional.of(chosen);
    }

    /** As {@link #writer}; without a leader, the reachable replica that has applied the most. */
    private Optional<Boot<C, R, ?>> furthest() {
        return writer().or(() -> nodes.reachable().stream()
                .max(Comparator.comparingLong(boot -> boot.status().applied())));
    }

    /** Must have completed before the first command. */
    CompletionStage<?> openSession() {
        return commands.add(boot -> boot.callers().openSession(USER, 0), opened -> session = opened);
    }

    /**
     * Applies a command exactly once.
     *
     * @param key empty if there is none
     * @param decode runs on a callback thread
     */
    synchronized <T extends @Nullable Object> CompletionStage<T> submit(
            String key, Bytes command, Function<Positioned<EncodedResult>, T> decode) {
        sequence++;
        CallerCommand call = new CallerCommand(command, key, session, sequence, sequence - 1, false);
        return commands.add(boot -> boot.callers().submit(USER, call), applied -> {
            onAcknowledged(applied.position());
            try {
                return decode.apply(applied);
            } catch (CommandFailedException e) {
                e.initCause(causeOf(command, e));
                throw e;
            }
        });
    }

    private synchronized void onAcknowledged(Position position) {
        if (position.isAfter(acknowledged)) {
            acknowledged = position;
        }
    }

    /** The exception as a replica has thrown it, with its stack trace. */
    private @Nullable Throwable causeOf(Bytes command, CommandFailedException failure) {
        for (Boot<C, R, ?> boot : nodes.reachable()) {
            Throwable cause = TypedAccess.causeOf(boot.state(), command, failure);
            if (cause != null) {
                return cause;
            }
        }
        return null;
    }

    /** The position of the last command whose result was delivered. */
    Position acknowledged() {
        return acknowledged;
    }

    /** Completes when the commands that were submitted so far have their outcomes. */
    Future<?> earlierCommands() {
        return CompletableFuture.runAsync(() -> {}, commands.thread);
    }

    <T extends @Nullable Object> CompletionStage<T> query(boolean needsLeader, Attempt<C, R, T> attempt) {
        return (needsLeader ? queries : localQueries).add(attempt, answer -> answer);
    }

    void follow(FeedPlace after, Flow.Subscriber<? super FeedEvent<Bytes, Bytes>> subscriber) {
        MergedFeed feed = new MergedFeed(nodes, after, subscriber, callbacks, feeds::remove);
        feeds.add(feed);
        if (isClosed) {
            feed.end(new ConsensusError.Closed().asException());
        } else {
            feed.start();
        }
    }

    void onNodesChanged() {
        feeds.forEach(MergedFeed::connect);
    }

    /** Fails the pending calls and the feeds, and waits for the threads. */
    @Override
    public void close() {
        isClosed = true;
        for (MergedFeed feed : feeds) {
            feed.end(new ConsensusError.Closed().asException());
        }
        for (ExecutorService pool : List.of(commands.thread, queries.thread, localQueries.thread, callbacks)) {
            pool.shutdown();
        }
        if (!threads.awaitExit(CALLBACK_WAIT)) {
            threads.interrupt();
            threads.awaitExit(CALLBACK_WAIT);
        }
    }

    /** Serves calls one at a time, in order. */
    private final class Lane {
        private final ExecutorService thread = newPool("test-group-client", 1, 1, new LinkedBlockingQueue<>());
        private final Supplier<Optional<Boot<C, R, ?>>> target;

        /** How long this lane's calls have waited without a majority. A queued call waits with the one before it. */
        private final AtomicLong outageNanos = new AtomicLong();

        Lane(Supplier<Optional<Boot<C, R, ?>>> target) {
            this.target = target;
        }

        <E extends @Nullable Object, T extends @Nullable Object> CompletionStage<T> add(
                Attempt<C, R, E> attempt, Function<E, T> decode) {
            CompletableFuture<T> result = new CompletableFuture<>();
            long outageBefore = outageNanos.get();
            CompletableFuture.supplyAsync(() -> serve(attempt, result, outageBefore), thread)
                    .whenCompleteAsync(
                            (answer, failure) -> deliver(result, () -> decode.apply(answer), failure), callbacks);
            return result;
        }

        private static <T extends @Nullable Object> void deliver(
                CompletableFuture<T> result, Supplier<T> value, @Nullable Throwable failure) {
            if (failure != null) {
                FutureFailure.fail(result, failure);
                return;
            }
            try {
                result.complete(value.get());
            } catch (RuntimeException | Error e) {
                FutureFailure.fail(result, e);
            }
        }

        /** Makes attempts until one succeeds, or throws why the call has failed. */
        private <E extends @Nullable Object> E serve(Attempt<C, R, E> attempt, Future<?> result, long outageBefore) {
            Patience patience = new Patience();
            boolean mayHaveRun = false;
            while (true) {
                checkWanted(result, mayHaveRun);
                Optional<Boot<C, R, ?>> boot = target.get();
                if (boot.isPresent()) {
                    CompletableFuture<E> started = attempt.startAt(boot.get()).toCompletableFuture();
                    try {
                        while (!started.isDone() && nodes.isReachable(boot.get())) {
                            checkWanted(result, true);
                            checkTime(patience, outageBefore);
                            Patience.pause(started);
                        }
                    } finally {
                        started.cancel(false);
                    }
                    if (started.state() == Future.State.SUCCESS) {
                        return started.resultNow();
                    }
                    mayHaveRun |= started.isCancelled() || throwIfFinal(started.exceptionNow(), mayHaveRun);
                }
                checkTime(patience, outageBefore);
                Patience.pause();
            }
        }

        /** Returns whether the failed attempt may have taken effect. */
        private boolean throwIfFinal(Throwable failure, boolean mayHaveRun) {
            if (!(failure instanceof CallerFailure || failure instanceof ConsensusException)) {
                throw FutureFailure.unchecked(failure);
            }
            CallerFailure refusal = CallerFailure.of(failure);
            if (!FINAL.contains(refusal.code())) {
                return refusal.isOutcomeUnknown();
            }
            if (failure instanceof ConsensusException ofQuery) {
                throw ofQuery;
            }
            throw endOf(refusal.error(), mayHaveRun && !RECORDED.contains(refusal.code()));
        }

        private void checkWanted(Future<?> result, boolean mayHaveRun) {
            if (isClosed || result.isDone()) {
                throw endOf(new ConsensusError.Closed(), mayHaveRun && equals(commands));
            }
        }

        private static ConsensusException endOf(ConsensusError error, boolean mayHaveRun) {
            return (mayHaveRun
                            ? new ConsensusError.LeadershipLost(error.message() + "; the command may have taken effect")
                            : error)
                    .asException();
        }

        private void checkTime(Patience patience, long outageBefore) {
            if (nodes.hasMajority()) {
                if (patience.isOver()) {
                    throw timeout(Patience.LIMIT, "no replica has served the call");
                }
                return;
            }
            Duration waited = Duration.ofNanos(outageNanos.addAndGet(patience.lapNanos()) - outageBefore);
            // A query that needs no leader has its replica, whatever the others do.
            if (target.get().isPresent()
                    ? waited.compareTo(Patience.LIMIT) >= 0
                    : waited.compareTo(outageTimeout) >= 0) {
                throw timeout(waited.truncatedTo(ChronoUnit.MILLIS), "too few replicas are reachable");
            }
        }

        private ConsensusException timeout(Duration after, String reason) {
            return new ConsensusException(
                    new ConsensusError.Timeout(after), new IllegalStateException(reason + nodes.describe()));
        }
    }
}
