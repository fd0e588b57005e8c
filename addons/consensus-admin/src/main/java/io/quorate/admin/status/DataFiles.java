package io.quorate.admin.status;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;

/** The files with a node's data, such as its log and its snapshots. */
public final class DataFiles {

    private final List<Path> folders;

    public DataFiles(List<Path> folders) {
        this.folders = List.copyOf(folders);
    }

    /** The size of the files. Some may appear or disappear during the call. */
    public long bytes() throws IOException {
        Sum sum = new Sum();
        for (Path folder : folders) {
            if (Files.isDirectory(folder)) {
                // The folder may be a symbolic link to another disk.
                Files.walkFileTree(folder.toRealPath(), sum);
            }
        }
        return sum.bytes;
    }

    private static final class Sum extends SimpleFileVisitor<Path> {
        private long bytes;

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            bytes += attributes.size();
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException gone) {
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult postVisitDirectory(Path folder, IOException incomplete) {
            return FileVisitResult.CONTINUE;
        }
    }
}
