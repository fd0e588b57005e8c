package io.quorate.runtime.support;

import io.quorate.api.Concern;
import io.quorate.api.NodeId;
import io.quorate.api.internal.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Reports data that all users of the machine could read when its node started, until they no longer can. Internal, and
 * thread-safe.
 *
 * @hidden
 */
public final class FolderConcern {
    public static final String KIND = "open-folder";

    private static final long RECHECK_NANOS = 1_000_000_000;

    private final Path path;
    private volatile List<Concern> concerns = List.of();
    private volatile long checkedNanos = System.nanoTime() - RECHECK_NANOS;

    /** Checks the folder of a node. */
    public FolderConcern(NodeId node, Path folder) {
        this("the data folder of node " + node, folder);
    }

    /** Checks the file or the folder of an application's database. */
    public static FolderConcern ofDatabase(NodeId node, Path database) {
        return new FolderConcern("the database of node " + node, database);
    }

    private FolderConcern(String name, Path given) {
        this.path = given.toAbsolutePath();
        if (PrivateFiles.isOpen(path)) {
            // A database that is a file has side files, whose names begin with its own.
            String files = path + (Files.isDirectory(path) ? "" : "*");
            concerns = List.of(new Concern(
                    KIND, name + " is open to all users of its machine", "run 'chmod o= " + files + "' there", ""));
        }
    }

    /** This waits for no disk: the system caches the attributes of files that are in use. */
    public List<Concern> concerns() {
        if (!concerns.isEmpty() && System.nanoTime() - checkedNanos >= RECHECK_NANOS) {
            checkedNanos = System.nanoTime();
            try {
                if (!PrivateFiles.admitsAll(path)) {
                    concerns = List.of();
                }
            } catch (IOException e) {
                // Nothing shows that it was closed.
            }
        }
        return concerns;
    }
}
