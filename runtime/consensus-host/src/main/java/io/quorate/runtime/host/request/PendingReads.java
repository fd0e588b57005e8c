package io.quorate.runtime.host.request;

import io.quorate.api.ConsensusError;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Admits the reads of a replica, and gathers them into the batches that its loop works on. Linearizable reads join the
 * batch that waits for the loop; any other is a batch of its own. Thread-safe.
 *
 * <p>Invariant: no read joins a batch that existed when the core was last asked for a read index. That index may serve
 * the batch, and would be too old for the read.
 */
public final class PendingReads {

    /**
     * How long a batch takes reads. They share its deadline, and the burst of its first caller may be holding it back.
     */
    private static final long OPEN_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final int countMax;

    // The following fields are guarded by this.
    private int count;
    private @Nullable Batch open;

    public PendingReads(int countMax) {
        this.countMax = countMax;
    }

    /**
     * Adds a read, or refuses it.
     *
     * @return the batch that the caller must pass to the loop; null if there is no new one
     */
    public @Nullable Batch add(ReadMode mode, long deadlineNanos, Consumer<ReadResult> reader) {
        synchronized (this) {
            if (count < countMax) {
                count++;
                return gather(mode, deadlineNanos, reader);
            }
        }
        reader.accept(new ReadResult.Refused(new ConsensusError.Overloaded("pending reads", countMax)));
        return null;
    }

    private @Nullable Batch gather(ReadMode mode, long deadlineNanos, Consumer<ReadResult> reader) {
        boolean isShared = mode instanceof ReadMode.Linearizable;
        if (isShared && open != null && deadlineNanos - open.deadlineNanos < OPEN_NANOS) {
            open.readers.add(reader);
            return null;
        }
        Batch batch = new Batch(mode, deadlineNanos, reader);
        if (isShared) {
            open = batch;
        }
        return batch;
    }

    /** Reads with one outcome. */
    public final class Batch {
        private final ReadMode mode;
        private final long deadlineNanos;
        private final List<Consumer<ReadResult>> readers = new ArrayList<>(1);

        private Batch(ReadMode mode, long deadlineNanos, Consumer<ReadResult> first) {
            this.mode = mode;
            this.deadlineNanos = deadlineNanos;
            readers.add(first);
        }

        public ReadMode mode() {
            return mode;
        }

        long deadlineNanos() {
            return deadlineNanos;
        }

        /** Call it before the core is asked. Returns the number of reads, which is now final. */
        int begin() {
            synchronized (PendingReads.this) {
                open = null;
                return readers.size();
            }
        }

        /** Call it once. */
        void complete(ReadResult result) {
            synchronized (PendingReads.this) {
                open = equals(open) ? null : open;
                count -= readers.size();
            }
            readers.forEach(reader -> reader.accept(result));
        }
    }
}
