package io.quorate.server.disk;

/** The disk of this node. */
public interface LocalDisk {
    /** Whether the disk had too little space for writes at the last check. */
    boolean isFull();

    /** Whether the disk has too little space even for deletions. */
    default boolean isExhausted() {
        return false;
    }

    /** Whether writes could fill the disk within seconds, or have filled it. */
    default boolean isTight() {
        return false;
    }
}
