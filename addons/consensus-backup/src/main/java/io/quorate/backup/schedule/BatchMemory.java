package io.quorate.backup.schedule;

import io.quorate.backup.archive.Archive;
import java.util.concurrent.Semaphore;

/** Limits the bytes that a node's uploads have read from its spools at one time. Thread-safe. */
final class BatchMemory {
    /** A batch up to this size waits for no backlog; the number of threads limits such batches. */
    private static final int FREE_BYTES = 64 << 10;

    private final Semaphore bytes = new Semaphore(Archive.OBJECT_BYTES, true);

    Share newShare() {
        return new Share();
    }

    /** The memory of one batch. For one thread. */
    final class Share implements AutoCloseable {
        private int taken;

        /** Waits until a batch of this size may be read, in place of any earlier one. */
        void resize(long size) {
            close();
            if (size > FREE_BYTES) {
                taken = (int) Math.min(size, Archive.OBJECT_BYTES);
                bytes.acquireUninterruptibly(taken);
            }
        }

        @Override
        public void close() {
            bytes.release(taken);
            taken = 0;
        }
    }
}
