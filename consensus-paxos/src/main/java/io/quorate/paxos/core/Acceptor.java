package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.paxos.core.PaxosMessage.Promise;
import io.quorate.paxos.core.PaxosMessage.Report;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.DiskProgress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * The acceptor role: this node's promise and accepted values, which are the durable state of the protocol.
 *
 * <p>Invariant: the promise never decreases, and nothing was accepted in a ballot above it.
 *
 * <p>Invariant: a slot has one value for one ballot.
 *
 * <p>Invariant: a slot is handed to the state machine only when no restart can bring back another value in it. So after
 * a restart, the values up to the state machine's position are the chosen ones.
 */
final class Acceptor implements Records.Replay {

    /** Bounds the decided values that a leader sends again after a restart of all nodes. */
    private static final long CHECKPOINT_BYTES_MAX = 2 << 20;

    /** After how many election timeouts without a sync a disk counts as stalled. */
    private static final long STALL_TIMEOUTS = 4;

    private static final long HUNG_TIMEOUTS = 10;

    private final PaxosConfig config;
    private final SlotTable slots;
    private long promised; // The highest ballot that this node has promised.
    private long trimmed; // The highest slot that was dropped after a snapshot.
    private long checkpointDecided; // The decided position in the newest checkpoint record.

    private long newestLsn; // The LSN of the newest record.
    private long durableLsn; // The LSN up to which the log is durable.
    private long promiseLsn; // The LSN of the record that holds the current promise.
    private long checkpointLsn; // The LSN of the newest checkpoint record.
    private long releasedLsn;
    private long checkpointBytes;
    private long promisedBefore;

    /** The records that are not durable yet, in order. They pile up while the disk is slow or full. */
    private final ArrayDeque<Unsynced> unsynced = new ArrayDeque<>();

    private long unsyncedBytes;

    private final DiskProgress disk = new DiskProgress();
    private final long stallTicksMax;

    private record Unsynced(long lsn, int bytes) {}

    Acceptor(PaxosConfig config, Duration tick) {
        this.stallTicksMax = DiskProgress.stallTicks(tick);
        this.config = config;
        this.slots = new SlotTable(config.cacheBytes());
    }

    // ---- recovery ----

    /** Notes the snapshot's position. Call it before the replay, to cache no values up to there. */
    void restored(long snapshot) {
        slots.decidedUpTo(snapshot);
    }

    void replay(long lsn, Bytes record) {
        check(lsn > newestLsn, "chosen values stay: replays record %d after %d", lsn, newestLsn);
        newestLsn = lsn;
        durableLsn = lsn;
        try {
            Records.read(record, this);
        } catch (IllegalArgumentException e) {
            throw new ConsensusError.Corrupt("log record " + lsn, 0, String.valueOf(e.getMessage())).asException();
        }
    }

    @Override
    public void promised(long ballot) {
        promised = Math.max(promised, ballot);
    }

    @Override
    public void onValue(Item item, boolean isChosen) {
        if (item.slot() <= trimmed) {
            return;
        }
        Slot slot = slots.getOrCreate(item.slot());
        boolean isSame = slot.holds(item.value());
        check(
                isSame || !slot.chosen,
                "chosen values stay: slot %d changes in record %d of the log",
                slot.number,
                newestLsn);
        check(
                isSame || slot.ballot != item.ballot(),
                "one value per ballot: two in slot %d of the log, the second in record %d",
                slot.number,
                newestLsn);
        slots.setValue(slot, item.value());
        slot.ballot = item.ballot();
        slot.era = item.era();
        slot.lsn = newestLsn;
        slot.chosen |= isChosen;
    }

    @Override
    public void onCheckpoint(long trimmedThen, long decidedThen) {
        check(
                trimmedThen >= trimmed,
                "trimmed only below a snapshot: a checkpoint at %d follows one at %d",
                trimmedThen,
                trimmed);
        check(
                decidedThen >= trimmedThen,
                "trimmed only below a snapshot: a checkpoint at %d trims up to %d",
                decidedThen,
                trimmedThen);

        trimTo(trimmedThen);
        checkpointDecided = decidedThen;
        checkpointLsn = newestLsn;
    }

    /**
     * Finishes the replay.
     *
     * @param snapshot the position of the current snapshot, 0 if there is none
     * @param applied the newest position in the state machine
     * @param configurations receives the configurations that were decided between these two positions
     */
    void recovered(long snapshot, long applied, Configurations configurations) {
        for (Slot slot : slots.between(snapshot + 1, applied)) {
            if (slot.value != null && slot.value.kind() == Value.Kind.CONFIGURATION) {
                configurations.decide(Configuration.decode(slot.number, slot.value.payload()));
            }
        }
        if (snapshot > checkpointDecided) {
            // The snapshot may come from another node. The values that this node accepted up to the
            // snapshot's position may then differ from the chosen values, so drop them.
            trimTo(snapshot);
        }
        long first = applied;
        while (first > trimmed && slots.get(first) != null) {
            first--;
        }
        trimTo(Math.max(trimmed, first));
        for (Slot slot : slots.between(1, Math.max(applied, checkpointDecided))) {
            slot.chosen = true;
        }
        slots.decidedUpTo(applied);
        promisedBefore = promised;
    }

    // ---- state ----

    long promised() {
        return promised;
    }

    /** Whether the current promise would survive a crash. */
    boolean isPromiseDurable() {
        return isDurable(promiseLsn);
    }

    /** The highest slot that was trimmed. No slot up to it is kept. */
    long trimmed() {
        return trimmed;
    }

    SlotTable slots() {
        return slots;
    }

    long newestLsn() {
        return newestLsn;
    }

    boolean isDurable(long lsn) {
        return lsn <= durableLsn;
    }

    // ---- promising and accepting ----

    void onTick() {
        disk.onTicks(1, !unsynced.isEmpty());
    }

    void onDurable(long lsn) {
        check(lsn <= newestLsn, "durable before sent: record %d, newest is %d", lsn, newestLsn);
        if (lsn > durableLsn) {
            disk.onSynced();
        }
        durableLsn = Math.max(durableLsn, lsn);
        while (!unsynced.isEmpty() && unsynced.getFirst().lsn() <= durableLsn) {
            unsyncedBytes -= unsynced.removeFirst().bytes();
        }
    }

    /** Logs a promise of the ballot. It may be sent only once the newest log record is durable. */
    void promise(long ballot, Effects<PaxosMessage> effects) {
        check(ballot > promised, "promises only rise: %d after %d", ballot, promised);
        promised = ballot;
        append(Records.promised(ballot), effects);
        promiseLsn = newestLsn;
    }

    private void append(Bytes record, Effects<PaxosMessage> effects) {
        long lsn = effects.append(record);
        check(lsn > newestLsn, "chosen values stay: writes record %d after %d", lsn, newestLsn);
        newestLsn = lsn;
        unsynced.addLast(new Unsynced(lsn, record.size()));
        unsyncedBytes += record.size();
    }

    /**
     * Accepts values in a ballot that is not below the promise.
     *
     * @return the slots that are now accepted in this ballot, including ones that were before; they may be confirmed
     *     only once the newest record is durable
     */
    List<Long> accept(long ballot, List<Item> items, Effects<PaxosMessage> effects) {
        return accept(ballot, items, false, effects);
    }

    /**
     * Like {@link #accept}, for this node's own proposals. It skips none for lack of capacity: a leader never resends a
     * proposal to itself, so it would never accept a skipped one.
     */
    List<Long> acceptOwn(long ballot, List<Item> items, Effects<PaxosMessage> effects) {
        return accept(ballot, items, true, effects);
    }

    private List<Long> accept(long ballot, List<Item> items, boolean isOwn, Effects<PaxosMessage> effects) {
        check(ballot >= promised, "promises only rise: accepts %d after %d", ballot, promised);
        List<Long> accepted = new ArrayList<>(items.size());
        List<Item> fresh = new ArrayList<>(items.size());
        for (Item item : items) {
            long proposedIn = item.ballot();
            check(proposedIn == ballot, "one value per ballot: %d, accepts %d", proposedIn, ballot);
            Slot slot = slots.get(item.slot());
            if (item.slot() <= trimmed || (slot != null && contradicts(slot, item))) {
                continue;
            }
            if (slot == null || slot.ballot < ballot) {
                if (!isOwn && exceedsCapacity(item)) {
                    continue;
                }
                fresh.add(item);
            } else {
                check(
                        slot.chosen || slot.ballot <= promised,
                        "promises only rise: accepted %d, promised %d",
                        slot.ballot,
                        promised);
                check(
                        slot.holds(item.value()),
                        "one value per ballot: two in slot %d of ballot %d",
                        item.slot(),
                        ballot);
            }
            accepted.add(item.slot());
        }
        if (ballot > promised && fresh.isEmpty()) {
            promise(ballot, effects);
        }
        boolean isNew = ballot > promised;
        promised = ballot;
        write(fresh, false, effects);
        if (isNew) {
            promiseLsn = newestLsn;
        }
        return accepted;
    }

    /**
     * Whether another value is already chosen in the slot. That happens with a late proposal of an old leader, which is
     * ignored.
     */
    private static boolean contradicts(Slot slot, Item item) {
        return slot.chosen && !slot.holds(item.value());
    }

    /**
     * Whether accepting {@code item} would exceed this node's capacity. Always false for a value that fills a gap: the
     * slots above the gap cannot be applied without it.
     */
    private boolean exceedsCapacity(Item item) {
        return item.slot() > slots.newest() && (isFull() || isDiskBehind());
    }

    /** Whether the undecided values exceed their size limit. */
    boolean isFull() {
        return slots.openBytes() > 4 * config.windowBytes();
    }

    /**
     * Whether the records that are not durable yet exceed their size limit. {@link #isFull} alone is not enough: it
     * counts only undecided values, and other nodes can decide a value before this node's disk has synced it.
     */
    boolean isDiskBehind() {
        return unsyncedBytes > 4 * config.windowBytes();
    }

    /** Whether a leader must propose no more, because of undecided values or unsynced records. */
    boolean isBacklogged() {
        return Math.max(slots.openBytes(), unsyncedBytes) >= 2 * config.windowBytes();
    }

    /** Whether records wait, and no sync has ended for a long time. */
    boolean isDiskStalled() {
        return disk.waitedTicks() >= ticksOf(STALL_TIMEOUTS);
    }

    /** Whether the disk has stalled for so long that it is unlikely to be merely slow. */
    boolean isDiskHung() {
        return disk.waitedTicks() >= Math.max(ticksOf(HUNG_TIMEOUTS), 2 * disk.lastSyncTicks());
    }

    /** Long election timeouts suit long links, and are no reason to wait longer for a disk. */
    private long ticksOf(long timeouts) {
        return Math.min(timeouts * config.electionTicks(), stallTicksMax);
    }

    /**
     * Stores values that another node knows to be chosen.
     *
     * @return whether any of them is new
     */
    boolean learn(List<Item> items, long decided, Effects<PaxosMessage> effects) {
        boolean anyNew = false;
        List<Item> fresh = new ArrayList<>();
        for (Item item : items) {
            if (item.slot() <= decided) {
                continue;
            }
            Slot slot = slots.get(item.slot());
            if (slot != null && slot.holds(item.value())) {
                anyNew |= !slot.chosen;
                slot.chosen = true;
            } else {
                check(
                        slot == null || !slot.chosen,
                        "chosen values stay: another one in slot %d of ballot %d",
                        item.slot(),
                        item.ballot());
                check(
                        slot == null || slot.ballot != item.ballot(),
                        "one value per ballot: learns another one in slot %d of ballot %d",
                        item.slot(),
                        item.ballot());
                fresh.add(item);
                anyNew = true;
            }
        }
        write(fresh, true, effects);
        return anyNew;
    }

    private void write(List<Item> items, boolean chosen, Effects<PaxosMessage> effects) {
        Iterator<Item> rest = items.iterator();
        List<Item> batch = new ArrayList<>();
        int bytes = 0;
        while (rest.hasNext()) {
            Item item = rest.next();
            if (!batch.isEmpty() && bytes + item.value().size() > config.batchBytes()) {
                writeBatch(batch, chosen, effects);
                batch.clear();
                bytes = 0;
            }
            batch.add(item);
            bytes += item.value().size();
        }
        if (!batch.isEmpty()) {
            writeBatch(batch, chosen, effects);
        }
    }

    private void writeBatch(List<Item> batch, boolean chosen, Effects<PaxosMessage> effects) {
        append(chosen ? Records.chosen(batch) : Records.accepted(batch), effects);
        for (Item item : batch) {
            long number = item.slot();
            check(number > trimmed, "chosen values stay: slot %d, trimmed to %d", number, trimmed);
            Slot slot = slots.get(number);
            if (slot == null) {
                slot = slots.getOrCreate(number);
            } else if (!slot.holds(item.value())) {
                check(!slot.chosen, "chosen values stay: slot %d of ballot %d would change", slot.number, slot.ballot);
                slot.settledLsn = newestLsn;
            }
            slots.setValue(slot, item.value());
            slot.ballot = item.ballot();
            slot.era = item.era();
            slot.lsn = newestLsn;
            slot.chosen |= chosen;
        }
    }

    /**
     * Builds the {@link Promise} for a candidate. The promise reports what this acceptor has accepted in the slots that
     * are above {@code decided} and not below {@code from}.
     *
     * @param decided all slots up to this one are chosen
     * @param inEffect the configuration that governs the slot after {@code decided}
     */
    Promise report(long ballot, long from, long decided, Configuration inEffect) {
        check(ballot == promised, "promises only rise: reports to %d, not %d", ballot, promised);
        check(decided >= trimmed, "no gaps: reports above %d, kept above %d", decided, trimmed);
        List<Report> reports = new ArrayList<>();
        long next = 0;
        for (Slot slot : slots.from(Math.max(from, decided + 1))) {
            if (reports.size() == PaxosConfig.REPORTS_MAX) {
                next = slot.number;
                break;
            }
            reports.add(reportOf(slot));
        }
        boolean isInitial = inEffect.version() == 0;
        return new Promise(
                ballot, from, next, decided, inEffect.version(), isInitial ? Bytes.EMPTY : inEffect.payload(), reports);
    }

    static Report reportOf(Slot slot) {
        return new Report(slot.number, slot.ballot, slot.era, slot.digest, slot.chosen);
    }

    // ---- trimming ----

    private void trimTo(long slot) {
        if (slot > trimmed) {
            trimmed = slot;
            slots.dropUpTo(slot);
        }
    }

    /**
     * Drops all slots up to {@code upTo}, and logs a checkpoint record, so that the log records of the dropped slots
     * can be released.
     *
     * @param decided all slots up to this one are decided, and hold their chosen values
     */
    void trim(long upTo, long decided, Effects<PaxosMessage> effects) {
        trimTo(upTo);
        checkpoint(decided, effects);
    }

    /**
     * Writes a checkpoint record each time another {@link PaxosConfig#window} of slots is decided. This bounds the work
     * after a crash: the state machine may then be far behind the log, and phase 1 must report and propose again every
     * slot that is not known to be chosen.
     *
     * @param snapshot the position of the current snapshot
     * @param configuration the slot of the last decided configuration. A new configuration also triggers a checkpoint:
     *     a restart must know that it is chosen, since the previous members may be gone
     */
    void checkpointIfDue(long decided, long snapshot, long configuration, Effects<PaxosMessage> effects) {
        boolean isDue = configuration > Math.max(checkpointDecided, snapshot)
                || decided - Math.max(checkpointDecided, snapshot) >= config.window()
                || slots.decidedBytes() - checkpointBytes >= Math.min(config.windowBytes(), CHECKPOINT_BYTES_MAX);
        // Recovery may have dropped applied slots above the snapshot. Write no checkpoint record
        // then: it would state that the log begins later than the snapshot ends, leaving a gap.
        if (isDue && decided > checkpointDecided && trimmed <= snapshot) {
            checkpoint(decided, effects);
        }
    }

    private void checkpoint(long decided, Effects<PaxosMessage> effects) {
        // Never lower checkpointDecided: after a restart, this node's decided position may still be
        // behind its last checkpoint record.
        checkpointDecided = Math.max(checkpointDecided, decided);
        append(Records.checkpoint(promised, trimmed, checkpointDecided), effects);
        checkpointLsn = newestLsn;
        checkpointBytes = slots.decidedBytes();
    }

    /** Releases the log records that precede the last checkpoint record and that no slot needs. */
    void release(Effects<PaxosMessage> effects) {
        long needed = slots.oldestLsn(checkpointLsn);
        check(
                needed >= releasedLsn && needed > 0,
                "trimmed only below a snapshot: record %d is needed, and %d is the oldest",
                needed,
                releasedLsn);
        releasedLsn = needed;
        effects.release(needed);
    }

    /** Requests a disk read of the records of decided slots. */
    void load(long firstLsn, long lastLsn, Effects<PaxosMessage> effects) {
        check(
                firstLsn >= releasedLsn,
                "trimmed only below a snapshot: record %d is needed, and %d is the oldest",
                firstLsn,
                releasedLsn);
        effects.load(firstLsn, lastLsn, config.batchBytes());
    }

    void checkInvariants() {
        check(promised >= promisedBefore, "promises only rise: from %d to %d", promisedBefore, promised);
        promisedBefore = promised;
    }
}
