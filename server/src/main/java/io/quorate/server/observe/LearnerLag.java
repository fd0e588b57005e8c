package io.quorate.server.observe;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.server.peer.NodeInfoPart;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.thread.Scheduler;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * How far this node is behind the cluster, if it is a learner. The leader tells its peers each
 * second what it has decided, beside the log, which may wait for a slow link. The learner was up to
 * date at the time of the last such report whose position it has applied. So the lag stays small in
 * an idle cluster, grows without reports, and depends on no wall clock. Thread-safe.
 */
public final class LearnerLag implements NodeInfoPart {

    /** Beyond this many reports that wait, later ones replace the last. */
    private static final int MARKS_MAX = 3_600;

    /** A position that the leader has reported, and when. */
    private record Mark(long position, long nanos) {}

    private final Supplier<EngineStatus> engine;
    private final LongSupplier nanoTime;

    /** The reports that the state has yet to reach, oldest first. */
    private final Deque<Mark> marks = new ArrayDeque<>();

    private long upToDateNanos;

    public LearnerLag(ConsensusEngine engine, PeerDirectory peers, Scheduler scheduler) {
        this(engine::status, scheduler::nanoTime);
        peers.onReport((peer, info) -> onReport(info));
    }

    LearnerLag(Supplier<EngineStatus> engine, LongSupplier nanoTime) {
        this.engine = engine;
        this.nanoTime = nanoTime;
        this.upToDateNanos = nanoTime.getAsLong();
    }

    @Override
    public void addTo(NodeInfo.Builder info) {
        EngineStatus status = engine.get();
        info.setDecidedAsLeader(status.leading() ? status.decided() : 0);
    }

    void onReport(NodeInfo info) {
        EngineStatus status = engine.get();
        if (info.getDecidedAsLeader() > 0) {
            mark(info.getDecidedAsLeader(), status);
        } else {
            dropReached(status);
        }
    }

    private synchronized void mark(long position, EngineStatus status) {
        if (marks.size() == MARKS_MAX) {
            marks.removeLast();
        }
        marks.addLast(new Mark(position, nanoTime.getAsLong()));
        dropReached(status);
    }

    private synchronized void dropReached(EngineStatus status) {
        while (!marks.isEmpty() && marks.getFirst().position() <= status.applied()) {
            upToDateNanos = marks.removeFirst().nanos();
        }
        if (status.leading()) {
            upToDateNanos = nanoTime.getAsLong();
        }
    }

    /** The time since the node was last known to be up to date, or has started; NaN for a voter. */
    double seconds() {
        EngineStatus status = engine.get();
        synchronized (this) {
            dropReached(status);
            return isLearner(status) ? (nanoTime.getAsLong() - upToDateNanos) / 1e9 : Double.NaN;
        }
    }

    /** The positions of the leader's last report that are not applied; NaN for a voter. */
    double positions() {
        EngineStatus status = engine.get();
        synchronized (this) {
            long reported = marks.isEmpty() ? 0 : marks.getLast().position();
            return isLearner(status)
                    ? (double) Math.max(0, reported - status.applied())
                    : Double.NaN;
        }
    }

    private static boolean isLearner(EngineStatus status) {
        return status.membership()
                .member(status.node())
                .filter(self -> !self.isVoter())
                .isPresent();
    }
}
