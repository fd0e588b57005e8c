package io.quorate.store.sqlite;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.quorate.api.internal.DurableFiles;
import io.quorate.api.internal.PrivateFiles;
import io.quorate.support.DirectoryLock;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;

/** The files of a database, which one store has to itself. Thread-safe. */
final class DatabaseFile implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(SqliteStore.class.getName());

    private static final int BUSY_MILLIS = 10_000;
    private static final int BUSY_PAUSE_MILLIS = 20;
    private static final int CACHE_KIB = 8 << 10;

    /** Each checkpoint syncs twice, and writes a page once however often the log has it. */
    private static final int PAGES_PER_CHECKPOINT = 8_192;

    private static final String COPY_PREFIX = "copy-";

    /** The largest page of SQLite, twice. */
    private static final int TRIAL_BYTES = 128 << 10;

    private final Path path;
    private final Path workFolder;
    private final DirectoryLock lock;
    private final SqliteStore.Setup setup;

    private DatabaseFile(Path path, Path workFolder, DirectoryLock lock, SqliteStore.Setup setup) {
        this.path = path;
        this.workFolder = workFolder;
        this.lock = lock;
        this.setup = setup;
    }

    /** Locks the database, creates it if it is missing, and deletes the copies that a crash has left. */
    static DatabaseFile lock(Path given, SqliteStore.Setup setup) throws IOException {
        if (Files.isDirectory(given)) {
            throw new IOException(given + " is a folder; name the file of the database");
        }
        Path path = resolve(given);
        Path workFolder = sibling(path, "-quorate");
        DurableFiles.createDirectories(workFolder);
        DirectoryLock lock = DirectoryLock.acquire(workFolder);
        try (DirectoryStream<Path> left = Files.newDirectoryStream(workFolder, COPY_PREFIX + "*")) {
            for (Path copy : left) {
                DurableFiles.deleteTree(copy);
            }
            // SQLite gives its log and its shared memory the permissions of the database.
            if (Files.notExists(path)) {
                PrivateFiles.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                        .close();
            }
            requireNoMount(path, workFolder);
        } catch (IOException e) {
            lock.close();
            throw e;
        }
        return new DatabaseFile(path, workFolder, lock, setup);
    }

    /** Follows a link also if its target is missing, since a snapshot would replace the link. */
    private static Path resolve(Path given) throws IOException {
        if (Files.notExists(given) && Files.isSymbolicLink(given)) {
            return resolve(given.resolveSibling(Files.readSymbolicLink(given)));
        }
        return Files.exists(given) ? given.toRealPath() : given.toAbsolutePath();
    }

    /** No hard link crosses a mount, even within one file system. */
    private static void requireNoMount(Path path, Path workFolder) throws IOException {
        Path link = workFolder.resolve(COPY_PREFIX + "link");
        if (!Files.isWritable(path) || canLink(link, path)) {
            return;
        }
        Path neighbour = Files.createFile(workFolder.resolve(COPY_PREFIX + "neighbour"));
        boolean hasLinks = canLink(link, neighbour);
        Files.delete(neighbour);
        if (hasLinks) {
            throw new IOException(
                    "the database "
                            + path
                            + " is a mount of its own, so its latest commits would lie outside its volume, and no snapshot could replace it; mount its folder instead");
        }
    }

    private static boolean canLink(Path link, Path target) throws IOException {
        try {
            Files.createLink(link, target);
        } catch (UnsupportedOperationException | FileSystemException e) {
            return false;
        }
        Files.delete(link);
        return true;
    }

    private static Path sibling(Path file, String suffix) {
        return file.resolveSibling(file.getFileName() + suffix);
    }

    Path path() {
        return path;
    }

    /** Opens a connection that commits each statement. */
    SQLiteConnection connect() throws SQLException {
        return connect(path);
    }

    /** As {@link #connect()}, for a copy of the database. */
    SQLiteConnection connect(Path file) throws SQLException {
        SQLiteConfig config = new SQLiteConfig();
        config.setBusyTimeout(BUSY_MILLIS);
        config.setCacheSize(-CACHE_KIB);
        config.enforceForeignKeys(true);
        config.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL);
        // As a URI, so that the driver takes no part of the name for an option.
        SQLiteConnection connection = (SQLiteConnection)
                config.createConnection("jdbc:sqlite:" + file.toUri().toASCIIString());
        try {
            Sql.texts(connection, "PRAGMA wal_autocheckpoint = " + PAGES_PER_CHECKPOINT);
            prepare(connection);
            return connection;
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private void prepare(Connection connection) throws SQLException {
        Sql.run(connection, "PRAGMA query_only = true");
        try {
            setup.prepare(connection);
        } catch (SQLException e) {
            throw isWrite(e)
                    ? new SQLException(
                            "its setup writes, as PRAGMA optimize and ANALYZE do, so the replicas would differ; change a database only with commands and migrations",
                            e)
                    : e;
        }
        Sql.run(connection, "PRAGMA query_only = false");
    }

    private static boolean isWrite(Throwable thrown) {
        return thrown instanceof SQLException sql && sql.getErrorCode() == SQLiteErrorCode.SQLITE_READONLY.code;
    }

    /** Refuses a setup that analyzes tables. On the real database, it may do so only later, once a table has grown. */
    void trySetup() throws SQLException {
        try (Connection trial = new SQLiteConfig().createConnection("jdbc:sqlite::memory:")) {
            Sql.run(trial, "CREATE TABLE unanalyzed (x UNIQUE); INSERT INTO unanalyzed VALUES (1)");
            try {
                prepare(trial);
            } catch (SQLException | RuntimeException e) {
                // Otherwise, it may just miss the application's tables.
                if (e.getCause() != null && isWrite(e.getCause())) {
                    throw e;
                }
            }
        }
    }

    /** The size of the write-ahead log. */
    long logBytes() {
        return sibling(path, "-wal").toFile().length();
    }

    /** The name of a folder that does not exist yet, on the database's file system. */
    Path newCopyFolder() {
        return workFolder.resolve(COPY_PREFIX + UUID.randomUUID());
    }

    long freeBytes() throws IOException {
        return Files.getFileStore(workFolder).getUsableSpace();
    }

    /** Writes a file beside the database, deletes it, and returns why that has failed. */
    Optional<IOException> tryToWrite() {
        Path trial = newCopyFolder();
        try {
            try {
                Files.write(trial, new byte[TRIAL_BYTES]);
            } finally {
                Files.deleteIfExists(trial);
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e);
        }
    }

    /**
     * Makes all commits durable. SQLite itself syncs its write-ahead log only for a checkpoint.
     *
     * @return the failure of the sync, which must not be retried
     * @throws IOException if nothing was tried
     */
    Optional<IOException> syncLog() throws IOException {
        // Closing a file drops the process's locks on it, but SQLite has none on this one.
        try (RandomAccessFile log = new RandomAccessFile(sibling(path, "-wal").toFile(), "rw")) {
            try {
                log.getFD().sync();
                DurableFiles.syncDirectory(Objects.requireNonNull(path.getParent()));
                return Optional.empty();
            } catch (IOException e) {
                return Optional.of(e);
            }
        }
    }

    /**
     * Leaves all data in the one file, so that no log is applied to its successor. This fails if another connection
     * stays open, also in another process.
     */
    void leaveWalMode() throws SQLException {
        long begun = System.nanoTime();
        // SQLite does not wait for this lock by itself.
        while (true) {
            try (Connection connection = connect()) {
                Sql.setJournalMode(connection, "delete");
                return;
            } catch (SQLException e) {
                if (e.getErrorCode() != SQLiteErrorCode.SQLITE_BUSY.code
                        || System.nanoTime() - begun > MILLISECONDS.toNanos(BUSY_MILLIS)) {
                    throw e;
                }
                LockSupport.parkNanos(MILLISECONDS.toNanos(BUSY_PAUSE_MILLIS));
            }
        }
    }

    /** Keeps the present file under another name: no replica has its data. */
    void setAside() throws IOException {
        Path kept = sibling(path, ".replaced");
        for (int number = 2; Files.exists(kept); number++) {
            kept = sibling(path, ".replaced-" + number);
        }
        try {
            Files.createLink(kept, path);
        } catch (UnsupportedOperationException | FileSystemException e) {
            Files.copy(path, kept);
        }
        DurableFiles.syncDirectory(Objects.requireNonNull(path.getParent()));
        LOG.log(
                System.Logger.Level.WARNING,
                path
                        + " is replaced by a snapshot of its group. Its former contents are in "
                        + kept
                        + ". If the group was meant to begin with them, stop all replicas, move their folders and databases away, and move that file back");
    }

    /** Replaces the file atomically, after {@link #leaveWalMode}. */
    void replaceWith(Path copy) throws IOException {
        if (Files.getFileAttributeView(path, PosixFileAttributeView.class) != null) {
            Files.setPosixFilePermissions(copy, Files.getPosixFilePermissions(path));
        }
        DurableFiles.move(copy, path);
    }

    /** @param what a phrase that follows the name of the database */
    IOException failure(String what, Throwable cause) {
        return new IOException("the database " + path + " " + what + ": " + cause.getMessage(), cause);
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
