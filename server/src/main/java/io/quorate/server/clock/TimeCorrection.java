package io.quorate.server.clock;

import static io.quorate.server.clock.Clocks.TOLERANCE_MILLIS;
import static io.quorate.support.session.ClockReadings.WRONG_MILLIS;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.Transport;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.state.TimeOffset;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.status.ConcernKind;
import io.quorate.server.status.StatusPart;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the cluster's time in line with the clocks of most nodes. When those clocks are stepped, the leader proposes a
 * new {@link TimeOffset}. As long as it cannot do so, it reports a concern. It also proposes one to record a
 * {@link TimeLead}, when deadlines are set with a time that may lag.
 *
 * <p>An offset waits for no member: every release that this one accepts as a peer can apply it.
 */
public final class TimeCorrection implements NodeService, StatusPart {
    private static final Logger LOG = LoggerFactory.getLogger(TimeCorrection.class);

    private static final long PERIOD_MILLIS = 250;

    /** How long calls of programs wait for a pending correction of the cluster's time. */
    private static final long CALLS_WAIT_MILLIS = 750;

    /**
     * Once a gap between the cluster's time and the nodes' clocks has lasted this long, delayed clock readings from
     * peers cannot be its cause. The gap is then corrected even if this node's own clock disagrees with most clocks.
     */
    private static final long LASTING_MILLIS = 5_000;

    /**
     * {@link #isStoredTimeStale} ignores earlier time offsets that differ from the current one by less than this, since
     * they could delay the expiry of keys only a little.
     */
    private static final long HARMLESS_MILLIS = 60_000;

    /** The last observed gap between the cluster's time and the clocks, and the monotonic time at which it began. */
    private record Observed(TimeGap gap, long sinceNanos) {}

    private record Proposal(long epoch, TimeOffset offset) {}

    private final KvLimits limits;
    private final ConsensusEngine engine;
    private final VersionedStore store;
    private final ReplicatedDatabase database;
    private final Clocks clocks;
    private final Transport transport;
    private final Scheduler scheduler;
    private final RecurringTask proposals;

    /**
     * The current gap between the cluster's time and the clocks; null unless this node is the leader and has observed
     * one.
     */
    private volatile @Nullable Observed observed;

    private volatile @Nullable Proposal lastProposal;

    public TimeCorrection(
            NodeConfig config,
            ConsensusEngine engine,
            VersionedStore store,
            ReplicatedDatabase database,
            Clocks clocks,
            Transport transport,
            Scheduler scheduler) {
        this.limits = config.kvLimits();
        this.engine = engine;
        this.store = store;
        this.database = database;
        this.clocks = clocks;
        this.transport = transport;
        this.scheduler = scheduler;
        this.proposals = new RecurringTask(scheduler, PERIOD_MILLIS, this::propose);
    }

    @Override
    public void start() {
        scheduler.every(PERIOD_MILLIS, this::observe);
    }

    private void observe() {
        clocks.retain(transport.links().stream().map(PeerLink::peer).toList());
        EngineStatus status = engine.status();
        TimeGap gap = clocks.gap();
        Observed before = observed;
        Observed now = status.leading() && gap.exceedsTolerance()
                ? new Observed(gap, before == null ? scheduler.nanoTime() : before.sinceNanos())
                : null;
        observed = now;
        clocks.setCorrectionLate(now != null && hasLasted(now, CALLS_WAIT_MILLIS));
        if (isCorrectable(gap) || (clocks.hasTakenOver(status) && (hasLagToRecord(status) || isStoredTimeStale()))) {
            proposals.runWithin(0);
        }
    }

    /** Whether a connected peer has not reported its clock. */
    boolean lacksReadings() {
        return transport.links().stream().anyMatch(link -> link.connected() && !clocks.knows(link.peer()));
    }

    /** Starts to record the lag of a held time, and returns whether that is still under way. */
    boolean recordsLag(EngineStatus status) {
        boolean isNeeded = hasLagToRecord(status);
        if (isNeeded) {
            proposals.runWithin(0);
        }
        return isNeeded;
    }

    private boolean hasLagToRecord(EngineStatus status) {
        if (!clocks.knowsOthers() || !clocks.isHeld() || !clocks.mayLag()) {
            return false;
        }
        // An offset of an earlier leader may fit by chance, although other nodes have a later time.
        TimeOffset offset = store.timeOffset();
        boolean isRecorded = new Proposal(status.epoch(), offset).equals(lastProposal)
                && clocks.lead().isRecordedIn(offset);
        return !isRecorded;
    }

    private boolean hasLasted(Observed seen, long millis) {
        return TimeUnit.NANOSECONDS.toMillis(scheduler.nanoTime() - seen.sinceNanos()) >= millis;
    }

    private boolean isCorrectable(TimeGap gap) {
        Observed seen = observed;
        return seen != null
                && gap.exceedsTolerance()
                && (gap.isConfirmed() || hasLasted(seen, LASTING_MILLIS))
                && gap.areClocksPlausible()
                && hasEnoughClocks(gap)
                && mayChangeOffset();
    }

    private boolean mayChangeOffset() {
        // The command that sets the time offset is also a VersionedStore.UPGRADE, which would
        // delete all of the history's outdated (no longer readable) versions at once. So wait until
        // ordinary commands, which delete a few each, have left none.
        return store.outdated() == 0;
    }

    private boolean hasEnoughClocks(TimeGap gap) {
        return gap.clocks() > engine.status().membership().voters().size() / 2;
    }

    private List<NodeId> members() {
        return engine.status().membership().members().stream().map(Member::id).toList();
    }

    /**
     * Whether the timestamp of the last applied command is so old that the leader should refresh it with a time tick.
     * Otherwise a node that restarts after a long idle period would find the clocks far ahead of that timestamp. It
     * could conclude that they were stepped forward, and return to an earlier, smaller time offset, so that keys would
     * expire late.
     */
    private boolean isStoredTimeStale() {
        TimeOffset offset = store.timeOffset();
        long idleMillis = clocks.comparedMillis() - store.timeMillis();
        return store.programs().deadlines().next() != Keyspace.NEVER
                && offset.earlier().stream()
                        .map(before -> offset.millis() - before)
                        .anyMatch(step -> step >= HARMLESS_MILLIS && idleMillis > step / 4);
    }

    /**
     * Proposes a correction of the cluster's time if one is needed. It first does a linearizable read, because a new
     * leader's stored time and time offset are outdated until it has applied its log.
     */
    private CompletionStage<Long> propose() {
        return engine.read(ReadMode.LINEARIZABLE)
                .thenCompose(read -> read instanceof ReadResult.Ready
                        ? proposeIfNeeded()
                        : RecurringTask.againAfter(RecurringTask.IDLE));
    }

    private CompletionStage<Long> proposeIfNeeded() {
        EngineStatus status = engine.status();
        if (!clocks.hasTakenOver(status)) {
            return RecurringTask.againAfter(RecurringTask.IDLE);
        }
        TimeGap gap = clocks.gap();
        if (isCorrectable(gap)) {
            return correct(status, gap);
        }
        if (hasLagToRecord(status) && mayChangeOffset()) {
            return recordLag(status);
        }
        return isStoredTimeStale()
                ? database.execute(new KvCommand.Tick(), Optional.empty()).thenApply(version -> RecurringTask.IDLE)
                : RecurringTask.againAfter(RecurringTask.IDLE);
    }

    private CompletionStage<Long> correct(EngineStatus status, TimeGap gap) {
        TimeOffset present = store.timeOffset();
        long exact = present.millis() + gap.aheadMillis();
        // Clocks that were stepped back and then forward again leave an offset of a few
        // milliseconds. Round it to 0.
        long millis = Math.abs(exact) < TOLERANCE_MILLIS / 4 ? 0 : exact;
        TimeOffset next = present.changedTo(millis, TOLERANCE_MILLIS / 2);
        return change(status, next).thenApply(version -> {
            LOG.warn(
                    "the cluster's time was {}, and follows them from version {} on; existing keys and sessions keep the time that they had left",
                    gap.text(),
                    version);
            return RecurringTask.IDLE;
        });
    }

    private CompletionStage<Long> recordLag(EngineStatus status) {
        TimeOffset present = store.timeOffset();
        TimeLead lead = clocks.lead();
        return change(status, lead.addedTo(present)).thenApply(version -> {
            LOG.warn(
                    "the cluster's time is {} s behind a clock that may be right; from version {} on, keys and sessions keep their time whichever clock is",
                    Math.round((present.millis() - lead.overUpperMillis()) / 1e3),
                    version);
            return RecurringTask.IDLE;
        });
    }

    private CompletionStage<Long> change(EngineStatus status, TimeOffset next) {
        lastProposal = new Proposal(status.epoch(), next);
        clocks.onProposal(next);
        return database.execute(next.command(limits, members()), Optional.empty());
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        Observed seen = observed;
        if (seen == null
                || Math.abs(seen.gap().aheadMillis()) <= WRONG_MILLIS
                || !hasLasted(seen, LASTING_MILLIS)
                || !hasEnoughClocks(seen.gap())) {
            return;
        }
        String problem = "the cluster's time is " + seen.gap().text();
        if (!seen.gap().areClocksPlausible()) {
            StatusPart.concern(
                    status,
                    ConcernKind.CLUSTER_TIME,
                    problem,
                    "set the clocks right, which show a date before 2020",
                    "timedatectl");
        } else {
            StatusPart.concern(
                    status,
                    ConcernKind.CLUSTER_TIME,
                    problem,
                    "make the cluster accept writes, so that the leader can correct the time",
                    "quorate cluster explain");
        }
    }
}
