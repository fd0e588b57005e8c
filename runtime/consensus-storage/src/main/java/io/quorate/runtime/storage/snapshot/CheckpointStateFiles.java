package io.quorate.runtime.storage.snapshot;

import io.quorate.runtime.support.StateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/** Presents a checkpoint as {@link StateFiles}, which check their contents as they are read. */
final class CheckpointStateFiles {

    private CheckpointStateFiles() {}

    /** The files of an acquired checkpoint, which the result releases. */
    static StateFiles of(FileSnapshotStore store, PublishedSnapshot snapshot) throws IOException {
        CheckpointIndex index = snapshot.index().orElseThrow();
        Map<String, Path> paths = store.checkpointFiles().paths(index);
        List<StateFiles.File> files = new ArrayList<>();
        for (CheckpointIndex.Copy copy : index.copies()) {
            Path path = Objects.requireNonNull(paths.get(copy.original()));
            StateFiles.Content content = out -> {
                CRC32C crc = new CRC32C();
                if (Files.notExists(path)
                        || Files.copy(path, new CheckedOutputStream(out, crc)) != copy.size()
                        || (int) crc.getValue() != copy.crc32c()) {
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
