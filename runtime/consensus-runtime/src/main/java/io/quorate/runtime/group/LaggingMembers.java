package io.quorate.runtime.group;

import io.quorate.api.Concern;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineListener;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Reports members that are running but keep lagging. The lag is measured in time, not in log positions, since under
 * load every member is briefly a few positions behind. A member lags if it lacks a position that was committed
 * {@value #VOTER_SECONDS_MAX} s ago (for a learner, {@value #LEARNER_SECONDS_MAX} s). The leader checks the other
 * members' logs, and each node checks its own applied position.
 *
 * <p>It has no timer, so that an idle group costs nothing. It looks at the group whenever decisions are reported, about
 * once a second, and whenever it is asked. Thread-safe.
 */
final class LaggingMembers implements EngineListener {

    private static final int VOTER_SECONDS_MAX = 30;

    /** A learner may lag for longer, since it may be fetching the whole state, and no quorum depends on it. */
    private static final int LEARNER_SECONDS_MAX = 600;

    /** A member that is silent for this long is not reported here, since the health verdict already reports it. */
    private static final long SILENCE_MILLIS_MAX = 15_000;

    /** A position, and when it was first seen to be decided. */
    private record Mark(long position, long nanos) {}

    private final Supplier<EngineStatus> engine;
    private final LongSupplier nanoTime;

    /** The marks that some member has yet to reach, oldest first. */
    private final Deque<Mark> marks = new ArrayDeque<>();

    /** For each member, since when each look has found its progress. */
    private Map<NodeId, Long> observedSince = Map.of();

    LaggingMembers(Supplier<EngineStatus> engine, LongSupplier nanoTime) {
        this.engine = engine;
        this.nanoTime = nanoTime;
    }

    @Override
    public void onEvent(EngineEvent event) {
        if (event.kind() == EngineEvent.Kind.DECIDED) {
            observe(engine.get());
        }
    }

    List<Concern> concerns() {
        EngineStatus status = engine.get();
        synchronized (this) {
            observe(status);
            return progressOf(status).stream()
                    .filter(progress -> lags(progress, secondsMax(status, progress.id())))
                    .map(progress -> concern(status, progress.id()))
                    .toList();
        }
    }

    private synchronized void observe(EngineStatus status) {
        long now = nanoTime.getAsLong();
        Map<NodeId, Long> since = new HashMap<>();
        long reached = status.decided();
        for (EngineStatus.Peer progress : progressOf(status)) {
            since.put(progress.id(), observedSince.getOrDefault(progress.id(), now));
            reached = Math.min(reached, progress.matched());
        }
        observedSince = since;
        if (marks.isEmpty() || marks.getLast().position < status.decided()) {
            mark(new Mark(status.decided(), now));
        }
        while (!marks.isEmpty() && marks.getFirst().position <= reached) {
            marks.removeFirst();
        }
    }

    /** Keeps one mark a second at most, and only as many as the longest limit needs. */
    private void mark(Mark now) {
        if (marks.isEmpty() || isOlder(marks.getLast().nanos, 1)) {
            marks.addLast(now);
        }
        if (marks.size() > LEARNER_SECONDS_MAX + 1) {
            marks.removeFirst();
        }
    }

    private boolean lags(EngineStatus.Peer progress, int seconds) {
        return isOlder(Objects.requireNonNull(observedSince.get(progress.id())), seconds)
                && marks.stream().anyMatch(mark -> mark.position > progress.matched() && isOlder(mark.nanos, seconds));
    }

    private boolean isOlder(long nanos, int seconds) {
        return nanoTime.getAsLong() - nanos >= TimeUnit.SECONDS.toNanos(seconds);
    }

    private static int secondsMax(EngineStatus status, NodeId node) {
        return status.membership().voters().contains(node) ? VOTER_SECONDS_MAX : LEARNER_SECONDS_MAX;
    }

    private static Concern concern(EngineStatus status, NodeId node) {
        return new Concern(
                "member-behind",
                "%s %s stays more than %s s behind %s"
                        .formatted(
                                status.membership().voters().contains(node) ? "node" : "learner",
                                node,
                                secondsMax(status, node),
                                node.equals(status.node()) ? "in applying the log" : "the leader"),
                "check the disk, CPU and links of the node that is behind",
                "quorate status --links");
    }

    /** This node with its applied position, and the peers whose positions it knows. */
    private static List<EngineStatus.Peer> progressOf(EngineStatus status) {
        List<EngineStatus.Peer> all = new ArrayList<>();
        if (status.health() == EngineStatus.Health.RUNNING) {
            all.add(new EngineStatus.Peer(status.node(), status.applied(), 0));
        }
        for (EngineStatus.Peer peer : status.peers()) {
            long silence = peer.sinceContactMillis();
            if (status.leading() && peer.matched() >= 0 && silence >= 0 && silence < SILENCE_MILLIS_MAX) {
                all.add(peer);
            }
        }
        return all;
    }
}
