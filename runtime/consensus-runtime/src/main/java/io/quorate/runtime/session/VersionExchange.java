package io.quorate.runtime.session;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.MemberVersions;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.poll.Alarm;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps the {@link VersionTable} true: a replica announces its version until the table has it, and the leader records
 * what it hears. Then both fall silent, so that an idle group can sleep.
 *
 * <p>Invariant: the first record is proposed only when no member can be running a build that does not know it.
 * Thread-safe.
 */
final class VersionExchange {

    /** An older announcement is not recorded: its sender may have been rolled back since. */
    static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int DOUBLINGS_MAX = 6;

    /** How often a replica asks in vain while there is no table, before it waits for an event. */
    private static final int ROUNDS_MAX = 8;

    private final ConsensusEngine engine;
    private final ReplicatedContext context;
    private final PeerClocks clocks;
    private final Announcements announcements;
    private final Lanes lanes;
    private final Alarm alarm;
    private final AtomicBoolean isRecording = new AtomicBoolean();

    /** Whether to ask the members at once, and restart the count of rounds. */
    private final AtomicBoolean isRoundDue = new AtomicBoolean();

    // Used only on the loop lane.
    private int rounds;
    private long nextRoundNanos;

    VersionExchange(ConsensusEngine engine, ReplicatedContext context, PeerClocks clocks, Lanes lanes) {
        this.engine = engine;
        this.context = context;
        this.clocks = clocks;
        this.announcements = clocks.announcements();
        this.lanes = lanes;
        this.alarm = new Alarm(lanes, this::check);
        this.nextRoundNanos = lanes.nanoTime();
    }

    /** Called at the start, and when the leader or the members have changed. */
    void onGroupChanged() {
        isRoundDue.set(true);
        onTableChanged();
    }

    void onTableChanged() {
        if (context.own().isDeclared()) {
            alarm.ringWithin(0);
        }
    }

    /**
     * Called when a peer has announced itself. It may be the last one that the first record waits for, which needs
     * fresh answers of the others too.
     */
    void onHeard(boolean isRequest) {
        if (isRequest
                && context.own().isDeclared()
                && !context.versions().hasBegun()
                && engine.status().leading()) {
            isRoundDue.set(true);
        }
        onTableChanged();
    }

    private void check() {
        EngineStatus status = engine.status();
        if (status.health() != EngineStatus.Health.RUNNING || status.leader().isEmpty()) {
            return;
        }
        if (status.leading() && (context.versions().hasBegun() || haveAllDeclared(status))) {
            record(status);
        }
        long now = lanes.nanoTime();
        if (isRoundDue.getAndSet(false)) {
            rounds = 0;
            ask(status, now);
        } else if (isUnsettled(status) && now - nextRoundNanos >= 0) {
            ask(status, now);
        }
        if (isUnsettled(status)) {
            alarm.ringWithin(nextRoundNanos - now);
        }
    }

    private void ask(EngineStatus status, long nowNanos) {
        clocks.ask(status.membership(), nowNanos);
        nextRoundNanos = nowNanos + (FIRST_PAUSE_NANOS << Math.min(rounds++, DOUBLINGS_MAX));
    }

    private boolean isUnsettled(EngineStatus status) {
        VersionTable table = context.versions();
        return table.hasBegun()
                ? status.membership().contains(status.node())
                        && table.versionOf(status.node()) != context.own().number()
                : rounds < ROUNDS_MAX;
    }

    /** Whether every member has just announced a version. */
    boolean haveAllDeclared(EngineStatus status) {
        return status.membership().members().stream()
                .allMatch(member -> freshVersionOf(member.id()).orElse(0) > 0);
    }

    OptionalInt freshVersionOf(NodeId member) {
        return announcements.versionOf(member, FRESH_NANOS);
    }

    /** Proposes what the table lacks, unless such a proposal is under way. Call it on the leader. */
    void record(EngineStatus status) {
        SortedMap<NodeId, Integer> changes = changes(status);
        OptionalLong time = clocks.timestamp(status, lanes.nanoTime());
        if (changes.isEmpty() || time.isEmpty() || !isRecording.compareAndSet(false, true)) {
            return;
        }
        engine.propose(new ContextCommand.Announce(time.getAsLong(), changes).encode())
                .thenAccept(result -> {
                    isRecording.set(false);
                    alarm.ringWithin(result instanceof ProposalResult.Decided ? 0 : FIRST_PAUSE_NANOS);
                });
    }

    private SortedMap<NodeId, Integer> changes(EngineStatus status) {
        VersionTable table = context.versions();
        SortedMap<NodeId, Integer> changes = new TreeMap<>();
        table.announced().keySet().stream()
                .filter(node -> !status.membership().contains(node))
                .forEach(former -> changes.put(former, 0));
        for (Member member : status.membership().members()) {
            OptionalInt heard = freshVersionOf(member.id());
            if (heard.isPresent() && heard.getAsInt() != table.versionOf(member.id())) {
                changes.put(member.id(), heard.getAsInt());
            }
        }
        return changes;
    }

    /** The recorded versions of the members; while there is no table, those that were heard. */
    MemberVersions versions() {
        VersionTable table = context.versions();
        SortedMap<NodeId, Integer> members = new TreeMap<>();
        for (Member member : engine.status().membership().members()) {
            members.put(
                    member.id(),
                    table.hasBegun()
                            ? table.versionOf(member.id())
                            : announcements
                                    .versionOf(member.id(), Long.MAX_VALUE)
                                    .orElse(0));
        }
        return new MemberVersions(members, table.inUse());
    }
}
