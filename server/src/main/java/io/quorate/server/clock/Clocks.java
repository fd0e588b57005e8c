package io.quorate.server.clock;

import static io.quorate.api.session.ClockReadings.WRONG_MILLIS;

import io.quorate.api.NodeId;
import io.quorate.api.session.ClockReadings;
import io.quorate.api.session.GroupTime;
import io.quorate.kv.state.TimeOffset;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.status.ConcernKind;
import io.quorate.server.status.StatusPart;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.util.Collection;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this node's clock with those of its peers, and provides the timestamps of proposed
 * commands.
 *
 * <p>The <i>group's time</i> is the time in those timestamps, by which keys and sessions expire. It
 * never goes back. The <i>cluster's time</i> is the group's time converted to Unix time, by
 * subtracting the replicated {@link TimeOffset}.
 */
@Singleton
public final class Clocks implements NodeService, StatusPart {
    private static final Logger LOG = LoggerFactory.getLogger(Clocks.class);

    /**
     * The cluster's time is corrected if it differs from the wall clocks of most nodes by more than
     * this.
     */
    static final long TOLERANCE_MILLIS = 2_000;

    private static final long PERIOD_MILLIS = 1_000;

    private final NodeId self;
    private final VersionedStore store;
    private final PeerDirectory peers;
    private final Scheduler scheduler;
    private final ClockReadings readings;
    private final GroupTime time;

    /**
     * Whether this node's wall clock disagreed with the other nodes' clocks at the last comparison.
     * Only the scheduler's thread uses it.
     */
    private boolean wasWrong;

    /**
     * Whether the cluster's time needs a correction that has taken too long. Calls of programs then
     * stop waiting for that correction.
     */
    private volatile boolean correctionIsLate;

    /**
     * The last {@link TimeOffset} under which this node's estimate of the group's time had caught
     * up with the wall clocks. Until then, the estimate may lag just because this node was down, so
     * the lag is not treated as a forward jump of the clocks. A flag would not do: log replay may
     * still change the offset, and the estimate must then catch up again.
     */
    private volatile TimeOffset caughtUpWith = TimeOffset.NONE;

    /**
     * The {@link TimeOffset} that was in effect when {@link #time} took its samples of the group's
     * time. They are discarded when the offset changes.
     */
    private volatile TimeOffset sampledWith = TimeOffset.NONE;

    public Clocks(NodeId self, VersionedStore store, PeerDirectory peers, Scheduler scheduler) {
        this.self = self;
        this.store = store;
        this.peers = peers;
        this.scheduler = scheduler;
        this.readings = new ClockReadings(scheduler::wallMillis, scheduler::nanoTime);
        this.time = new GroupTime(readings, store::timeMillis);
        peers.onClock(
                (peer, millis) -> {
                    readings.record(peer, millis);
                    logChange();
                });
    }

    @Override
    public void start() {
        scheduler.every(PERIOD_MILLIS, this::sample);
    }

    /**
     * Samples the group's time. If this node's wall clock was stepped, also adopts its new reading,
     * unless that would advance the group's time.
     */
    private void sample() {
        readings.adoptOwnClock(clusterMillis() + TOLERANCE_MILLIS);
        TimeOffset offset = offset();
        if (readings.knowsOthers()
                && store.timeMillis() > 0
                && groupMillis(offset) - time.continued() <= TOLERANCE_MILLIS) {
            caughtUpWith = offset;
        }
    }

    /**
     * The {@link TimeOffset} in the applied state. When it changes, this node restarts its estimate
     * of the group's time from the leader's timestamp.
     */
    private TimeOffset offset() {
        TimeOffset offset = store.timeOffset();
        if (!offset.equals(sampledWith)) {
            time.restart();
            sampledWith = offset;
        }
        return offset;
    }

    private long groupMillis() {
        return groupMillis(offset());
    }

    /**
     * The group's time according to the wall clocks. If the clocks jump forward while this node
     * runs, they may just be undoing earlier backward jumps. So the group's time advances only by
     * the part of the forward jump that exceeds those backward jumps.
     */
    private long groupMillis(TimeOffset offset) {
        return time.withOffset(
                leadMillis -> {
                    long millis = offset.inEffect(leadMillis);
                    boolean isJump =
                            millis - leadMillis > WRONG_MILLIS && offset.equals(caughtUpWith);
                    return isJump ? offset.smallestMillis() : millis;
                });
    }

    /** This node's estimate of the cluster's time: the group's time as Unix time. */
    public long clusterMillis() {
        TimeOffset offset = offset();
        return groupMillis(offset) - offset.millis();
    }

    /** How far the group's time is ahead of Unix time. */
    public long offsetMillis() {
        return store.timeOffset().millis();
    }

    /** The time for a command that this node proposes, in milliseconds since 1970. */
    public long commandMillis() {
        // Insist on a clock reading from a peer only once the group has run a program. Until then,
        // the peers may run an older build that does not report its clock.
        return store.programs().used().isEmpty() ? groupMillis() : comparedMillis();
    }

    /**
     * The group's time against which deadlines are checked. While peers are connected but none has
     * reported its clock, this node does not trust its own wall clock, and advances the time by the
     * monotonic clock instead.
     */
    public long comparedMillis() {
        TimeOffset offset = offset();
        return isUncompared() ? time.continued() : groupMillis(offset);
    }

    /**
     * Whether a call of a program should wait, because the clocks are not compared yet, or the
     * cluster's time is about to be corrected.
     */
    public boolean awaitsComparison() {
        return isUncompared() || (!correctionIsLate && gap().isConfirmed());
    }

    void setCorrectionLate(boolean isLate) {
        correctionIsLate = isLate;
    }

    /** Compares the cluster's time with the clocks as they are now. */
    TimeGap gap() {
        // Timestamps of commands ignore jumps of this node's wall clock, but the gap does not. So
        // let the timestamps follow the current wall clock too. Otherwise correcting the cluster's
        // time would move the group's time as well.
        readings.adoptOwnClock(clusterMillis() + TOLERANCE_MILLIS);
        long cluster = clusterMillis();
        long ahead = readings.beyondMajorityMillis(cluster);
        return new TimeGap(ahead, cluster - ahead, readings.ownMillis(), readings.count());
    }

    /** Forgets the clock readings of all nodes except the given ones. */
    void retain(Collection<NodeId> linked) {
        readings.retain(linked);
    }

    /**
     * Whether this node has peers, but knows none of their clocks yet. Its own clock may be wrong,
     * and could then expire keys early.
     */
    private boolean isUncompared() {
        return !readings.knowsOthers() && peers.isAnyConnected();
    }

    /** How far this node's clock is ahead of the median; empty if too few clocks are known. */
    public OptionalLong aheadMillis() {
        return readings.aheadMillis();
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        long ahead = aheadMillis().orElse(0);
        if (Math.abs(ahead) > WRONG_MILLIS) {
            status.setClockAheadMillis(Math.max(0, ahead))
                    .setClockBehindMillis(Math.max(0, -ahead));
            StatusPart.explain(status, problem(ahead));
        } else if (readings.count() == 2 && !readings.isConfirmed()) {
            StatusPart.concern(
                    status,
                    ConcernKind.CLUSTER_TIME,
                    "the only two known clocks differ by more than " + WRONG_MILLIS / 1_000 + " s",
                    "find the wrong clock on the nodes' machines, and set it right",
                    "timedatectl");
        }
    }

    private String problem(long aheadMillis) {
        return "the clock of node "
                + self
                + " is "
                + Math.abs(aheadMillis) / 1_000
                + " s "
                + (aheadMillis > 0 ? "ahead of" : "behind")
                + " those of most nodes: set it right; sessions do not follow it";
    }

    private void logChange() {
        long ahead = aheadMillis().orElse(0);
        boolean isWrong = Math.abs(ahead) > WRONG_MILLIS;
        if (isWrong && !wasWrong) {
            LOG.warn("{}", problem(ahead));
        } else if (wasWrong && !isWrong) {
            LOG.info("the clock of node {} is right again", self);
        }
        wasWrong = isWrong;
    }
}
