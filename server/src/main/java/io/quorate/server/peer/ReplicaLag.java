package io.quorate.server.peer;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.thread.Scheduler;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How far this replica is behind its leader. The leader tells its peers each second what it has decided, beside the
 * log, which may wait for a slow link. The replica was up to date at the time of the last such report whose position it
 * has applied. So the lag stays small in an idle cluster, grows without reports, and depends on no wall clock.
 * Thread-safe.
 */
public final class ReplicaLag implements NodeInfoPart {

    /** Beyond this many reports that wait, later ones replace the last. */
    private static final int MARKS_MAX = 3_600;

    /** A replica that keeps up has applied a reported position well within this time. */
    private static final long BEHIND_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** A position that the leader has reported, and when. */
    private record Mark(long position, long nanos) {}

    private final Supplier<EngineStatus> engine;
    private final LongSupplier nanoTime;

    /** The reports that the state has yet to reach, oldest first. */
    private final Deque<Mark> marks = new ArrayDeque<>();

    /** The first of the marks, for readers without the lock. */
    private volatile @Nullable Mark oldest;

    private long upToDateNanos;

    /** The applied position at the last mark. */
    private long markedApplied;

    /** The fewest positions that were missing at any mark, since the replica last had them all, or got a snapshot. */
    private long smallestGap;

    /** Whether it applies its log, but has a wider gap than before. */
    private boolean isLosingGround;

    public ReplicaLag(ConsensusEngine engine, PeerDirectory peers, Scheduler scheduler) {
        this(engine::status, scheduler::nanoTime);
        peers.onReport((peer, info) -> onReport(info));
    }

    ReplicaLag(Supplier<EngineStatus> engine, LongSupplier nanoTime) {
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
        dropReached(status);
        long gap = position - status.applied();
        boolean startsAnew = marks.isEmpty() || status.snapshotPosition() > markedApplied;
        smallestGap = startsAnew ? gap : Math.min(smallestGap, gap);
        isLosingGround = gap > smallestGap && status.applied() > markedApplied;
        markedApplied = status.applied();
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
        oldest = marks.peekFirst();
        if (status.leading()) {
            upToDateNanos = nanoTime.getAsLong();
        }
    }

    /**
     * Whether a fresh read would have to wait here, so that the leader should answer it. Not while the replica loses
     * ground: the answers would take the link from its log, and it might never catch up. Cheap enough to call for each
     * read.
     */
    public boolean needsLeaderForReads() {
        if (!isOverdue(oldest)) {
            return false;
        }
        EngineStatus status = engine.get();
        synchronized (this) {
            dropReached(status);
            return isOverdue(oldest) && !isLosingGround;
        }
    }

    private boolean isOverdue(@Nullable Mark mark) {
        return mark != null && nanoTime.getAsLong() - mark.nanos() >= BEHIND_NANOS;
    }

    /** The time since the node was last known to be up to date, or has started; NaN for a voter. */
    public double learnerSeconds() {
        EngineStatus status = engine.get();
        synchronized (this) {
            dropReached(status);
            return isLearner(status) ? (nanoTime.getAsLong() - upToDateNanos) / 1e9 : Double.NaN;
        }
    }

    /** The positions of the leader's last report that are not applied; NaN for a voter. */
    public double learnerPositions() {
        EngineStatus status = engine.get();
        synchronized (this) {
            long reported = marks.isEmpty() ? 0 : marks.getLast().position();
            return isLearner(status) ? (double) Math.max(0, reported - status.applied()) : Double.NaN;
        }
    }

    private static boolean isLearner(EngineStatus status) {
        return status.membership()
                .member(status.node())
                .filter(self -> !self.isVoter())
                .isPresent();
    }
}
