package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.runtime.poll.Polls;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * Proposes commands with the leader's time, if the state machine declares a version and the group has a
 * {@link VersionTable}. A new group gets that table before its first command. Thread-safe.
 */
final class Stamper {

    private static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private final ConsensusEngine engine;
    private final Deduplicator deduplicator;
    private final PeerClocks clocks;
    private final VersionExchange exchange;
    private final StoreUpgrades upgrades;
    private final Polls polls;
    private final LongSupplier nanoTime;
    private final AtomicBoolean isReading = new AtomicBoolean();

    /** The last epoch in which a read has brought the state up to date. */
    private volatile long readEpoch = -1;

    Stamper(
            ConsensusEngine engine,
            Deduplicator deduplicator,
            PeerClocks clocks,
            VersionExchange exchange,
            StoreUpgrades upgrades,
            Polls polls,
            LongSupplier nanoTime) {
        this.engine = engine;
        this.deduplicator = deduplicator;
        this.clocks = clocks;
        this.exchange = exchange;
        this.upgrades = upgrades;
        this.polls = polls;
        this.nanoTime = nanoTime;
    }

    /** As {@link ConsensusEngine#proposeAll}. */
    CompletionStage<List<ProposalResult>> proposeAll(List<Bytes> commands) {
        return proposeAll(commands, false);
    }

    /** @param requiresTimers whether the commands are refused if the group goes on without a table */
    CompletionStage<List<ProposalResult>> proposeAll(List<Bytes> commands, boolean requiresTimers) {
        if (!deduplicator.context().own().isDeclared()) {
            return engine.proposeAll(commands);
        }
        return polls.until(waited -> prepare(commands, requiresTimers, waited))
                .<CompletionStage<List<ProposalResult>>>handle((prepared, failure) -> failure == null
                        ? engine.proposeAll(prepared)
                        : CompletableFuture.completedStage(Collections.nCopies(commands.size(), refusalOf(failure))))
                .thenCompose(results -> results);
    }

    /** The outcome of a command whose wait has failed. */
    static ProposalResult refusalOf(Throwable failure) {
        return new ProposalResult.Refused(Polls.failureOf(failure).error());
    }

    /** The commands as they are to be proposed; empty if they must wait. */
    private Optional<List<Bytes>> prepare(List<Bytes> commands, boolean requiresTimers, long waitedNanos) {
        EngineStatus status = engine.status();
        long now = nanoTime.getAsLong();
        clocks.poll(status.membership(), now);
        Optional<ContextCommand.Stamp> stamp = clocks.stamp(status, now);
        boolean hasTable = deduplicator.context().versions().hasBegun();
        if (hasTable && stamp.isPresent()) {
            upgrades.proposeIfDue();
            return Optional.of(stamped(commands, stamp.get()));
        }
        checkLeads(status);
        Optional<String> awaited = hasTable ? Optional.of("the clock of another member") : beginTable(status);
        if (awaited.isEmpty() && requiresTimers) {
            awaited = Optional.of(awaitTimers(status));
        }
        if (awaited.isPresent() && waitedNanos >= WAIT_NANOS_MAX) {
            throw new ConsensusError.Invalid("the leader waits for " + awaited.get()).asException();
        }
        return awaited.isPresent() ? Optional.empty() : Optional.of(commands);
    }

    private static List<Bytes> stamped(List<Bytes> commands, ContextCommand.Stamp stamp) {
        List<Bytes> stamped = new ArrayList<>(commands.size());
        for (Bytes command : commands) {
            stamped.add(new ContextCommand.Stamped(stamp, command).encode());
        }
        return stamped;
    }

    private static void checkLeads(EngineStatus status) {
        if (status.health() != EngineStatus.Health.RUNNING) {
            throw status.failure().orElseGet(ConsensusError.Closed::new).asException();
        }
        if (!status.leading()) {
            throw new ConsensusError.NotLeader(status.leader().flatMap(status.membership()::member)).asException();
        }
    }

    /**
     * Begins the group's table, if it can have one now.
     *
     * @return what commands must wait for; empty if the group goes on without a table
     */
    private Optional<String> beginTable(EngineStatus status) {
        if (readEpoch != status.epoch()) {
            read(status.epoch());
            return Optional.of("a majority to confirm its state");
        }
        if (exchange.haveAllDeclared(status)) {
            return record(status);
        }
        boolean isNewGroup = !deduplicator.isInUse() && !deduplicator.hasPlainCommands();
        return isNewGroup ? beginTableOfNewGroup(status) : Optional.empty();
    }

    /** As with the first session, a founder that is down is no obstacle. */
    private Optional<String> beginTableOfNewGroup(EngineStatus status) {
        clocks.ask(status.membership(), nanoTime.getAsLong());
        List<NodeId> members =
                status.membership().members().stream().map(Member::id).toList();
        if (members.stream().anyMatch(id -> exchange.freshVersionOf(id).orElse(1) == 0)) {
            return Optional.empty();
        }
        return unheardPeer(members).or(() -> record(status));
    }

    /** What a command that may set a timer waits for. Refuses it if a member lacks a version. */
    private String awaitTimers(EngineStatus status) {
        clocks.ask(status.membership(), nanoTime.getAsLong());
        List<NodeId> members =
                status.membership().members().stream().map(Member::id).toList();
        Optional<String> unheard = unheardPeer(members);
        List<NodeId> lacking = members.stream()
                .filter(id -> exchange.freshVersionOf(id).orElse(0) == 0)
                .toList();
        if (unheard.isEmpty() && !lacking.isEmpty()) {
            throw new ConsensusError.VersionLacking(VersionTable.FIRST, lacking).asException();
        }
        return unheard.orElse("a majority to record the members' versions");
    }

    /** Describes the wait for a member that is connected, but has not just told its version. */
    private Optional<String> unheardPeer(List<NodeId> members) {
        for (NodeId peer : clocks.connected()) {
            if (members.contains(peer) && exchange.freshVersionOf(peer).isEmpty()) {
                return Optional.of("the version of node " + peer + "; start the group there, or remove it");
            }
        }
        return Optional.empty();
    }

    private Optional<String> record(EngineStatus status) {
        exchange.record(status);
        return Optional.of("a majority to record the members' versions");
    }

    /** A new leader may not have applied the table yet. */
    private void read(long epoch) {
        if (isReading.compareAndSet(false, true)) {
            engine.read(ReadMode.LINEARIZABLE).thenAccept(read -> {
                if (read instanceof ReadResult.Ready) {
                    readEpoch = epoch;
                }
                isReading.set(false);
            });
        }
    }
}
