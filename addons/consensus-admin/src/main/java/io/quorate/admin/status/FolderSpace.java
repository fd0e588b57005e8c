package io.quorate.admin.status;

import io.quorate.kv.v1.StatusReply;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last measured size of a folder and of its disk. A status must not wait for a disk. */
final class FolderSpace {
    private static final Logger LOG = LoggerFactory.getLogger(FolderSpace.class);

    private final Path folder;
    private final boolean sumsFiles;
    private volatile StatusReply measured = StatusReply.getDefaultInstance();

    /** @param sumsFiles false if the files belong to many groups, so that their size says nothing about one */
    FolderSpace(Path folder, boolean sumsFiles) {
        this.folder = folder;
        this.sumsFiles = sumsFiles;
    }

    /** Measures again. Blocks. */
    void measure() {
        StatusReply.Builder sizes = StatusReply.newBuilder();
        try {
            FileStore disk = Files.getFileStore(folder);
            sizes.setDiskSize(disk.getTotalSpace()).setDiskFree(disk.getUsableSpace());
            if (sumsFiles) {
                sizes.setDataBytes(new DataFiles(List.of(folder)).bytes());
            }
        } catch (IOException e) {
            LOG.debug("cannot measure {}", folder, e);
        }
        measured = sizes.build();
    }

    void addTo(StatusReply.Builder status) {
        status.mergeFrom(measured);
    }
}
