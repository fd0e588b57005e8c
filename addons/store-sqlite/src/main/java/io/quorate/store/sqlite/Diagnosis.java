package io.quorate.store.sqlite;

import io.quorate.api.internal.Shortage;
import java.io.File;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * Finds out whether this machine has caused a failure of the database. SQLite's code alone does not tell: it also
 * reports a full disk for exhausted row IDs, damage for a stale search index, and an I/O error for an exhausted quota.
 * For one thread.
 */
final class Diagnosis {

    /** Some file systems refuse writes while they still show a little space. */
    private static final long SPARE_BYTES = 16 << 20;

    /** More than SQLite can write to its temporary files in a nanosecond. */
    private static final long BYTES_PER_NANO_MAX = 4;

    private final DatabaseFile file;

    /** The position after which the last full disk had room when it was examined; else -1. */
    private long hadRoomAfter = -1;

    Diagnosis(DatabaseFile file) {
        this.file = file;
    }

    /**
     * The trouble of this machine, if that is certain. {@link Shortage#of} recognizes the result if the batch can be
     * tried again.
     *
     * @param writer has met the failure
     */
    Optional<IOException> troubleBehind(Throwable thrown, Writer writer) {
        if (!(thrown instanceof SQLException sql) || GuardedConnection.isRejection(sql)) {
            return Optional.empty();
        }
        Optional<IOException> plain = Optional.of(file.failure("has failed", sql));
        return switch (SQLiteErrorCode.getErrorCode(sql.getErrorCode() & 0xFF)) {
            case SQLITE_FULL -> fullDisk(sql, writer);
            case SQLITE_IOERR, SQLITE_CANTOPEN ->
                mayBeShortage(sql) ? shortage(sql).or(() -> plain) : plain;
            case SQLITE_CORRUPT -> hasDamagedPages() ? plain : Optional.empty();
            case SQLITE_BUSY,
                    SQLITE_INTERRUPT,
                    SQLITE_NOLFS,
                    SQLITE_NOTADB,
                    SQLITE_PERM,
                    SQLITE_PROTOCOL,
                    SQLITE_READONLY -> plain;
            default -> Optional.empty();
        };
    }

    private static SQLiteErrorCode codeOf(SQLException thrown) {
        return thrown instanceof SQLiteException exact ? exact.getResultCode() : SQLiteErrorCode.UNKNOWN_ERROR;
    }

    /** A failed sync is none, since it must not be tried again. */
    private static boolean mayBeShortage(SQLException thrown) {
        return switch (codeOf(thrown)) {
            case SQLITE_IOERR_WRITE, SQLITE_IOERR_SHMSIZE, SQLITE_CANTOPEN -> true;
            default -> false;
        };
    }

    /** SQLite does not pass the operating system's error on, so this provokes it again. */
    private Optional<IOException> shortage(SQLException thrown) {
        return file.tryToWrite()
                .filter(refusal -> Shortage.of(refusal).isPresent())
                .map(refusal -> file.failure("has met " + refusal, thrown));
    }

    /**
     * The disk counts as full unless it had room after two failures in a row. One is no proof, since another process
     * may have freed space in the moment after it.
     */
    private Optional<IOException> fullDisk(SQLException thrown, Writer writer) {
        long earlier = hadRoomAfter;
        hadRoomAfter = hasRoom(writer.batchNanos()) ? writer.position() : -1;
        return hadRoomAfter >= 0 && hadRoomAfter == earlier
                ? Optional.empty()
                : Optional.of(file.failure("has no space left on its disk, or in SQLite's temporary folder", thrown));
    }

    /**
     * The log keeps its size after a failure, so its disk is still full. But SQLite has deleted its temporary files, so
     * their folder needs room for all that the batch could have written.
     */
    private boolean hasRoom(long batchNanos) {
        long temporaryBytesMax = SPARE_BYTES + batchNanos * BYTES_PER_NANO_MAX;
        try {
            return file.freeBytes() > SPARE_BYTES
                    && temporaryFolder().getUsableSpace() > temporaryBytesMax
                    && file.tryToWrite().isEmpty();
        } catch (IOException | SQLException e) {
            return false;
        }
    }

    private File temporaryFolder() throws SQLException {
        try (Connection connection = file.connect()) {
            return TemporaryFolder.of(connection).orElse(new File("."));
        }
    }

    /** Whether a query has failed since the file is damaged or unreadable. Any thread may call this. */
    boolean isDamage(Throwable thrown) {
        return thrown instanceof SQLException sql
                && switch (codeOf(sql)) {
                    case SQLITE_IOERR_READ, SQLITE_IOERR_SHORT_READ, SQLITE_IOERR_CORRUPTFS -> true;
                    case SQLITE_CORRUPT, SQLITE_NOTADB -> hasDamagedPages();
                    default -> false;
                };
    }

    static boolean isFailedSync(SQLException thrown) {
        return codeOf(thrown) == SQLiteErrorCode.SQLITE_IOERR_FSYNC
                || codeOf(thrown) == SQLiteErrorCode.SQLITE_IOERR_DIR_FSYNC;
    }

    /** Reads the whole committed database, on a connection that has cached none of it. */
    private boolean hasDamagedPages() {
        try (Connection connection = file.connect()) {
            return DatabaseCopy.firstComplaint(connection).startsWith(DatabaseCopy.OF_PAGES);
        } catch (SQLException e) {
            return !GuardedConnection.isRejection(e);
        }
    }
}
