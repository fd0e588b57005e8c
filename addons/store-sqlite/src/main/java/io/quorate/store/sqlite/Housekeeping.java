package io.quorate.store.sqlite;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.sqlite.SQLiteConnection;

/**
 * Keeps the files small, between two batches. It uses connections of its own, and changes nothing that a command can
 * see. For one thread.
 */
final class Housekeeping {

    /** SQLite cuts its write-ahead log to this size whenever the log begins again. */
    static final long LOG_BYTES_KEPT = 64 << 20;

    private static final System.Logger LOG = System.getLogger(SqliteStore.class.getName());

    /** After so many pauses in vain, the queries that are left are ended. */
    private static final int PAUSES_MAX = 3;

    private static final long FREE_BYTES_MIN = 8 << 20;

    /** About what SQLite moves in a second. Commands wait meanwhile. */
    private static final long STEP_BYTES = 64 << 20;

    private final DatabaseFile file;
    private final Readers readers;
    private final RunningQueries queries;

    private int pauses;
    private long logBytesMax = LOG_BYTES_KEPT;

    /** Whether free pages stay until the store is opened again. */
    private boolean hasGivenUp;

    Housekeeping(DatabaseFile file, Readers readers, RunningQueries queries) {
        this.file = file;
        this.readers = readers;
        this.queries = queries;
    }

    /** The pages of a database. */
    record Pages(long all, long free, long bytesEach) {

        boolean isWasteful() {
            return free * bytesEach >= FREE_BYTES_MIN && 4 * free >= all;
        }

        long usedBytes() {
            return (all - free) * bytesEach;
        }
    }

    /**
     * Call it before the first command, when nothing waits for the store.
     *
     * @throws SQLException if a sync has failed
     */
    void atStart(Pages pages) throws SQLException {
        releaseSpace(pages, Long.MAX_VALUE);
    }

    /** @throws SQLException if a sync has failed */
    void afterCommit(Pages pages) throws SQLException {
        releaseSpace(pages, STEP_BYTES);
        long logBytes = file.logBytes();
        if (logBytes <= LOG_BYTES_KEPT) {
            pauses = 0;
            logBytesMax = LOG_BYTES_KEPT;
        } else if (logBytes > logBytesMax && !readers.hasPinnedState()) {
            logBytesMax = (logBytes / LOG_BYTES_KEPT + 1) * LOG_BYTES_KEPT;
            restartLog();
        }
    }

    /** The log begins again at the next commit, if no reader needs it after a checkpoint. */
    private void restartLog() throws SQLException {
        pauses = Math.min(pauses + 1, PAUSES_MAX);
        try (Connection connection = file.connect()) {
            if (!queries.pause(Duration.ofSeconds(pauses)) && pauses == PAUSES_MAX) {
                queries.endAll("the query was ended, since commands have written "
                        + (file.logBytes() >> 20)
                        + " MiB that SQLite must keep while it runs; read in smaller parts");
                queries.pause(Duration.ofSeconds(1));
            }
            checkpoint(connection);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (SQLException e) {
            report("its write-ahead log", e);
        } finally {
            queries.resume();
        }
    }

    private static void checkpoint(Connection connection) throws SQLException {
        Sql.texts(connection, "PRAGMA wal_checkpoint(PASSIVE)");
    }

    private void releaseSpace(Pages pages, long bytesMax) throws SQLException {
        if (hasGivenUp || !pages.isWasteful()) {
            return;
        }
        try (SQLiteConnection connection = file.connect()) {
            if (Sql.number(connection, "PRAGMA auto_vacuum") != 0) {
                long count = Math.min(pages.free(), bytesMax / pages.bytesEach());
                Sql.run(connection, "PRAGMA incremental_vacuum(" + count + ")");
            } else if (pages.usedBytes() <= bytesMax) {
                DatabaseCopy.compact(file, connection, pages.usedBytes());
            } else {
                throw new IOException("it is too large to be rewritten while commands wait");
            }
            checkpoint(connection);
        } catch (IOException | SQLException e) {
            hasGivenUp = true;
            report("its free pages until the next start", e);
        }
    }

    private void report(String kept, Exception cause) throws SQLException {
        if (cause instanceof SQLException sql && Diagnosis.isFailedSync(sql)) {
            throw sql;
        }
        LOG.log(
                System.Logger.Level.WARNING,
                file.failure("keeps " + kept, cause).getMessage());
    }
}
