package io.quorate.api;

import java.nio.file.Path;
import java.util.List;

/**
 * A state in the form of files, most of which are immutable. A storage copies only the files that its previous
 * checkpoint lacks, so the cost of such a snapshot is proportional to what has changed.
 *
 * @param format reads the stored copies of the files
 * @param files the files, which must all have different names
 */
public record Checkpoint(CheckpointFormat format, List<Part> files) {

    /**
     * One file of a checkpoint.
     *
     * @param size the length of the prefix of the file that belongs to the checkpoint
     * @param isImmutable whether an earlier copy may be reused if the file's name, size and modification time are
     *     unchanged
     */
    public record Part(Path path, long size, boolean isImmutable) {}

    public Checkpoint {
        files = List.copyOf(files);
        if (files.stream().map(file -> file.path().getFileName()).distinct().count() < files.size()) {
            throw new IllegalArgumentException("two files of a checkpoint have the same name");
        }
    }
}
