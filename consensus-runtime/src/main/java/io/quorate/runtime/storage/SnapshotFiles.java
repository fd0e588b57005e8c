package io.quorate.runtime.storage;

import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.support.StateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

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
    // Internal, like the types that it names.
    @SuppressWarnings("exports")
    public static StateFiles of(SnapshotStore store, SnapshotInfo info) throws IOException {
        Optional<StateFiles> checkpoint =
                store instanceof FileSnapshotStore files
                        ? files.checkpoint(info)
                        : Optional.empty();
        if (checkpoint.isPresent()) {
            return checkpoint.get();
        }
        InputStream in = store.open(info);
        String version = info.position() + " " + info.size() + " " + info.crc32c();
        return new StateFiles(
                info.position(),
                "",
                List.of(new StateFiles.File(StateFiles.STREAM, version, in::transferTo)),
                in);
    }

    /** The files of an acquired checkpoint, which the result releases. */
    static StateFiles ofCheckpoint(FileSnapshotStore store, PublishedSnapshot snapshot)
            throws IOException {
        CheckpointIndex index = snapshot.index().orElseThrow();
        Map<String, Path> paths = store.checkpointFiles().paths(index);
        List<StateFiles.File> files = new ArrayList<>();
        for (CheckpointIndex.Copy copy : index.copies()) {
            Path path = Objects.requireNonNull(paths.get(copy.original()));
            StateFiles.Content content =
                    out -> {
                        CRC32C crc = new CRC32C();
                        long size = Files.copy(path, new CheckedOutputStream(out, crc));
                        if (size != copy.size() || (int) crc.getValue() != copy.crc32c()) {
                            throw new IOException(
                                    store.foundDamaged(snapshot, path.toFile().getName()));
                        }
                    };
            String version = copy.modifiedNanos() + " " + copy.size() + " " + copy.crc32c();
            files.add(new StateFiles.File(copy.original(), version, content));
        }
        return new StateFiles(snapshot.info().position(), index.format(), files, snapshot::release);
    }
}
