package io.quorate.kv.resp.batch;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Bounds the memory of the large commands of a front end: one runs at a time, and none begins while the replies that
 * clients have not read yet fill their share. Thread-safe.
 */
public final class LargeGate {

    private final BooleanSupplier hasRoom;
    private final AtomicBoolean isTaken = new AtomicBoolean();

    public LargeGate(BooleanSupplier hasRoom) {
        this.hasRoom = hasRoom;
    }

    /** A gate for a second command at a time, which waits for the same memory. */
    LargeGate beside() {
        return new LargeGate(hasRoom);
    }

    boolean tryEnter() {
        return hasRoom.getAsBoolean() && isTaken.compareAndSet(false, true);
    }

    void leave() {
        isTaken.set(false);
    }
}
