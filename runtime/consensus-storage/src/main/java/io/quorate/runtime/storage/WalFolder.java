package io.quorate.runtime.storage;

import io.quorate.api.Settings;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.runtime.storage.file.AtomicFile;
import io.quorate.runtime.storage.wal.Identity;
import io.quorate.runtime.storage.wal.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Internal: what a tool without a config can tell about a folder of the storage {@code wal}.
 *
 * @hidden
 */
public final class WalFolder {

    static final String FEEDS = "feed";

    private WalFolder() {}

    /** Whether the folder has any file of a storage. */
    public static boolean hasStorage(Path folder) throws IOException {
        return names(folder).stream()
                .anyMatch(name -> WalFiles.isOurs(name) && !name.endsWith(AtomicFile.TEMPORARY_SUFFIX));
    }

    /** The folder of a group's feed. A storage ignores folders, so releases without such feeds do too. */
    public static Path feedOf(Path folder, int group) {
        return folder.resolve(FEEDS).resolve(Integer.toString(group));
    }

    private static List<String> names(Path folder) throws IOException {
        return Files.isDirectory(folder) ? new ReadOnlyDisk(folder).list() : List.of();
    }

    /**
     * The context that opens the storage in a folder.
     *
     * @throws io.quorate.api.ConsensusException if its manifest is damaged
     */
    public static StorageContext contextOf(Path folder) throws IOException {
        Identity owner = Manifest.readAny(new ReadOnlyDisk(folder)).identity();
        return new StorageContext(
                owner.cluster(), owner.node(), owner.engine(), folder, Settings.defaults(new WalStorageProvider()));
    }

    /** As {@link SharedStorage#batches}, for a storage that {@link WalStorageProvider} has opened. */
    public static long batchesOf(Storage storage) {
        return ((WalStorage) storage).lane().batches();
    }

    /** Whether the folder has the storage of a node with many groups. */
    public static boolean isShared(Path folder) throws IOException {
        return names(folder).contains(Manifest.NAME)
                && contextOf(folder).engine().equals(SharedStorage.OWNER);
    }
}
