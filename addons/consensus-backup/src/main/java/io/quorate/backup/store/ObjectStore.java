package io.quorate.backup.store;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.function.Predicate;

/**
 * A place for named, immutable objects, such as a folder or a prefix in a bucket. Several nodes use it at the same
 * time.
 *
 * <p>A name is a path of one or more parts, joined by {@code /}, relative to the place. Reads and listings see all
 * changes that have returned. The methods block, but for a bounded time where the store allows that. An interrupt ends
 * them. The message of an exception says what failed and where, and has no secret. Thread-safe.
 */
public interface ObjectStore extends AutoCloseable {

    /** An object in a listing, with its size in bytes. */
    record Entry(String name, long size) {}

    /** Stores an object durably, in place of any of that name. No reader sees a part of it. */
    void put(String name, byte[] content) throws IOException;

    /**
     * Reads an object.
     *
     * @param bytesMax a larger object is refused
     * @throws NoSuchFileException if there is none of that name
     */
    byte[] get(String name, int bytesMax) throws IOException;

    /**
     * Lists the objects below a folder, at any depth, in the order of their names.
     *
     * @param folder ends with {@code /}
     * @param after only greater names are listed; may be empty
     * @param visitor returns false to end the listing
     */
    void list(String folder, String after, Predicate<Entry> visitor) throws IOException;

    /**
     * The names of the folders directly below a folder, in order, and without any {@code /}.
     *
     * @param folder empty, or ends with {@code /}
     */
    List<String> folders(String folder) throws IOException;

    /** Deletes any number of objects. Those that do not exist are ignored. */
    void delete(List<String> names) throws IOException;

    @Override
    void close();
}
