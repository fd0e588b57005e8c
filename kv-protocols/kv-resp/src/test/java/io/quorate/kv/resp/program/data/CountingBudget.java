package io.quorate.kv.resp.program.data;

import io.quorate.kv.program.Keyspace;

/** A budget that only counts, with a limit for replies that a test sets. */
final class CountingBudget implements Budget {
    /** Thrown for a reply beyond the limit. */
    static final class ReplyStopped extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    long steps;
    long changes;
    long replyBytesMax = Long.MAX_VALUE;
    boolean hasRoom = true;

    @Override
    public boolean allowsAnotherUnit() {
        return hasRoom;
    }

    @Override
    public void spend(long more) {
        steps += more;
    }

    @Override
    public void changed(long valueBytes) {
        changes++;
    }

    @Override
    public void beginScan() {}

    @Override
    public void scanned(Keyspace.Item item) {}

    @Override
    public void replied(long bytes) {}

    @Override
    public void checkReplySize(long bytes) {
        if (bytes > replyBytesMax) {
            throw new ReplyStopped();
        }
    }
}
