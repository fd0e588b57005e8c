package io.quorate.store.sqlite;

import io.quorate.api.StateSnapshot;
import java.io.IOException;
import java.io.OutputStream;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/**
 * The connections that read committed states while the {@link Writer} goes on. Each is in a read transaction only while
 * it is in use. Thread-safe.
 */
final class Readers implements AutoCloseable {

    private static final int IDLE_MAX = 4;

    /** Reads one state. */
    interface Read<V extends @Nullable Object, E extends Exception> {
        V run(SQLiteConnection connection) throws E;
    }

    /** Writes the state that a connection sees. */
    interface Export {
        void write(SQLiteConnection connection, OutputStream out) throws IOException, SQLException;
    }

    /** Changes the files. */
    interface Change {
        void run() throws IOException, SQLException;
    }

    private final DatabaseFile file;

    /** Shared by whoever uses a connection, and exclusive for closing them all. */
    private final ReadWriteLock use = new ReentrantReadWriteLock();

    private final Set<SQLiteConnection> all = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<SQLiteConnection> idle = new ArrayBlockingQueue<>(IDLE_MAX);

    private final AtomicInteger pinned = new AtomicInteger();

    /** Guarded by {@link #use}. */
    private boolean isClosed;

    Readers(DatabaseFile file) {
        this.file = file;
    }

    <V extends @Nullable Object, E extends Exception> V read(Read<V, E> read) throws E, SQLException {
        use.readLock().lock();
        try {
            SQLiteConnection connection = take();
            try {
                return read.run(connection);
            } finally {
                giveBack(connection);
            }
        } finally {
            use.readLock().unlock();
        }
    }

    /** Pins the present state, until the result is closed or the file is replaced. */
    StateSnapshot capture(Export export) throws SQLException {
        use.readLock().lock();
        try {
            SQLiteConnection connection = take();
            try {
                return new Pinned(connection, OwnTables.position(connection), export);
            } catch (SQLException | RuntimeException e) {
                giveBack(connection);
                throw e;
            }
        } finally {
            use.readLock().unlock();
        }
    }

    /** Whether the result of some {@link #capture} is open. */
    boolean hasPinnedState() {
        return pinned.get() > 0;
    }

    private SQLiteConnection take() throws SQLException {
        if (isClosed) {
            throw new SQLException("the store is closed");
        }
        SQLiteConnection known = idle.poll();
        if (known != null) {
            return known;
        }
        SQLiteConnection created = file.connect();
        all.add(created);
        Sql.run(created, "PRAGMA query_only = true");
        created.setAutoCommit(false);
        return created;
    }

    private void giveBack(SQLiteConnection connection) {
        try {
            connection.rollback();
            if (idle.offer(connection)) {
                return;
            }
        } catch (SQLException e) {
            // It is discarded, and the next reader gets a new one.
        }
        discard(connection);
    }

    private void discard(SQLiteConnection connection) {
        all.remove(connection);
        try {
            connection.close();
        } catch (SQLException e) {
            // It has written nothing.
        }
    }

    /** Waits for the readers, closes their connections, and keeps new ones out meanwhile. */
    void withoutConnections(Change change) throws IOException, SQLException {
        use.writeLock().lock();
        try {
            idle.clear();
            all.forEach(this::discard);
            change.run();
        } finally {
            use.writeLock().unlock();
        }
    }

    @Override
    public void close() throws IOException, SQLException {
        withoutConnections(() -> isClosed = true);
    }

    private final class Pinned implements StateSnapshot {

        private final SQLiteConnection connection;
        private final long position;
        private final Export export;
        private final AtomicBoolean isOpen = new AtomicBoolean(true);

        Pinned(SQLiteConnection connection, long position, Export export) {
            this.connection = connection;
            this.position = position;
            this.export = export;
            pinned.incrementAndGet();
        }

        @Override
        public long position() {
            return position;
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            use.readLock().lock();
            try {
                if (!isOpen.get() || !all.contains(connection)) {
                    throw new IOException("the state at position " + position + " is gone");
                }
                export.write(connection, out);
            } catch (SQLException e) {
                throw file.failure("cannot be read", e);
            } finally {
                use.readLock().unlock();
            }
        }

        @Override
        public void close() {
            use.readLock().lock();
            try {
                if (isOpen.getAndSet(false)) {
                    pinned.decrementAndGet();
                    if (all.contains(connection)) {
                        giveBack(connection);
                    }
                }
            } finally {
                use.readLock().unlock();
            }
        }
    }
}
