package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import io.quorate.kv.KvException;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.resp.program.wire.Reply;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the time and memory of one program call. Work is counted in steps, each about the cost of handling one byte,
 * so that all replicas stop at the same point. A method throws a {@link KvException} if a limit is exceeded.
 */
public interface Budget {

    /** The cost of looking up a stored key. */
    int KEY_STEPS = 128;

    long STEPS_MAX = 1L << 29;

    /** The approximate heap size of an element, excluding its strings. */
    int ELEMENT_BYTES = 128;

    /**
     * A program call starts no further unit (command or transaction) once it has done {@code BATCH_STEPS} of work, or
     * has built {@code BATCH_REPLY_BYTES} of replies.
     */
    long BATCH_STEPS = 1L << 24;

    long BATCH_REPLY_BYTES = 1L << 20;

    boolean allowsAnotherUnit();

    void spend(long steps);

    /** Charges for a write or a delete. */
    void changed(long valueBytes);

    /** Charges for opening an iterator, which costs more than advancing it. */
    void beginScan();

    /** Charges for a key that a scan has returned. */
    void scanned(Keyspace.Item item);

    /** Counts the finished reply of one command against the limit on the size of replies. */
    void replied(long bytes);

    /** Throws if a reply that is still being built has become too large. */
    void checkReplySize(long bytes);

    /**
     * Adds a bulk string or nil to a reply, and checks the reply's size.
     *
     * @return true, so that a visitor continues
     */
    default boolean addTo(Reply reply, @Nullable Bytes element) {
        checkReplySize(reply.bulk(element).size());
        return true;
    }

    /** The limits of the running command or transaction. */
    default UnitLimits limits() {
        return UnitLimits.FIXED;
    }

    /**
     * Makes the elements and the reply of a command count towards the memory of the script that calls it.
     *
     * @param requireRoom throws if that many more bytes do not fit; null once the command has ended
     */
    default void shareMemory(@Nullable LongConsumer requireRoom) {}

    /** Throws if this many elements, with strings of this total size, would take too much memory. */
    default void checkMemory(long elements, long stringBytes) {
        if (elements * ELEMENT_BYTES + stringBytes > limits().heldBytesMax()) {
            throw limits().tooManyElements();
        }
    }

    /** May wait for other runs before a script takes this much heap. It affects no result. */
    default void awaitHeap(long bytes) {}
}
