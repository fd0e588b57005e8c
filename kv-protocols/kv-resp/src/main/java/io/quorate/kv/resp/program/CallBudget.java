package io.quorate.kv.resp.program;

import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.resp.program.data.Budget;

/**
 * The work limit of a call in {@link RespVersion#V1}. All {@link Unit}s of the call share it. It counts only the work
 * that the commands charge, not the store's internal work, such as skipping expired keys.
 */
final class CallBudget implements Budget {

    private long steps;
    private long replyBytes;

    @Override
    public boolean allowsAnotherUnit() {
        return steps < BATCH_STEPS && replyBytes < BATCH_REPLY_BYTES;
    }

    @Override
    public void spend(long more) {
        steps += more;
        if (steps > STEPS_MAX) {
            throw limits().tooMuchWork();
        }
    }

    @Override
    public void changed(long valueBytes) {
        spend(KEY_STEPS + valueBytes);
    }

    @Override
    public void beginScan() {
        spend(32L * KEY_STEPS);
    }

    @Override
    public void scanned(Keyspace.Item item) {
        spend(KEY_STEPS + item.key().size() + item.value().size() / 16L);
    }

    @Override
    public void replied(long bytes) {
        checkReplySize(bytes);
        replyBytes += bytes;
    }

    @Override
    public void checkReplySize(long bytes) {
        if (replyBytes + bytes > ProgramContext.REPLY_BYTES_MAX) {
            throw limits().replyTooLarge();
        }
    }
}
