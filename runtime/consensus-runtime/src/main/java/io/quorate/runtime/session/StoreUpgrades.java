package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.poll.Alarm;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts the {@link io.quorate.api.TransactionalStore.Upgrades} of a store into the log, at the leader. A process does
 * not try again once one was rejected. Thread-safe.
 *
 * <p>Invariant: they are proposed only when every member has just announced the same ones, but for the founders of a
 * new group that have never been up.
 */
final class StoreUpgrades {

    private static final Logger LOG = LoggerFactory.getLogger(StoreUpgrades.class);

    private static final String CONCERN = "store-upgrade";
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private final ConsensusEngine engine;
    private final Deduplicator deduplicator;
    private final ReplicatedContext context;
    private final PeerClocks clocks;
    private final Lanes lanes;
    private final Alarm alarm;

    private volatile boolean isProposing;
    private volatile @Nullable String rejection;

    // Used only on the loop lane.
    private long nextRoundNanos;
    private long pauseNanos = RETRY_NANOS;
    private List<NodeId> lastOthers = List.of();

    StoreUpgrades(ConsensusEngine engine, Deduplicator deduplicator, PeerClocks clocks, Lanes lanes) {
        this.engine = engine;
        this.deduplicator = deduplicator;
        this.context = deduplicator.context();
        this.clocks = clocks;
        this.lanes = lanes;
        this.alarm = new Alarm(lanes, this::check);
        this.nextRoundNanos = lanes.nanoTime();
    }

    private boolean isPending() {
        return rejection == null && !context.upgrades().pending().isEmpty();
    }

    /** Called when the members, the leader or an announcement may have changed. */
    void review() {
        if (isPending()) {
            alarm.ringWithin(0);
        }
    }

    private void check() {
        EngineStatus status = engine.status();
        if (!isPending()
                || !status.leading()
                || status.health() != EngineStatus.Health.RUNNING
                || !context.own().isDeclared()) {
            return;
        }
        List<NodeId> others = status.membership().members().stream()
                .map(Member::id)
                .filter(id -> !hasSame(id, Long.MAX_VALUE).orElse(true))
                .toList();
        long now = lanes.nanoTime();
        if (!others.equals(lastOthers)) {
            lastOthers = others;
            nextRoundNanos = now;
            pauseNanos = RETRY_NANOS;
            if (!others.isEmpty()) {
                LOG.info(
                        "the store's upgrades wait for the nodes {}, which have another release or other migrations",
                        others);
            }
        }
        // The leader asks until the end, since the one message of a restarted member may be lost.
        if (now - nextRoundNanos >= 0) {
            clocks.ask(status.membership(), now);
            nextRoundNanos = now + pauseNanos;
            pauseNanos = Math.min(2 * pauseNanos, PAUSE_NANOS_MAX);
        }
        alarm.ringWithin(nextRoundNanos - now);
        proposeIfDue();
    }

    private Optional<Boolean> hasSame(NodeId member, long withinNanos) {
        return clocks.announcements().hasSameUpgrades(member, withinNanos);
    }

    /** Commands that are proposed after this has returned follow the upgrades in the log. */
    void proposeIfDue() {
        if (isPending() && context.versions().hasBegun()) {
            propose();
        }
    }

    private synchronized void propose() {
        EngineStatus status = engine.status();
        if (isProposing || !status.leading() || !haveAllTheSame(status)) {
            return;
        }
        Optional<ContextCommand.Stamp> stamp = clocks.stamp(status, lanes.nanoTime());
        List<Bytes> pending = context.upgrades().pending();
        if (stamp.isPresent() && !pending.isEmpty()) {
            isProposing = true;
            engine.proposeAll(pending.stream()
                            .map(each -> new ContextCommand.Upgrade(stamp.get(), each).encode())
                            .toList())
                    .thenAccept(this::onResults);
        }
    }

    private boolean haveAllTheSame(EngineStatus status) {
        return status.membership().members().stream()
                .map(Member::id)
                .allMatch(id -> hasSame(id, VersionExchange.FRESH_NANOS).orElseGet(() -> isAbsentFounder(id)));
    }

    /** A new group that has begun without a voter still needs its tables before the first command. */
    private boolean isAbsentFounder(NodeId member) {
        return deduplicator.isNewGroup()
                && hasSame(member, Long.MAX_VALUE).isEmpty()
                && !clocks.connected().contains(member);
    }

    private void onResults(List<ProposalResult> results) {
        rejection = results.stream()
                .map(StoreUpgrades::rejectionIn)
                .flatMap(Optional::stream)
                .findFirst()
                .orElse(null);
        concerns().forEach(concern -> LOG.error(concern.message()));
        isProposing = false;
    }

    private static Optional<String> rejectionIn(ProposalResult result) {
        if (result instanceof ProposalResult.Decided decided
                && !decided.result().isEmpty()) {
            return Optional.of(decided.result().toUtf8());
        }
        return result instanceof ProposalResult.Refused refused
                        && refused.error() instanceof ConsensusError.TooLarge large
                ? Optional.of(large.message() + "; split the migration into several")
                : Optional.empty();
    }

    /** Never blocks. */
    List<Concern> concerns() {
        String reason = rejection;
        if (context.upgrades().pending().isEmpty()) {
            return List.of();
        }
        if (!context.own().isDeclared()) {
            return List.of(new Concern(
                    CONCERN,
                    "the store gets no upgrade and no migration, since the state machine has no version",
                    "let stateMachineVersion() return 1 or more",
                    ""));
        }
        return reason == null
                ? List.of()
                : List.of(new Concern(
                        CONCERN,
                        "an upgrade of the store was rejected, and has changed nothing: " + reason,
                        "correct the migration or the data, and restart the replicas one by one",
                        ""));
    }
}
