package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.runtime.forward.Run;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.support.OrderedTasks;
import io.quorate.support.Burst;
import io.quorate.support.observe.ObservedCall;
import io.quorate.support.session.CallerFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The session commands of remote callers on their way through the log. Each is sent once: its caller retries, perhaps
 * at another replica. Thread-safe.
 *
 * <p>An attempt succeeds when this replica applies it, which gives its position, and a result of any size. Of the
 * leader's outcomes, only the refusals count.
 */
final class CallerAttempts {

    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** As in a {@link CallBatch}. */
    private static final int RUN_BYTES_MAX = 256 << 10;

    /** An outcome, and the position at which this replica has applied it. */
    record Applied(long position, Outcome outcome) {

        /** Whether its caller must send the command again before the ordered ones behind it. */
        boolean isPutOff() {
            return outcome.kind() == Outcome.Kind.OUT_OF_ORDER || outcome.equals(KeptResults.WAITING);
        }
    }

    /** The sequence number is 0 for the opening and the closing of a session. */
    private record Id(long session, long sequence) {}

    private static final class Attempt {
        final Id id;
        final int bytes;
        final Function<Route.View, Bytes> encoder;
        final @Nullable ObservedCall observed;
        final CompletableFuture<Applied> result = new CompletableFuture<>();

        /** What this replica knew when it sent the command; null before. */
        volatile Route.@Nullable View sent;

        Attempt(Id id, int bytes, Function<Route.View, Bytes> encoder, @Nullable ObservedCall observed) {
            this.observed = observed;
            this.id = id;
            this.bytes = bytes;
            this.encoder = encoder;
        }
    }

    private final Route route;
    private final Lanes lanes;
    private final Duration timeout;
    private final OrderedTasks sends = new OrderedTasks();

    /** Spares the apply thread the lock at a replica without callers. */
    private volatile boolean isTicking;

    // The following fields are guarded by this.
    private final Map<Id, Attempt> pending = new LinkedHashMap<>();
    private List<Attempt> unsent = new ArrayList<>();
    private List<Runnable> completions = new ArrayList<>();
    private @Nullable ConsensusError failure;

    CallerAttempts(Route route, Lanes lanes, Duration timeout) {
        this.route = route;
        this.lanes = lanes;
        this.timeout = timeout;
    }

    /**
     * Sends a command, together with the others of this thread's {@link Burst}.
     *
     * @param encoder gets a view with a timestamp
     */
    CompletableFuture<Applied> send(long session, long sequence, int bytes, Function<Route.View, Bytes> encoder) {
        return send(session, sequence, bytes, encoder, null);
    }

    /** The same for a command whose call may be traced. */
    CompletableFuture<Applied> send(
            long session,
            long sequence,
            int bytes,
            Function<Route.View, Bytes> encoder,
            @Nullable ObservedCall observed) {
        Attempt attempt = new Attempt(new Id(session, sequence), bytes, encoder, observed);
        Attempt earlier;
        boolean isFirst;
        synchronized (this) {
            if (failure != null) {
                return CompletableFuture.failedFuture(failure.asException());
            }
            earlier = pending.put(attempt.id, attempt);
            isFirst = unsent.isEmpty();
            unsent.add(attempt);
            if (!isTicking) {
                isTicking = true;
                lanes.loopAfter(TICK_NANOS, this::tick);
            }
        }
        if (isFirst && !Burst.atEnd(this::flush)) {
            flush();
        }
        if (earlier != null) {
            earlier.result.completeExceptionally(unknown("the command was sent here again"));
        }
        return attempt.result;
    }

    private void flush() {
        sends.add(this::sendUnsent);
        sends.run();
    }

    private void sendUnsent() {
        List<Attempt> due;
        synchronized (this) {
            due = unsent;
            unsent = new ArrayList<>();
        }
        Route.View view = route.view(lanes.nanoTime());
        Burst.run(() -> {
            for (int from = 0; from < due.size(); ) {
                from += sendRun(due.subList(from, due.size()), view);
            }
        });
    }

    /** Sends the first attempt with those that continue its {@link Run}, and counts them. */
    private int sendRun(List<Attempt> due, Route.View view) {
        Id first = due.get(0).id;
        if (view.timestamp().isEmpty()) {
            fail(due.get(0), unknown("no other member has answered"));
            return 1;
        }
        Run run = new Run(first.session, first.sequence, new ArrayList<>());
        List<TracedCommands.Sent> traced = List.of();
        long bytes = 0;
        for (Attempt next : due) {
            bytes += next.bytes;
            if (!run.isContinuedBy(next.id.session, next.id.sequence)
                    || (bytes > RUN_BYTES_MAX && !run.bodies().isEmpty())) {
                break;
            }
            next.sent = view;
            traced = TracedCommands.add(traced, next.id.sequence, next.observed);
            run.bodies().add(next.encoder.apply(view));
        }
        route.send(view.leader(), run, traced, this::onLeaderOutcomes);
        return run.bodies().size();
    }

    void onLeaderOutcomes(Run outcomes) {
        for (int i = 0; i < outcomes.bodies().size(); i++) {
            Outcome outcome = Outcome.decode(outcomes.bodies().get(i));
            if (outcome.kind() == Outcome.Kind.RETRY) {
                Attempt refused = take(new Id(outcomes.session(), outcomes.first() + i));
                if (refused != null) {
                    refused.result.completeExceptionally(
                            unknown(outcome.detail().toUtf8()));
                }
            }
        }
    }

    private synchronized @Nullable Attempt take(Id id) {
        return pending.remove(id);
    }

    /** Called on the apply thread, which leaves the completions to the loop lane. */
    void onApplied(long session, long sequence, long position, Bytes outcome) {
        if (!isTicking) {
            return;
        }
        synchronized (this) {
            Attempt done = pending.remove(new Id(session, sequence));
            if (done == null) {
                return;
            }
            completions.add(() -> done.result.complete(new Applied(position, Outcome.decode(outcome))));
            if (completions.size() > 1) {
                return;
            }
        }
        lanes.loop(this::completeApplied);
    }

    private void completeApplied() {
        List<Runnable> due;
        synchronized (this) {
            due = completions;
            completions = new ArrayList<>();
        }
        Burst.run(() -> due.forEach(Runnable::run));
    }

    private void tick() {
        Route.View view = route.view(lanes.nanoTime());
        view.failure().ifPresent(this::fail);
        List<Runnable> failures = new ArrayList<>();
        synchronized (this) {
            for (Attempt attempt : pending.values()) {
                RuntimeException why = endOf(attempt.sent, view);
                if (why != null) {
                    failures.add(() -> fail(attempt, why));
                }
            }
            isTicking = !pending.isEmpty();
            if (isTicking) {
                lanes.loopAfter(TICK_NANOS, this::tick);
            }
        }
        Burst.run(() -> failures.forEach(Runnable::run));
    }

    /** Why an attempt has no more hope; null if it has. This replica's engine always answers. */
    private @Nullable RuntimeException endOf(Route.@Nullable View sent, Route.View now) {
        if (sent == null) {
            return null;
        }
        NodeId target = sent.leader();
        if (!target.equals(now.leader()) && !route.isLocal(target)) {
            return unknown("node " + target + " no longer leads");
        }
        return now.atNanos() - sent.atNanos() < timeout.toNanos()
                ? null
                : new ConsensusException(
                        new ConsensusError.Timeout(timeout), new IllegalStateException(route.explain("")));
    }

    private void fail(Attempt attempt, RuntimeException why) {
        synchronized (this) {
            pending.remove(attempt.id, attempt);
        }
        attempt.result.completeExceptionally(why);
    }

    /** Fails the pending attempts and all later ones. */
    void fail(ConsensusError error) {
        synchronized (this) {
            failure = failure == null ? error : failure;
        }
        completeApplied();
        giveUp(error);
    }

    /** Fails the pending attempts. */
    void giveUp(ConsensusError why) {
        List<Attempt> all;
        synchronized (this) {
            all = List.copyOf(pending.values());
        }
        all.forEach(attempt -> fail(attempt, unknown(why.message())));
    }

    private static CallerFailure unknown(String reason) {
        return CallerFailure.unknown(CallerFailure.Code.UNAVAILABLE, reason);
    }
}
