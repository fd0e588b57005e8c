package io.quorate.kv.state;

import io.quorate.kv.KvOutcome;
import io.quorate.kv.SessionCall;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The reply to the last merged call of each session, for a retry of that call. It is not part of the state: a replica
 * has only replies that it has computed since its start, and drops the oldest when they take too much memory.
 * Thread-safe.
 */
final class RecentReplies {
    /** Larger replies are stored in their session. This limit is part of the state's format. */
    static final int REPLY_BYTES_MAX = 32 << 10;

    private static final long BYTES_MAX = 8 << 20;
    private static final int OVERHEAD_BYTES = 256;

    private record Reply(long sequence, KvOutcome.Replied outcome) {
        long bytes() {
            return OVERHEAD_BYTES + (long) outcome.reply().size();
        }
    }

    /** By session, the oldest first. */
    private final Map<Long, Reply> replies = new LinkedHashMap<>();

    private long bytes;

    synchronized void put(SessionCall call, KvOutcome.Replied outcome) {
        remove(call.session());
        while (bytes > BYTES_MAX) {
            remove(replies.keySet().iterator().next());
        }
        Reply reply = new Reply(call.sequence(), outcome);
        replies.put(call.session(), reply);
        bytes += reply.bytes();
    }

    synchronized void remove(long session) {
        Reply removed = replies.remove(session);
        bytes -= removed == null ? 0 : removed.bytes();
    }

    synchronized Optional<KvOutcome.Replied> find(SessionCall call) {
        return Optional.ofNullable(replies.get(call.session()))
                .filter(reply -> reply.sequence() == call.sequence())
                .map(Reply::outcome);
    }
}
