package io.quorate.kv.rocksdb;

import io.quorate.api.internal.Shortage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Turns RocksDB's errors into exceptions whose types distinguish damage, shortages and the rest. */
final class RocksErrors {

    /**
     * Matches the messages of I/O errors that indicate damage: a file is missing or of the wrong kind, the file system
     * is inconsistent, or a read has failed. Only the message distinguishes a read from a write or sync.
     */
    private static final Pattern DAMAGE =
            Pattern.compile("No such file|Is a directory|[Nn]ot a directory|Structure needs cleaning"
                    + "|While pread |While reading file sequentially"
                    + "|(for random read|for sequentially reading|while stat ).*Input/output error");

    private RocksErrors() {}

    /** @param what what has failed, as a phrase that follows the name of the database */
    static IOException of(Path directory, String what, RocksDBException e) {
        String problem = what + ": " + e.getMessage();
        String message = "the database " + directory + " " + problem;
        Status status = e.getStatus();
        if (Shortage.of(e).isPresent() || (status != null && status.getSubCode() == Status.SubCode.NoSpace)) {
            return new StoreFullException(message, e);
        }
        return has(e, Status.Code.Corruption)
                        || DAMAGE.matcher(String.valueOf(e.getMessage())).find()
                ? new DamagedDatabaseException(directory, problem, e)
                : new IOException(message, e);
    }

    /**
     * As {@link #of}, for reading stored files with options that are known to be valid. RocksDB reports some damage,
     * such as a lost {@code CURRENT} file or a garbled version number, as a wrong argument or an unsupported feature,
     * so these errors count as damage too.
     */
    static IOException ofStoredFiles(Path directory, String what, RocksDBException e) {
        return has(e, Status.Code.InvalidArgument) || has(e, Status.Code.NotSupported) || has(e, Status.Code.NotFound)
                ? new DamagedDatabaseException(directory, what + ": " + e.getMessage(), e)
                : of(directory, what, e);
    }

    static boolean has(RocksDBException e, Status.Code code) {
        Status status = e.getStatus();
        return status != null && status.getCode() == code;
    }
}
