package io.quorate.server.disk;

/** The disk of this node. */
public interface LocalDisk {
    /** Whether the disk had too little space for writes at the last check. */
    boolean isFull();
}
