package io.quorate.kv.rocksdb;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Files of a database are missing or damaged. */
final class DamagedDatabaseException extends IOException {

    private static final long serialVersionUID = 1;

    private final transient Path directory;
    private final String problem;

    DamagedDatabaseException(Path directory, String problem, @Nullable Exception cause) {
        super("the database " + directory + " " + problem, cause);
        this.directory = directory;
        this.problem = problem;
    }

    /**
     * Converts a failure to the unchecked exception that callers of the store get: a {@link ConsensusException} for
     * damage, and an {@link UncheckedIOException} otherwise.
     */
    static RuntimeException unchecked(IOException failure) {
        return failure instanceof DamagedDatabaseException damage
                ? new ConsensusException(
                        new ConsensusError.Corrupt(damage.directory.toString(), 0, damage.problem), damage)
                : new UncheckedIOException(failure);
    }
}
