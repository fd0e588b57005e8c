package io.quorate.runtime.backup;

import io.quorate.api.internal.DurableFiles;
import io.quorate.support.DirectoryLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Internal: moves the files of a stopped node into a new subfolder, since the folder itself may be a mount point. */
public final class SetAside {

    private static final String PREFIX = "set-aside-";

    /** A folder that some file systems create at their root. It does not belong to the node. */
    private static final String LOST_AND_FOUND = "lost+found";

    private SetAside() {}

    /** The entries of a node's folder that hold its present data, in the order of their names. */
    public static List<Path> dataIn(Path folder) throws IOException {
        List<Path> data = new ArrayList<>();
        for (Path entry : entriesOf(folder)) {
            boolean isEmpty = Files.isDirectory(entry) && !isSetAside(entry) && hasNothing(entry);
            if (!entry.endsWith(LOST_AND_FOUND) && !isSetAside(entry) && !isEmpty) {
                data.add(entry);
            }
        }
        return data;
    }

    /** Whether an entry of a node's folder holds files that {@link #move} has moved. */
    public static boolean isSetAside(Path entry) {
        return String.valueOf(entry.getFileName()).startsWith(PREFIX);
    }

    private static boolean hasNothing(Path folder) {
        try {
            return entriesOf(folder).stream().allMatch(entry -> entry.endsWith(LOST_AND_FOUND));
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** All entries of a folder, in the order of their names; none if it does not exist. */
    static List<Path> entriesOf(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        }
    }

    /**
     * Moves entries of a folder, in their order.
     *
     * @return the subfolder; empty if there was nothing to move
     * @throws IOException also if an entry is in use, or on another disk; nothing is moved then
     */
    public static Optional<Path> move(Path folder, List<Path> entries) throws IOException {
        if (entries.isEmpty()) {
            return Optional.empty();
        }
        for (Path entry : entries) {
            if (Files.isDirectory(entry)) {
                requireMovable(folder, entry);
            }
        }
        int number = 1;
        while (Files.exists(folder.resolve(PREFIX + number))) {
            number++;
        }
        Path aside = folder.resolve(PREFIX + number);
        DurableFiles.createDirectories(aside);
        for (Path entry : entries) {
            DurableFiles.move(entry, aside.resolve(entry.getFileName()));
        }
        return Optional.of(aside);
    }

    private static void requireMovable(Path folder, Path entry) throws IOException {
        if (DirectoryLock.isTaken(entry.toRealPath())) {
            throw new IOException(entry + " is in use: stop the node first");
        }
        if (Files.isSymbolicLink(entry) || !Files.getFileStore(entry).equals(Files.getFileStore(folder))) {
            throw new IOException(entry + " is a link or a mount point: move its files away, and try again");
        }
    }
}
