package io.quorate.api;

import java.nio.file.Path;
import java.util.List;

/**
 * A state as files, most of which never change. A storage copies only the files that its previous
 * checkpoint lacks, so such a snapshot costs what has changed.
 *
 * @param format reads the copies
 * @param files no two with the same file name
 */
public record Checkpoint(CheckpointFormat format, List<Part> files) {

    /**
     * One file of a checkpoint.
     *
     * @param size the number of bytes, from its beginning, that belong to the checkpoint
     * @param isImmutable whether an earlier copy serves if the file's name, size and time of
     *     modification are the same
     */
    public record Part(Path path, long size, boolean isImmutable) {}

    public Checkpoint {
        files = List.copyOf(files);
        if (files.stream().map(file -> file.path().getFileName()).distinct().count()
                < files.size()) {
            throw new IllegalArgumentException("two files of a checkpoint have the same name");
        }
    }
}
