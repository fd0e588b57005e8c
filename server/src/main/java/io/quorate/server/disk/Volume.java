package io.quorate.server.disk;

import java.io.IOException;

/**
 * The disk of a node, and its reserve file: a file that occupies space, so that deleting it frees that space when the
 * disk is full.
 */
interface Volume {

    /** The size of the disk; 0 if it is unknown, or the node has no files yet. */
    long sizeBytes() throws IOException;

    /** How many more bytes the node can write, including those that the reserve file reserves. */
    long freeBytes() throws IOException;

    /** The bytes by which the reserve file can grow; 0 if that file is on another disk than the node's data. */
    long usableBytes() throws IOException;

    /** The size of the reserve file. */
    long reservedBytes() throws IOException;

    /** Grows the reserve file, which holds disk space back for later use, by {@code moreBytes}. */
    void reserve(long moreBytes) throws IOException;

    /** Deletes the reserve file, so that its space can be used. */
    void release() throws IOException;
}
