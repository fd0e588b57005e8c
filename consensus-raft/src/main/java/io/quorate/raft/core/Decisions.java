package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.runtime.Effects;
import java.util.List;

/**
 * Hands committed entries to the state machine: in order, only when they are durable on this node,
 * and only while the bytes that wait to be applied stay within a limit.
 *
 * <p>Since only durable entries are applied, the state machine is never ahead of the log after a
 * restart.
 *
 * <p>Invariant: {@code applied <= handed <= commitIndex}.
 */
final class Decisions {

    private static final long LOAD_BYTES = 4 << 20;

    private final RaftLog log;
    private final Loads loads;
    private final long aheadBytesMax;
    private long handed;
    private long applied;
    private long aheadBytes;

    Decisions(RaftLog log, Loads loads, long aheadBytesMax) {
        this.log = log;
        this.loads = loads;
        this.aheadBytesMax = aheadBytesMax;
    }

    /** The index of the last entry that was handed to the state machine. */
    long handed() {
        return handed;
    }

    long applied() {
        return applied;
    }

    /**
     * Records that the state machine contains everything up to {@code position}, from a snapshot or
     * from its own storage.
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
        long limit = Math.min(commitIndex, log.durableIndex());
        while (handed < limit && aheadBytes < aheadBytesMax) {
            Entry entry = log.cached(handed + 1);
            if (entry == null) {
                loads.forSelf(log.lsn(handed + 1), log.lsn(limit), LOAD_BYTES, effects);
                return;
            }
            decide(entry, effects);
        }
    }

    /**
     * Hands the state machine the committed entries that had to be loaded from disk because they
     * had left the cache.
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
                entry.index() <= log.durableIndex(),
                "entry %d is applied, and the log is durable up to %d",
                entry.index(),
                log.durableIndex());
        handed = entry.index();
        aheadBytes += entry.size();
        if (entry.kind() == Entry.Kind.COMMAND) {
            effects.decide(entry.index(), entry.term(), entry.command());
        } else {
            effects.decideInternal(entry.index(), entry.term());
        }
    }
}
