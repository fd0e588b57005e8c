package io.quorate.server.repair;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.internal.DurableFiles;
import io.quorate.server.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The folder of a damaged store. It is kept until the node has started with a new store. */
public final class DamagedStore {

    private final Path store;
    private final Path aside;

    public DamagedStore(Path dataDirectory) {
        this.store = dataDirectory.resolve(NodeConfig.STORE_FOLDER);
        this.aside = dataDirectory.resolve(NodeConfig.STORE_FOLDER + "-damaged");
    }

    /** Moves the store's folder aside atomically, to make way for a new store. */
    public void setAside() {
        try {
            if (Files.isSymbolicLink(store)) {
                throw new IOException("it is a link, and a new store would be on another disk");
            }
            delete();
            if (Files.exists(store)) {
                DurableFiles.move(store, aside);
            }
        } catch (IOException e) {
            throw new ConsensusException(
                    new ConsensusError.Corrupt(
                            store.toString(),
                            0,
                            "the store cannot be set aside ("
                                    + e.getMessage()
                                    + "): empty it, and start the node again"),
                    e);
        }
    }

    /** Deletes the store that was set aside, and returns whether there was one. */
    public boolean delete() throws IOException {
        if (!Files.exists(aside)) {
            return false;
        }
        MoreFiles.deleteRecursively(aside, RecursiveDeleteOption.ALLOW_INSECURE);
        return true;
    }
}
