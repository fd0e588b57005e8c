package io.quorate.server.placement.moves;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.Membership;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.core.CatchUpWatch;
import io.quorate.runtime.node.NestedNode;
import io.quorate.server.placement.moves.Assignment.Phase;
import io.quorate.server.placement.moves.LocalReplicas.Holding;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes one node's replicas follow a {@link Plan}: it founds, opens, joins and deletes them, in {@link MoveStep}s. A
 * group that is where it should be costs no message. Thread-safe.
 */
public final class ReplicaMover {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaMover.class);

    /** The pause after a step without a change, which doubles with each further one. */
    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

    /** The steps of a group that is not where it should be. */
    private static final class Progress {
        /** Only the running step uses it. */
        final CatchUpWatch watch = new CatchUpWatch();

        @Nullable
        Assignment followed;

        @Nullable
        Membership members;

        boolean isStepping;
        long pauseNanos;
        long endedNanos;
        Optional<String> problem = Optional.empty();
    }

    private final NestedNode node;
    private final Plan plan;
    private final LocalReplicas replicas;
    private final LongSupplier nanoTime;
    private final Map<Integer, Progress> unsettled = new HashMap<>();

    /** When each replica was last opened. */
    private final Map<Integer, Long> openedNanos = new HashMap<>();

    public ReplicaMover(NestedNode node, Plan plan, LocalReplicas replicas, LongSupplier nanoTime) {
        this.node = node;
        this.plan = plan;
        this.replicas = replicas;
        this.nanoTime = nanoTime;
    }

    /**
     * Starts the steps that are due. Never blocks.
     *
     * @return whether any group has work left, so that the next call should come soon
     */
    public boolean poll() {
        boolean hasWork = false;
        for (Assignment known : plan.known()) {
            Optional<Membership> members = replicas.status(known.group()).map(EngineStatus::membership);
            if (isDone(known, members)) {
                forget(known.group());
            } else {
                hasWork = true;
                if (!waitsToReopen(known.group())) {
                    begin(known, members).ifPresent(watch -> step(known, watch));
                }
            }
        }
        return hasWork;
    }

    private boolean isDone(Assignment known, Optional<Membership> members) {
        if (!known.involves(node.self())) {
            return replicas.holding(known.group()) == Holding.NOTHING;
        }
        return known.phase() == Phase.SETTLED && members.filter(known::isMetBy).isPresent();
    }

    /** A replica that keeps failing right after its start must not keep the node busy. */
    private synchronized boolean waitsToReopen(int group) {
        Long opened = openedNanos.get(group);
        return opened != null
                && replicas.holding(group) == Holding.CLOSED
                && nanoTime.getAsLong() - opened < PAUSE_NANOS_MAX;
    }

    private synchronized void forget(int group) {
        unsettled.computeIfPresent(group, (same, progress) -> progress.isStepping ? progress : null);
    }

    /** What the next step needs, if one is due. */
    private synchronized Optional<CatchUpWatch> begin(Assignment known, Optional<Membership> members) {
        Progress progress = unsettled.computeIfAbsent(known.group(), group -> new Progress());
        if (progress.isStepping) {
            return Optional.empty();
        }
        if (!known.equals(progress.followed) || !members.equals(Optional.ofNullable(progress.members))) {
            progress.followed = known;
            progress.members = members.orElse(null);
            progress.pauseNanos = 0;
        }
        if (progress.pauseNanos > 0 && nanoTime.getAsLong() - progress.endedNanos < progress.pauseNanos) {
            return Optional.empty();
        }
        progress.isStepping = true;
        return Optional.of(progress.watch);
    }

    private void step(Assignment known, CatchUpWatch watch) {
        LongUnaryOperator goals = decided -> watch.goal(decided, nanoTime.getAsLong());
        CompletableFuture.completedFuture(known)
                .thenCompose(new MoveStep(node, plan, replicas, known.group(), goals)::run)
                .whenComplete((result, failure) -> end(known.group(), result, failure));
    }

    private synchronized void end(int group, MoveStep.@Nullable Result result, @Nullable Throwable failure) {
        Progress progress = Objects.requireNonNull(unsettled.get(group));
        progress.isStepping = false;
        progress.endedNanos = nanoTime.getAsLong();
        progress.pauseNanos = result != null && result.hasChanged()
                ? 0
                : Math.min(PAUSE_NANOS_MAX, Math.max(PAUSE_NANOS_MIN, 2 * progress.pauseNanos));
        if (result != null && result.hasOpened()) {
            openedNanos.put(group, progress.endedNanos);
        }

        progress.problem = Optional.ofNullable(failure)
                .map(FutureFailure::of)
                .filter(cause -> !hasLostRace(cause))
                .map(cause -> Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
        if (failure != null) {
            LOG.debug("node {} will repeat a step of group {}", node.self(), group, failure);
        }
    }

    /** Nodes that join at the same time change the members in turn, which is no problem. */
    private static boolean hasLostRace(Throwable cause) {
        return cause instanceof ConsensusException known && known.error() instanceof ConsensusError.StaleMembership;
    }

    /** Why the last step of a group has failed; empty if it has not, or none is needed. */
    public synchronized Optional<String> problem(int group) {
        return Optional.ofNullable(unsettled.get(group)).flatMap(progress -> progress.problem);
    }
}
