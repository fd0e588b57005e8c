package io.quorate.runtime.storage.snapshot;

import io.quorate.api.ConsensusError;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.storage.snapshot.SnapshotFormat.FileName;
import io.quorate.runtime.storage.wal.Redundancy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Opens and closes the {@link FileSnapshotStore}s of all groups on a disk. */
public final class SnapshotStores {

    private SnapshotStores() {}

    /**
     * Opens the store of each group that has snapshot files, without modifying any file.
     *
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Corrupt} if a current snapshot is damaged,
     *     unless repair is enabled and the snapshot's header is intact
     */
    public static TreeMap<Integer, FileSnapshotStore> openAll(Disk disk, Redundancy redundancy) throws IOException {
        TreeMap<Integer, TreeMap<Long, String>> names = new TreeMap<>();
        Map<Integer, List<String>> copies = new HashMap<>();
        for (String name : disk.list()) {
            CheckpointFiles.groupOf(name).ifPresent(group -> {
                names.putIfAbsent(group, new TreeMap<>());
                copies.computeIfAbsent(group, key -> new ArrayList<>()).add(name);
            });
            FileName.parse(name)
                    .ifPresent(parsed -> names.computeIfAbsent(parsed.group(), g -> new TreeMap<>())
                            .put(parsed.number(), name));
        }
        TreeMap<Integer, FileSnapshotStore> stores = new TreeMap<>();
        try {
            for (Map.Entry<Integer, TreeMap<Long, String>> entry : names.entrySet()) {
                FileSnapshotStore store = FileSnapshotStore.empty(disk, entry.getKey(), redundancy);
                store.openNewest(entry.getValue(), copies.getOrDefault(entry.getKey(), List.of()));
                stores.put(entry.getKey(), store);
            }
        } catch (IOException | RuntimeException e) {
            closeAll(stores.values());
            throw e;
        }
        return stores;
    }

    public static void closeAll(Collection<FileSnapshotStore> stores) throws IOException {
        for (FileSnapshotStore store : stores) {
            store.close();
        }
    }
}
