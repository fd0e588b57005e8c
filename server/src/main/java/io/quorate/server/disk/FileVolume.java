package io.quorate.server.disk;

import io.quorate.server.config.NodeConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The file systems of a node's log and store, which may be on different disks: the one with the
 * least room counts. The kept file is in the node's folder.
 */
final class FileVolume implements Volume {

    private static final String NAME = "reserve";
    private static final String DEVICE = "unix:dev";
    private static final int PIECE_BYTES = 1 << 20;

    private final Path folder;
    private final List<Path> written;
    private final Path file;

    /** By folder, whether it is on the file's disk. A folder in use does not change its disk. */
    private final Map<Path, Boolean> besideFile = new HashMap<>();

    /** A node's folder, which may be absent: then it has no size. */
    FileVolume(Path folder) {
        this.folder = folder;
        this.written =
                List.of(
                        folder.resolve(NodeConfig.CONSENSUS_FOLDER),
                        folder.resolve(NodeConfig.STORE_FOLDER));
        this.file = folder.resolve(NAME);
    }

    /** The folders whose file systems report their size; others report 0. */
    private List<Path> known() {
        List<Path> known = new ArrayList<>(written);
        known.removeIf(path -> path.toFile().getTotalSpace() == 0);
        return known;
    }

    @Override
    public long sizeBytes() {
        long least = 0;
        for (Path path : written) {
            long size = path.toFile().getTotalSpace();
            if (size > 0 && (least == 0 || size < least)) {
                least = size;
            }
        }
        return least;
    }

    @Override
    public long freeBytes() throws IOException {
        long least = Long.MAX_VALUE;
        for (Path path : known()) {
            long kept = isBesideFile(path) ? keptBytes() : 0;
            least = Math.min(least, Math.min(usable(path), Long.MAX_VALUE - kept) + kept);
        }
        return least;
    }

    @Override
    public long usableBytes() throws IOException {
        for (Path path : known()) {
            if (isBesideFile(path)) {
                return usable(path);
            }
        }
        return 0;
    }

    /** Asks a second time after a 0: a file system that fails to answer also reports 0. */
    static long usable(Path path) {
        long bytes = path.toFile().getUsableSpace();
        return bytes == 0 ? path.toFile().getUsableSpace() : bytes;
    }

    private boolean isBesideFile(Path path) throws IOException {
        Boolean isBeside = besideFile.get(path);
        if (isBeside == null) {
            isBeside = Files.getAttribute(path, DEVICE).equals(Files.getAttribute(folder, DEVICE));
            besideFile.put(path, isBeside);
        }
        return isBeside;
    }

    @Override
    public long keptBytes() {
        return file.toFile().length();
    }

    /** Random bytes, since a file system may store others in less room. */
    @Override
    public void keep(long moreBytes) throws IOException {
        byte[] piece = new byte[PIECE_BYTES];
        SplittableRandom random = new SplittableRandom(keptBytes());
        try (FileChannel out =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (long left = moreBytes; left > 0; left -= piece.length) {
                random.nextBytes(piece);
                out.write(ByteBuffer.wrap(piece, 0, (int) Math.min(left, piece.length)));
            }
        }
    }

    @Override
    public void release() throws IOException {
        Files.deleteIfExists(file);
    }
}
