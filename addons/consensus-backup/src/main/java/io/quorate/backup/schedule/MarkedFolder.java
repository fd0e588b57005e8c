package io.quorate.backup.schedule;

import io.quorate.api.internal.DurableFiles;
import io.quorate.backup.archive.ArchiveId;
import io.quorate.backup.store.FolderStore;
import io.quorate.backup.store.ObjectStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A folder of backups that a node refuses while it is not the one that the node has used before, such as the mount
 * point of an unmounted disk. The store then counts as failed, so commands wait in the spool.
 *
 * <p>At its first use of a location, the node puts an empty file, its mark, into its cluster's folder there, and
 * records that on its own disk. Each node has a mark of its own, so that a new node which writes into a mount point
 * leads no other there. A node that has spooled commands without such a record marks only a folder with one of their
 * archives. Thread-safe.
 */
final class MarkedFolder implements ObjectStore {
    private static final String RECORD = "folder-mark";

    private final Path root;
    private final ObjectStore store;

    /** Has the location, and the name of the mark in it, each on a line. */
    private final Path record;

    /** Stays the same, so that attempts which fail leave no further files. */
    private final String newMark = ".node-" + UUID.randomUUID();

    /** The archives of the commands that earlier runs have spooled, if they left no record. */
    private final List<ArchiveId> earlier;

    private @Nullable Path mark;

    private interface Operation<T> {
        T run() throws IOException;
    }

    /** @param ownFolder has the node's spools */
    MarkedFolder(Path root, Path ownFolder) {
        this.root = root.toAbsolutePath().normalize();
        this.store = new FolderStore(root);
        this.record = ownFolder.resolve(RECORD);
        this.earlier = Files.exists(record) ? List.of() : CommandSpool.archivesIn(ownFolder);
    }

    /** Records that a node's backups go to no folder, so that a later one need not have them. */
    static void recordNone(Path ownFolder) throws IOException {
        if (!Files.exists(ownFolder.resolve(RECORD))) {
            DurableFiles.createDirectories(ownFolder);
            DurableFiles.write(ownFolder.resolve(RECORD), "");
        }
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        checked(name, () -> {
            store.put(name, content);
            return name;
        });
    }

    @Override
    public byte[] get(String name, int bytesMax) throws IOException {
        return checked(name, () -> store.get(name, bytesMax));
    }

    @Override
    public void list(String folder, String after, Predicate<Entry> visitor) throws IOException {
        checked(folder, () -> {
            store.list(folder, after, visitor);
            return folder;
        });
    }

    @Override
    public List<String> folders(String folder) throws IOException {
        return checked(folder, () -> store.folders(folder));
    }

    @Override
    public void delete(List<String> names) throws IOException {
        if (!names.isEmpty()) {
            checked(names.get(0), () -> {
                store.delete(names);
                return names;
            });
        }
    }

    /** Also checks afterwards, since the disk may go away in between. */
    private <T> T checked(String name, Operation<T> operation) throws IOException {
        Path expected = markFor(name);
        require(expected);
        T result = operation.run();
        require(expected);
        return result;
    }

    private void require(Path expected) throws IOException {
        if (!Files.exists(expected)) {
            throw refusal("the empty file " + expected);
        }
    }

    private void requireEarlier() throws IOException {
        List<Path> archives =
                earlier.stream().map(id -> root.resolve(id.toString())).toList();
        if (!archives.isEmpty() && archives.stream().noneMatch(Files::exists)) {
            throw refusal("the folder " + archives.get(0));
        }
    }

    private IOException refusal(String lacking) {
        return new IOException(
                "%s is not the folder that has the earlier backups, or cannot be read; mount its disk again. If those backups are gone for good, begin new ones there by creating %s"
                        .formatted(root, lacking));
    }

    /** @param name begins with the cluster's folder */
    private synchronized Path markFor(String name) throws IOException {
        if (mark == null) {
            String location = root + "\n";
            String recorded =
                    Files.exists(record) ? new String(Files.readAllBytes(record), StandardCharsets.UTF_8) : "";
            if (!recorded.startsWith(location)) {
                requireEarlier();
                // If the mark cannot be written, the next run must not expect uploads of this one.
                recordNone(record.resolveSibling(""));
                String cluster = name.substring(0, name.indexOf('/') + 1);
                String created = cluster + newMark;
                store.put(created, new byte[0]);
                recorded = location + created + "\n";
                DurableFiles.write(record, recorded);
            }
            mark = root.resolve(recorded.substring(location.length()).strip());
        }
        return mark;
    }

    @Override
    public void close() {
        store.close();
    }
}
