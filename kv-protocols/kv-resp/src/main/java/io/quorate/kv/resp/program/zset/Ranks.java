package io.quorate.kv.resp.program.zset;

/** The ranks from {@code from} (inclusive) to {@code to} (exclusive). Rank 0 has the lowest score. */
public record Ranks(long from, long to) {

    static final Ranks NONE = new Ranks(0, 0);

    public Ranks {
        to = Math.max(from, to);
    }

    public long size() {
        return to - from;
    }

    /**
     * The part that LIMIT selects, counted from the first or the last rank. A negative offset selects nothing, and a
     * negative count everything.
     */
    public Ranks limit(long offset, long count, boolean backward) {
        if (offset < 0 || offset >= size()) {
            return NONE;
        }
        long taken = count < 0 ? size() - offset : Math.min(count, size() - offset);
        long first = backward ? to - offset - taken : from + offset;
        return new Ranks(first, first + taken);
    }
}
