package io.quorate.kv.rocksdb;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import java.io.IOException;
import java.nio.file.Path;

/** A database is intact, but another program or a newer version has written it. */
final class ForeignDatabaseException extends IOException {

    private static final long serialVersionUID = 1;

    private final String found;

    /** @param problem a phrase that follows the name of the database */
    ForeignDatabaseException(Path directory, String problem) {
        super("the database " + directory + " " + problem);
        this.found = directory + ", which " + problem;
    }

    /**
     * Converts this to the unchecked exception that callers of the store get. Opening the store again does not help,
     * nor does a repair.
     */
    ConsensusException asMismatch() {
        return new ConsensusException(
                new ConsensusError.Mismatch("format", "a store of this or an older version", found), this);
    }
}
