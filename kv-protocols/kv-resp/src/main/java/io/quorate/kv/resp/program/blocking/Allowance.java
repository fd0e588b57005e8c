package io.quorate.kv.resp.program.blocking;

/** Bounds the elements that one command hands to blocked clients, so that it cannot fail by them. */
public final class Allowance {

    private static final int ELEMENT_BYTES = 256;

    private long bytesLeft = 1 << 20;

    Allowance() {}

    /** Counts an element, and returns whether it still fits. */
    boolean take(long bytes) {
        bytesLeft -= ELEMENT_BYTES + bytes;
        return isLeft();
    }

    boolean isLeft() {
        return bytesLeft >= 0;
    }
}
