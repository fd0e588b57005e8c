package io.quorate.backup.archive;

import io.quorate.api.ClusterId;
import io.quorate.backup.store.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Where a group's objects are in a store. Groups that share a store differ in one of the two.
 *
 * @param history see {@link io.quorate.runtime.backup.BackupSubject#history}
 */
public record ArchiveId(String cluster, String history) {

    /** All archives in a store, in order. */
    public static List<ArchiveId> allIn(ObjectStore store) throws IOException {
        List<ArchiveId> all = new ArrayList<>();
        for (String cluster : store.folders("")) {
            for (String history : store.folders(cluster + "/")) {
                List<String> folders = store.folders(cluster + "/" + history + "/");
                if (folders.stream()
                        .anyMatch(folder ->
                                List.of(SnapshotName.FOLDER, LogName.FOLDER).contains(folder + "/"))) {
                    all.add(new ArchiveId(cluster, history));
                }
            }
        }
        return all;
    }

    /** The archive of a cluster, whose name may begin with a dot, as no folder of a store does. */
    public static ArchiveId of(ClusterId cluster, String history) {
        return new ArchiveId(cluster.name().replaceFirst("^\\.", "_."), history);
    }

    /** The name in the store of an object with this name in the archive. */
    public String nameOf(String path) {
        return this + "/" + path;
    }

    @Override
    public String toString() {
        return cluster + "/" + history;
    }
}
