package io.quorate.server.repair;

import io.quorate.api.ConsensusError;
import io.quorate.api.internal.DurableFiles;
import io.quorate.server.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The checks of a node's store that must precede its opening. */
public final class StoreFolder {

    /**
     * A file that records that a standalone node has had a store. Such a node has no log that would reveal the loss of
     * its store.
     */
    private static final String MARKER = "has-store";

    private static final Logger LOG = LoggerFactory.getLogger(StoreFolder.class);

    private final Path store;
    private final Path marker;

    public StoreFolder(Path dataDirectory) {
        this.store = dataDirectory.resolve(NodeConfig.STORE_FOLDER);
        this.marker = dataDirectory.resolve(MARKER);
    }

    /** A file or folder of the store for which this process lacks a permission that it needs. */
    public Optional<Path> firstDenied() {
        return FilePermissions.firstDeniedInStore(store);
    }

    /**
     * Throws {@link ConsensusError.Corrupt} if a permission is missing. No repair follows: the files may be intact, and
     * in use by another user's process.
     */
    void requireAccess() {
        Optional<Path> denied = firstDenied();
        if (denied.isPresent()) {
            throw new ConsensusError.Corrupt(denied.get().toString(), 0, "permission is denied").asException();
        }
    }

    /**
     * Throws {@link ConsensusError.Corrupt} if the store is gone, although {@link #mark} has recorded that it existed.
     */
    void requireNotLost() {
        if (Files.exists(marker) && !hasDatabase()) {
            throw new ConsensusError.Corrupt(
                            store.toString(),
                            0,
                            "the store is missing (to start with an empty one, delete " + marker + ")")
                    .asException();
        }
    }

    /** Whether the store has a database, which is always in a subfolder. A lock file or a stray file does not count. */
    private boolean hasDatabase() {
        return FilePermissions.entries(store).stream().anyMatch(Files::isDirectory);
    }

    /** Records that the store exists, if it has files. */
    void mark() {
        try {
            if (!Files.exists(marker) && hasDatabase()) {
                DurableFiles.write(marker, "");
            }
        } catch (IOException e) {
            LOG.warn("{} cannot be written: {}", marker, e.toString());
        }
    }
}
