package io.quorate.server.disk;

import java.io.IOException;

/** The disk of a node, and the ballast file on it that reserves space. */
interface Volume {

    /** The size of the disk; 0 if it is unknown, or the node has no files yet. */
    long sizeBytes() throws IOException;

    /** How many more bytes the node can write, including those that the ballast file reserves. */
    long freeBytes() throws IOException;

    /**
     * The bytes by which the ballast file can grow; 0 if that file is on another disk than the
     * node's data.
     */
    long usableBytes() throws IOException;

    /** The size of the ballast file. */
    long reservedBytes() throws IOException;

    /** Grows the ballast file. */
    void reserve(long moreBytes) throws IOException;

    /** Deletes the ballast file, so that its space can be used. */
    void release() throws IOException;
}
