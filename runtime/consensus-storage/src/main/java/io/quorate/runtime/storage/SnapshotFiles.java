package io.quorate.runtime.storage;

import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.storage.snapshot.FileSnapshotStore;
import io.quorate.runtime.support.StateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/**
 * Internal: opens stored snapshots as their files.
 *
 * @hidden
 */
public final class SnapshotFiles {
    private SnapshotFiles() {}

    /**
     * Opens the current snapshot of a store.
     *
     * @throws IOException also if it has been replaced
     */
    public static StateFiles of(SnapshotStore store, SnapshotInfo info) throws IOException {
        Optional<StateFiles> checkpoint =
                store instanceof FileSnapshotStore files ? files.checkpoint(info) : Optional.empty();
        if (checkpoint.isPresent()) {
            return checkpoint.get();
        }
        InputStream in = store.open(info);
        String version = info.position() + " " + info.size() + " " + info.crc32c();
        return new StateFiles(
                info.position(), "", List.of(new StateFiles.File(StateFiles.STREAM, version, in::transferTo)), in);
    }
}
