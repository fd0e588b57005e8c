package io.quorate.cli;

import io.quorate.server.config.NodeFolder;
import java.nio.file.Files;
import java.nio.file.Path;

/** Chooses between a node's folder by its config, where all commands look, and one that only its service knows. */
record FallbackFolder(Path configured, Path fallback) {

    boolean isNeeded() {
        if (configured.equals(fallback)) {
            return false;
        }
        return !new NodeFolder(fallback).isEmpty() || (new NodeFolder(configured).isEmpty() && !canCreate(configured));
    }

    private static boolean canCreate(Path folder) {
        Path parent = folder.getParent();
        return (Files.exists(folder) || parent == null) ? Files.isWritable(folder) : canCreate(parent);
    }
}
