package io.quorate.server.clock;

import static io.quorate.support.session.ClockReadings.WRONG_MILLIS;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.kv.state.TimeOffset;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.status.ConcernKind;
import io.quorate.server.status.StatusPart;
import io.quorate.server.thread.Scheduler;
import io.quorate.support.session.ClockReadings;
import io.quorate.support.session.GroupTime;
import java.util.Collection;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this node's clock with those of its peers, and provides the timestamps of proposed commands.
 *
 * <p>The <i>group's time</i> is the time in those timestamps, by which keys and sessions expire. It never goes back.
 * The <i>cluster's time</i> is the group's time converted to Unix time, by subtracting the replicated
 * {@link TimeOffset}.
 *
 * <p>Invariant: while at most one clock is wrong, no timestamp is later than the true time plus the offset that is in
 * effect for it. {@link DeadlineGate} keeps deadlines from being set with an earlier one.
 */
public final class Clocks implements NodeService, StatusPart {
    private static final Logger LOG = LoggerFactory.getLogger(Clocks.class);

    /** The cluster's time is corrected if it differs from the wall clocks of most nodes by more than this. */
    static final long TOLERANCE_MILLIS = 2_000;

    /** Clocks within this of each other count as equal, so the group's time may jump by as much. */
    static final long AGREED_MILLIS = 1_000;

    private static final long PERIOD_MILLIS = 1_000;

    private final NodeId self;
    private final ConsensusEngine engine;
    private final VersionedStore store;
    private final PeerDirectory peers;
    private final Scheduler scheduler;
    private final ClockReadings readings;
    private final GroupTime time;
    private final Takeover takeover;

    /** The peers whose clocks are in {@link #readings}, with their leads over the monotonic clock. */
    private final Map<NodeId, Long> known = new ConcurrentHashMap<>();

    /**
     * Whether this node's wall clock disagreed with the other nodes' clocks at the last comparison. Only the
     * scheduler's thread uses it.
     */
    private boolean wasWrong;

    /**
     * Whether the cluster's time needs a correction that has taken too long. Calls of programs then stop waiting for
     * that correction.
     */
    private volatile boolean correctionIsLate;

    /**
     * The last {@link TimeOffset} under which this node's estimate of the group's time had caught up with every clock
     * that may be right. Until then, the estimate may lag just because this node was down, so the lag is not treated as
     * a forward jump of the clocks. A flag would not do: log replay may still change the offset, and the estimate must
     * then catch up again.
     */
    private volatile @Nullable TimeOffset caughtUpWith;

    /**
     * The {@link TimeOffset} that was in effect when {@link #time} took its samples of the group's time. They are
     * discarded when the offset changes.
     */
    private volatile TimeOffset sampledWith = TimeOffset.NONE;

    /** While the group's time is {@linkplain #hold held}: its offset from the monotonic clock. */
    private volatile OptionalLong held = OptionalLong.empty();

    /** The last {@link TimeOffset} that this node has proposed. */
    private volatile @Nullable TimeOffset proposed;

    public Clocks(NodeId self, ConsensusEngine engine, VersionedStore store, PeerDirectory peers, Scheduler scheduler) {
        this.self = self;
        this.engine = engine;
        this.takeover = new Takeover(engine);
        this.store = store;
        this.peers = peers;
        this.scheduler = scheduler;
        this.readings = new ClockReadings(scheduler::wallMillis, scheduler::nanoTime);
        this.time = new GroupTime(readings, store::timeMillis);
        peers.onClock((peer, millis) -> {
            record(peer, millis);
            logChange();
        });
    }

    /** As {@link ClockReadings#majorityMillis}. */
    public long majorityMillis() {
        return readings.majorityMillis();
    }

    private synchronized void record(NodeId peer, long millis) {
        readings.record(peer, millis);
        known.put(peer, millis - monotonicMillis());
    }

    @Override
    public void start() {
        scheduler.every(PERIOD_MILLIS, this::sample);
        engine.addListener(event -> {
            if (event.kind() == EngineEvent.Kind.LEADER_CHANGED) {
                scheduler.after(0, () -> hasTakenOver(engine.status()));
            }
        });
    }

    /**
     * Samples the group's time. If this node's wall clock was stepped, also adopts its new reading, unless that would
     * advance the group's time.
     */
    private void sample() {
        readings.adoptOwnClock(clusterMillis() + TOLERANCE_MILLIS);
        TimeOffset offset = offset();
        if (readings.knowsOthers()
                && store.timeMillis() > 0
                && !lead(time.continued()).mayLag(offset)) {
            caughtUpWith = offset;
        }
    }

    /**
     * The {@link TimeOffset} in the applied state. When it changes, this node restarts its estimate of the group's time
     * from the leader's timestamp.
     */
    private TimeOffset offset() {
        TimeOffset offset = store.timeOffset();
        return offset.equals(sampledWith) ? offset : restart();
    }

    private synchronized TimeOffset restart() {
        TimeOffset offset = store.timeOffset();
        if (!offset.equals(sampledWith)) {
            forgetReadingsBefore(offset);
            time.restart();
            caughtUpWith = null;
            if (!offset.equals(proposed)) {
                held = OptionalLong.empty();
            }
            sampledWith = offset;
        }
        return offset;
    }

    /**
     * If a new offset shows that the clocks were set back, forgets the readings that still have the earlier time. A
     * peer that has been silent since would else count as a second wrong clock.
     */
    private void forgetReadingsBefore(TimeOffset next) {
        long stepMillis = next.millis() - sampledWith.millis();
        if (stepMillis > TOLERANCE_MILLIS) {
            long latest = store.timeMillis() - next.millis() + stepMillis / 2 - monotonicMillis();
            known.values().removeIf(lead -> lead > latest);
            readings.retain(known.keySet());
        }
    }

    private long groupMillis() {
        return groupMillis(offset());
    }

    /**
     * The group's time according to the wall clocks. If the clocks jump forward while this node runs, they may just be
     * undoing earlier backward jumps. So the group's time advances only by the part of the forward jump that exceeds
     * those backward jumps.
     */
    private long groupMillis(TimeOffset offset) {
        return withinHold(time.withOffset(leadMillis -> offsetInEffect(offset, leadMillis)));
    }

    /**
     * Of two clocks that disagree, the earlier gives the time and the later selects the offset, which is safe whichever
     * is right.
     */
    private long offsetInEffect(TimeOffset offset, long leadMillis) {
        if (offset.earlier().isEmpty()) {
            return offset.millis();
        }
        long overUpper = time.continued() - readings.upperMedianMillis();
        long millis = offset.inEffect(Math.min(leadMillis, overUpper));
        boolean isJump = millis - leadMillis > WRONG_MILLIS && offset.equals(caughtUpWith);
        return isJump ? offset.smallestMillis() : millis;
    }

    /** Limits an estimate of the group's time, if that time is {@linkplain #hold held}. */
    private long withinHold(long millis) {
        OptionalLong offset = held;
        if (offset.isEmpty()) {
            return millis;
        }
        long steady = Math.max(offset.getAsLong() + monotonicMillis(), continuedMillis());
        return millis - steady > AGREED_MILLIS ? steady : Math.max(steady, millis);
    }

    /** The group's time without the help of any wall clock; 0 if it has none yet. */
    private long continuedMillis() {
        return store.timeMillis() == 0 ? 0 : time.continued();
    }

    private long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(scheduler.nanoTime());
    }

    /**
     * Keeps the group's time from jumping to the clocks, until another leader changes the time offset. A gap to the
     * clocks is then left for {@link TimeCorrection}.
     */
    synchronized void hold(EngineStatus status) {
        TimeOffset offset = offset();
        long millis = isBlind(status) ? withinHold(time.continued()) : groupMillis(offset);
        held = OptionalLong.of(millis - monotonicMillis());
    }

    boolean isHeld() {
        offset();
        return held.isPresent();
    }

    /** Is called before this node proposes an offset, which then does not end its hold. */
    void onProposal(TimeOffset offset) {
        proposed = offset;
    }

    /** Whether further clocks could show that the group's time is too early. */
    boolean mayLag() {
        TimeOffset offset = offset();
        return !readings.knowsOthers() || (!offset.equals(caughtUpWith) && lead().mayLag(offset));
    }

    TimeLead lead() {
        return lead(groupMillis());
    }

    private TimeLead lead(long groupMillis) {
        return new TimeLead(groupMillis - readings.lowerMedianMillis(), groupMillis - readings.upperMedianMillis());
    }

    boolean knows(NodeId peer) {
        return known.containsKey(peer);
    }

    boolean knowsOthers() {
        return readings.knowsOthers();
    }

    /** See {@link Takeover#isComplete}. */
    boolean hasTakenOver(EngineStatus status) {
        return takeover.isComplete(status);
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

    /**
     * The time for a command that this node proposes, in milliseconds since 1970. A node that may be a new leader does
     * not advance the group's time, since the log may hold a time offset that it has yet to apply.
     */
    public long commandMillis() {
        EngineStatus status = engine.status();
        if (!status.leading() && status.leader().isPresent()) {
            return comparedMillis();
        }
        return hasTakenOver(status) ? trustedMillis(isBlind(status)) : store.timeMillis();
    }

    /**
     * The group's time as reads see it. It advances also without a leader, but never by this node's wall clock alone
     * while others count.
     */
    public long readMillis() {
        return trustedMillis(!readings.knowsOthers() && isBlind(engine.status()));
    }

    private long trustedMillis(boolean isBlind) {
        TimeOffset offset = offset();
        return isBlind ? withinHold(continuedMillis()) : groupMillis(offset);
    }

    /** Whether this node knows only its own clock, although that is not the only one to count. */
    private boolean isBlind(EngineStatus status) {
        return !readings.knowsOthers()
                && status.membership().members().size() > 1
                && (status.membership().voters().size() > 1 || peers.isAnyConnected());
    }

    /**
     * The group's time against which deadlines are checked. While peers are connected but none has reported its clock,
     * this node does not trust its own wall clock, and advances the time by the monotonic clock instead.
     */
    public long comparedMillis() {
        TimeOffset offset = offset();
        return isUncompared() ? withinHold(time.continued()) : groupMillis(offset);
    }

    /**
     * Whether a call of a program should wait, because the clocks are not compared yet, or the cluster's time is about
     * to be corrected.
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
    synchronized void retain(Collection<NodeId> linked) {
        readings.retain(linked);
        known.keySet().retainAll(linked);
    }

    /**
     * Whether this node has peers, but knows none of their clocks yet. Its own clock may be wrong, and could then
     * expire keys early.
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
            status.setClockAheadMillis(Math.max(0, ahead)).setClockBehindMillis(Math.max(0, -ahead));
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
