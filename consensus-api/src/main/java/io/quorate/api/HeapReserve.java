package io.quorate.api;

import org.jspecify.annotations.Nullable;

/**
 * Memory with which to undo a command that has filled the heap. What the command has allocated is part of the state,
 * and so is not freed before that. One serves the whole process. Thread-safe.
 */
final class HeapReserve {

    /** At least two regions of G1, which hands out only whole ones. */
    private static final int BYTES =
            (int) Math.min(64 << 20, Math.max(3 << 20, Runtime.getRuntime().maxMemory() / 512));

    /** Named here, since a full heap leaves no room to look a class up. */
    private static final Class<?> EXHAUSTED = OutOfMemoryError.class;

    private static volatile byte @Nullable [] bytes;

    private HeapReserve() {}

    /** Takes the reserve, unless it is held, or the heap is still full. */
    static void renew() {
        if (bytes == null) {
            try {
                bytes = new byte[BYTES];
            } catch (OutOfMemoryError e) {
                // The next batch tries again.
            }
        }
    }

    static void releaseAfter(Throwable thrown) {
        if (EXHAUSTED.isInstance(thrown)) {
            bytes = null;
        }
    }
}
