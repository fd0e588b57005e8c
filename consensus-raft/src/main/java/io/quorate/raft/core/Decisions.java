package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.runtime.Effects;
import java.util.List;

/**
 * Hands committed entries to the state machine: in order, and only while the bytes that wait to be applied stay within
 * a limit.
 *
 * <p>An entry must be durable on this node first, except on a leader whose no-op is durable: a majority of others may
 * commit its commands before its own sync, or without it. So after a crash, a state machine is ahead of the log only by
 * commands of one term, which this node led, and with which its log ends. The node then fetches them as any follower
 * does, and does not hand them over again.
 *
 * <p>Invariant: {@code applied <= handed}, and every entry up to {@code handed} is committed.
 */
final class Decisions {

    private static final long LOAD_BYTES = 4 << 20;

    private final RaftLog log;
    private final Loads loads;
    private final Configurations configurations;
    private final long aheadBytesMax;
    private long handed;
    private long applied;
    private long aheadBytes;

    /** While this node leads, the index of its no-op. */
    private long leadingFrom = Long.MAX_VALUE;

    /** The size of the entries above {@link #countedDurable} that were handed over before they were durable. */
    private long unsyncedBytes;

    private long countedDurable;

    Decisions(RaftLog log, Loads loads, Configurations configurations, long aheadBytesMax) {
        this.log = log;
        this.loads = loads;
        this.configurations = configurations;
        this.aheadBytesMax = aheadBytesMax;
    }

    /** The index of the last entry that was handed to the state machine. */
    long handed() {
        return handed;
    }

    long applied() {
        return applied;
    }

    void onLeading(long firstIndexOfTerm) {
        leadingFrom = firstIndexOfTerm;
    }

    void onFollowing() {
        leadingFrom = Long.MAX_VALUE;
    }

    /** Whether the state machine contains entries that the log has lost in a crash. */
    boolean isAheadOfLog() {
        return handed > log.lastIndex();
    }

    /**
     * Records that the state machine contains everything up to {@code position}, from a snapshot or from its own
     * storage.
     */
    void jumpTo(long position) {
        applied = Math.max(applied, position);
        if (position > handed) {
            handed = position;
        }
        recount();
    }

    private void recount() {
        aheadBytes = 0;
        for (long index = Math.max(applied, log.baseIndex()) + 1; index <= handed; index++) {
            aheadBytes += log.size(index);
        }
    }

    void onApplied(long position) {
        check(position <= handed, "applied %d, and was handed %d", position, handed);
        for (long index = Math.max(applied, log.baseIndex()) + 1; index <= position; index++) {
            aheadBytes -= log.size(index);
        }
        applied = Math.max(applied, position);
    }

    void handOver(long commitIndex, Effects<RaftMessage> effects) {
        long durable = Math.min(commitIndex, log.durableIndex());
        countSynced();
        while (handed < commitIndex && aheadBytes < aheadBytesMax) {
            Entry entry = log.cached(handed + 1);
            if (entry == null && handed < durable) {
                loads.forSelf(log.lsn(handed + 1), log.lsn(durable), LOAD_BYTES, effects);
            }
            if (entry == null || !mayHandOver(entry)) {
                return;
            }
            decide(entry, effects);
        }
    }

    /**
     * All entries wait while the newest configuration is not durable, since a restart finds the members, and so the
     * quorum that has committed them, only in the log. The limit on bytes makes a slow disk hold the leader back,
     * before its records fill the memory.
     */
    private boolean mayHandOver(Entry entry) {
        return entry.index() <= log.durableIndex()
                || (log.durableIndex() >= leadingFrom
                        && log.durableIndex() >= configurations.latest().index()
                        && unsyncedBytes < aheadBytesMax);
    }

    private void countSynced() {
        if (handed <= log.durableIndex()) {
            unsyncedBytes = 0;
        }
        for (long index = Math.max(countedDurable, log.baseIndex()) + 1;
                unsyncedBytes > 0 && index <= log.durableIndex();
                index++) {
            unsyncedBytes -= log.size(index);
        }
        countedDurable = log.durableIndex();
    }

    /**
     * Hands the state machine the committed entries that had to be loaded from disk because they had left the cache.
     */
    void onLoaded(List<Entry> entries, long commitIndex, Effects<RaftMessage> effects) {
        long limit = Math.min(commitIndex, log.durableIndex());
        for (Entry entry : entries) {
            boolean next = entry.index() == handed + 1 && entry.index() <= limit;
            if (next && log.matches(entry.index(), entry.term())) {
                decide(entry, effects);
            }
        }
    }

    private void decide(Entry entry, Effects<RaftMessage> effects) {
        check(entry.index() == handed + 1, "entry %d is applied after %d", entry.index(), handed);
        check(
                mayHandOver(entry),
                "entry %d is applied, and the log is durable up to %d",
                entry.index(),
                log.durableIndex());
        unsyncedBytes += entry.index() > log.durableIndex() ? entry.size() : 0;
        handed = entry.index();
        aheadBytes += entry.size();
        if (entry.kind() == Entry.Kind.COMMAND) {
            effects.decide(entry.index(), entry.term(), entry.command());
        } else {
            effects.decideInternal(entry.index(), entry.term());
        }
    }
}
