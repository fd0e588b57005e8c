package io.quorate.kv.rocksdb;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.quorate.api.internal.DurableFiles;
import io.quorate.api.internal.PrivateFiles;
import io.quorate.support.DirectoryLock;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of a store. It holds numbered databases; the store uses the highest one that is not still being built.
 *
 * <p>Invariant: a database is only deleted if it is marked as being built, or has a successor.
 */
final class StoreDirectory implements AutoCloseable {

    private static final Pattern DATABASE = Pattern.compile("db-(\\d{1,18})");
    private static final Pattern BUILDING = Pattern.compile("db-(\\d{1,18})\\.building");

    private static final Logger LOG = LoggerFactory.getLogger(StoreDirectory.class);

    private final Path directory;
    private final Closeable lock;
    private long highest;
    private boolean ambiguous;

    private StoreDirectory(Path directory, Closeable lock) {
        this.directory = directory;
        this.lock = lock;
    }

    /** Locks the directory for this process, and creates it if it is absent. */
    static StoreDirectory open(Path directory) throws IOException {
        Path lockFile = directory.resolve(DirectoryLock.NAME);
        if (Files.exists(directory, LinkOption.NOFOLLOW_LINKS) && !Files.isDirectory(directory)) {
            throw new DamagedDatabaseException(directory, "is not a directory", null);
        }
        if (Files.isDirectory(lockFile)) {
            throw new DamagedDatabaseException(directory, "has a directory for its lock file", null);
        }
        PrivateFiles.closeIfEmpty(directory);
        DurableFiles.createDirectories(directory);
        return new StoreDirectory(directory, DirectoryLock.acquire(directory));
    }

    /** Opens the directory without locking it, so another process could use it at the same time. */
    static StoreDirectory unlocked(Path directory) {
        return new StoreDirectory(directory, () -> {});
    }

    /** The number that {@link #recover} would return. Changes nothing. */
    OptionalLong current() throws IOException {
        if (!Files.isDirectory(directory)) {
            return OptionalLong.empty();
        }
        NavigableSet<Long> databases = numbers(DATABASE);
        databases.removeAll(numbers(BUILDING));
        return databases.isEmpty() ? OptionalLong.empty() : OptionalLong.of(databases.last());
    }

    /** Deletes databases that were not finished, and returns the number of the store's database, if there is one. */
    OptionalLong recover() throws IOException {
        for (long number : numbers(BUILDING)) {
            discard(number);
        }
        NavigableSet<Long> databases = numbers(DATABASE);
        if (databases.isEmpty()) {
            return OptionalLong.empty();
        }
        highest = databases.last();
        return OptionalLong.of(highest);
    }

    /** Deletes all databases that a newer one has replaced. */
    void deleteReplaced() throws IOException {
        for (long replaced : numbers(DATABASE).headSet(highest)) {
            deleteReplaced(replaced);
        }
    }

    private NavigableSet<Long> numbers(Pattern pattern) throws IOException {
        NavigableSet<Long> numbers = new TreeSet<>();
        try (Stream<Path> files = Files.list(directory)) {
            files.forEach(file -> {
                Matcher name = pattern.matcher(file.getFileName().toString());
                if (name.matches()) {
                    numbers.add(Long.parseLong(name.group(1)));
                }
            });
        }
        return numbers;
    }

    Path path() {
        return directory;
    }

    Path database(long number) {
        return directory.resolve("db-" + number);
    }

    private Path building(long number) {
        return directory.resolve("db-" + number + ".building");
    }

    /** Marks the next database as being built, and returns its number. */
    long begin() throws IOException {
        long number = ++highest;
        mark(number);
        PrivateFiles.createFolder(database(number));
        return number;
    }

    private void mark(long number) throws IOException {
        Files.write(building(number), new byte[0]);
        sync();
    }

    /** Durably makes {@code number} the database that the store uses. */
    void commit(long number) throws IOException {
        sync();
        ambiguous = true;
        Files.delete(building(number));
        sync();
        ambiguous = false;
    }

    /** Deletes a database that was not finished. */
    void discard(long number) throws IOException {
        mark(number);
        ambiguous = false;
        deleteTree(database(number));
        sync();
        Files.delete(building(number));
    }

    /** Deletes a database that a newer one has replaced. A failure is only logged. */
    void deleteReplaced(long number) {
        try {
            deleteTree(database(number));
        } catch (IOException e) {
            LOG.warn("the replaced database {} stays for now", database(number), e);
        }
    }

    /** Whether a {@link #commit} failed so late that a restart may open either the old database or the new one. */
    boolean isAmbiguous() {
        return ambiguous;
    }

    private void sync() throws IOException {
        DurableFiles.syncDirectory(directory);
    }

    /** Deletes a directory with its contents, if it exists. Does not follow symbolic links. */
    static void deleteTree(Path root) throws IOException {
        if (Files.exists(root)) {
            // Only this process uses the tree, so nobody swaps a directory for a link meanwhile.
            MoreFiles.deleteRecursively(root, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    @Override
    public String toString() {
        return directory.toString();
    }

    /** Releases the directory. */
    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException e) {
            LOG.warn("cannot release the lock of {}", directory, e);
        }
    }
}
