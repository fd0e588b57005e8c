package io.quorate.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.KvOperation;
import io.quorate.kv.PositionedOperation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The changes since the last commit. Those of the last command can be undone. For one thread. */
final class Batch {

    /** A snapshot takes no larger value, and a commit less than twice as much. */
    static final int COMMAND_BYTES_MAX = 1 << 30;

    /** From this size of a command on, the memory for its commit is reserved. */
    private static final int LARGE_BYTES = 16 << 20;

    /** About what a commit allocates for a row, besides a copy of its key and value. */
    private static final int ROW_OVERHEAD_BYTES = 128;

    /** About what this holds for a row of the last command, besides its key and value. */
    private static final int HELD_ROW_BYTES = 200;

    /** A larger commit is no faster. */
    private static final long FULL_BYTES_MAX = 8 << 20;

    /** A batch takes at most this part of the heap, besides its last command. */
    private static final int HEAP_PARTS = 64;

    private final long heapBytes;

    /** An empty value deletes its key. */
    private final NavigableMap<Bytes, Optional<Bytes>> changes = new TreeMap<>();

    /** What {@link #changes} had before the last command; nothing for the keys that it lacked. */
    private final Map<Bytes, Optional<Optional<Bytes>>> replaced = new HashMap<>();

    /** The size of the keys and values that the last command has left. */
    private long commandBytes;

    /** About what the commands before the last one have left, also if they have replaced each other. */
    private long keptBytes;

    /** Memory that {@link #take} frees for the commit. */
    private final List<byte[]> reserved = new ArrayList<>();

    Batch(long heapBytes) {
        this.heapBytes = heapBytes;
    }

    NavigableMap<Bytes, Optional<Bytes>> changes() {
        return Collections.unmodifiableNavigableMap(changes);
    }

    void set(Bytes key, Optional<Bytes> value) {
        Optional<Optional<Bytes>> before = Optional.ofNullable(changes.put(key, value));
        boolean isAgain = replaced.putIfAbsent(key, before) != null;
        commandBytes += sizeOf(value) + (isAgain ? -sizeOf(before.orElseThrow()) : key.size());
        // The commit would need as much again, and a full heap would hit the other threads too.
        if (commandBytes + (long) replaced.size() * HELD_ROW_BYTES > heapBytes / 2) {
            throw new OutOfMemoryError("the command's changes take more than half of the heap");
        }
    }

    private static long sizeOf(Optional<Bytes> value) {
        return value.orElse(Bytes.EMPTY).size();
    }

    /**
     * Fails for a command that could not be committed, since only a command can be rejected.
     *
     * @throws IllegalStateException if the command's changes are too large for any replica
     * @throws OutOfMemoryError if they are too large for this one
     */
    void keepCommand() {
        if (commandBytes > COMMAND_BYTES_MAX) {
            throw new IllegalStateException("a command may write keys and values of "
                    + COMMAND_BYTES_MAX
                    + " bytes, not "
                    + commandBytes
                    + "; split it into several");
        }
        long needed = commandBytes + (long) replaced.size() * ROW_OVERHEAD_BYTES;
        keptBytes += needed;
        if (needed >= LARGE_BYTES) {
            needed -= overwrittenBytes();
        }
        if (needed >= LARGE_BYTES) {
            reserved.add(new byte[(int) Math.min(needed, COMMAND_BYTES_MAX)]);
        }
        forgetCommand();
    }

    /** What the commit no longer needs for the earlier changes that the last command has replaced. */
    private long overwrittenBytes() {
        return replaced.entrySet().stream()
                .mapToLong(row -> row.getValue()
                        .map(value -> row.getKey().size() + sizeOf(value) + ROW_OVERHEAD_BYTES)
                        .orElse(0L))
                .sum();
    }

    boolean isFull() {
        return keptBytes >= Math.min(FULL_BYTES_MAX, heapBytes / HEAP_PARTS);
    }

    private void forgetCommand() {
        replaced.clear();
        commandBytes = 0;
    }

    void undoCommand() {
        replaced.forEach(
                (key, before) -> before.ifPresentOrElse(value -> changes.put(key, value), () -> changes.remove(key)));
        forgetCommand();
    }

    /** Returns the changes as operations, and forgets them. */
    List<PositionedOperation> take(long position) {
        reserved.clear();
        List<PositionedOperation> operations = new ArrayList<>(changes.size());
        changes.forEach((key, value) -> operations.add(new PositionedOperation(
                position,
                value.isPresent()
                        ? new KvOperation.Put(Layout.FAMILY, key, value.get())
                        : new KvOperation.Delete(Layout.FAMILY, key))));
        clear();
        return operations;
    }

    void clear() {
        changes.clear();
        reserved.clear();
        keptBytes = 0;
        forgetCommand();
    }
}
