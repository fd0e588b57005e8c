package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Keyspace;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The counts that a table stores about itself.
 *
 * @param size the number of keys
 * @param withDeadline how many of them have a deadline
 * @param nextDeadline a lower bound for the deadlines of its keys
 */
record TableSummary(long size, long withDeadline, long nextDeadline) {

    static final Bytes KEY = Bytes.utf8("m");

    static TableSummary decode(Optional<Bytes> stored) {
        if (stored.isEmpty()) {
            return new TableSummary(0, 0, Keyspace.NEVER);
        }
        ByteBuffer in = stored.get().asByteBuffer();
        return new TableSummary(in.getLong(), in.getLong(), in.getLong());
    }

    Bytes encode() {
        byte[] bytes = new byte[3 * Long.BYTES];
        ByteBuffer.wrap(bytes).putLong(size).putLong(withDeadline).putLong(nextDeadline);
        return Bytes.wrap(bytes);
    }

    /**
     * The summary after one key was added, removed or given another deadline. {@code addedKeys} is the change in the
     * number of keys. A key that does not exist has the deadline {@link Keyspace#NEVER}.
     */
    TableSummary changed(int addedKeys, long oldDeadline, long newDeadline) {
        long expiring =
                withDeadline + (newDeadline == Keyspace.NEVER ? 0 : 1) - (oldDeadline == Keyspace.NEVER ? 0 : 1);
        return new TableSummary(
                size + addedKeys, expiring, expiring == 0 ? Keyspace.NEVER : Math.min(nextDeadline, newDeadline));
    }
}
