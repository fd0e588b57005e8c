package io.quorate.runtime.platform;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A directory of files, with the operations and durability guarantees that a write-ahead log needs. The simulator's
 * implementation loses and tears writes.
 */
public interface Disk {

    /**
     * Opens a file for reading and writing.
     *
     * @param create whether to create an empty file if it is absent
     * @throws DiskFullException if the disk is too full for another file, or {@code create} is true and no file
     *     descriptor is free
     * @throws IOException if the file is absent and {@code create} is false, or cannot be opened
     */
    DiskFile open(String name, boolean create) throws IOException;

    /** The names of all files, in alphabetical order. */
    List<String> list() throws IOException;

    /** Whether {@link #list} has this name. */
    default boolean exists(String name) throws IOException {
        return list().contains(name);
    }

    /** Renames a file atomically, replacing any file named {@code to}. Durable after {@link #sync}. */
    void rename(String from, String to) throws IOException;

    /** Removes a file. Durable after {@link #sync}. Does nothing if it is absent. */
    void remove(String name) throws IOException;

    /** Syncs the directory, which makes all creations, renames and removals durable. */
    void sync() throws IOException;

    /** The directory's name for use in messages. */
    String description();

    /** The directory's path; absent if the files are not in a real file system, as in the simulator. */
    default Optional<Path> location() {
        return Optional.empty();
    }

    /** The free space in bytes, as reported by the file system. */
    default long freeBytes() {
        return Long.MAX_VALUE;
    }

    /** The free space that snapshots may use: {@link #freeBytes} minus a reserve for the log and the state. */
    default long spareBytes() {
        return Long.MAX_VALUE;
    }

    /** The size of the ballast file, which reserves space for metadata records on a full disk. */
    default int ballastBytes() {
        return 0;
    }
}
