package io.quorate.runtime.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A directory of files, with the operations and the guarantees of durability that a write-ahead log
 * needs. The simulator has one that loses and tears writes.
 */
public interface Disk {

    /**
     * Opens a file for reading and writing.
     *
     * @param create whether to make it, empty, if it is absent
     * @throws DiskFullException if there is no room for another file
     * @throws IOException if it is absent and {@code create} is false, or cannot be opened
     */
    DiskFile open(String name, boolean create) throws IOException;

    /** The names of all files, in alphabetical order. */
    List<String> list() throws IOException;

    /** Gives a file another name, in place of a file that had it. Durable after {@link #sync}. */
    void rename(String from, String to) throws IOException;

    /** Removes a file. Durable after {@link #sync}. Does nothing if it is absent. */
    void remove(String name) throws IOException;

    /** Makes the names of files durable: all creations, renames and removals. */
    void sync() throws IOException;

    /** The place of the directory, for messages. */
    String description();

    /** The directory in the file system; empty if other programs cannot open the files. */
    default Optional<Path> location() {
        return Optional.empty();
    }

    /** The free bytes for files, as reported by the file system. */
    default long freeBytes() {
        return Long.MAX_VALUE;
    }

    /** The free bytes for snapshots: without the reserve for the log and the state. */
    default long spareBytes() {
        return Long.MAX_VALUE;
    }
}
