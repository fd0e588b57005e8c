package io.quorate.kv.etcd.store;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects one list of a reply: on the heap, or in the {@link ReplySpool} once the heap is too small for it.
 *
 * @param <T> a message, or {@link ByteString}
 */
final class ReplyItems<T> {
    /** What an item takes on the heap beside its encoded size. */
    static final int OVERHEAD_BYTES = 160;

    private final ReplyMemory memory;
    private final int field;
    private List<T> held = new ArrayList<>();
    private long heldBytes;
    private @Nullable SpooledList spooled;

    /** @param field the number of the list's field in its message */
    ReplyItems(ReplyMemory memory, int field) {
        this.memory = memory;
        this.field = field;
    }

    /**
     * Appends items without blocking. The next call must wait for the result. Fails with an {@link EtcdException} if
     * there is no room for them.
     */
    CompletableFuture<Void> add(List<T> items) {
        long heapBytes = count(items);
        if (spooled == null && memory.tryHoldAtOnce(heapBytes)) {
            hold(items, heapBytes);
            return CompletableFuture.completedFuture(null);
        }
        return CompletableFuture.runAsync(
                () -> place(items, heapBytes), memory.spooled().thread());
    }

    void addOnSpoolThread(List<T> items) {
        place(items, count(items));
    }

    /** Counts items toward the size of the reply, and returns the heap that they take. */
    private long count(List<T> items) {
        long bytes = 0;
        for (T item : items) {
            bytes += SpooledList.encodedSize(field, item);
        }
        memory.countItems(bytes);
        return bytes + (long) OVERHEAD_BYTES * items.size();
    }

    private void hold(List<T> items, long heapBytes) {
        held.addAll(items);
        heldBytes += heapBytes;
    }

    private void place(List<T> items, long heapBytes) {
        if (spooled == null && memory.tryHold(heapBytes)) {
            hold(items, heapBytes);
            return;
        }
        if (spooled == null) {
            spooled = memory.spooled().newList(field);
            spooled.add(held);
            held = List.of();
            memory.release(heldBytes);
        }
        spooled.add(items);
    }

    /** Completes a message with the items: through {@code setter}, or as a spooled list. */
    void addTo(Message.Builder message, Consumer<List<T>> setter) {
        if (spooled == null) {
            setter.accept(held);
        } else {
            memory.spooled().mark(message, spooled);
        }
    }
}
