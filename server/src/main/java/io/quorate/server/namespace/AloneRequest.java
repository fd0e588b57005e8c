package io.quorate.server.namespace;

import io.quorate.api.support.DurableFiles;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An operator's word that a node's files are its newest, so that its namespaces may serve without
 * an answer from a peer. It is a file in the node's folder, and counts for one run.
 */
public record AloneRequest(NodeConfig config) {
    private Path file() {
        return config.dataDirectory().resolve("serve-alone");
    }

    /** Does nothing for a node without files. */
    public void make() throws IOException {
        if (new NodeFolder(config.dataDirectory()).hasLog()) {
            DurableFiles.write(file(), "");
        }
    }

    /** Whether there is a request, which is used up. */
    boolean take() throws IOException {
        boolean exists = Files.exists(file());
        if (exists) {
            DurableFiles.delete(file());
        }
        return exists;
    }
}
