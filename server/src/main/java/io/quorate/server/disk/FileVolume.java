package io.quorate.server.disk;

import io.quorate.server.config.NodeConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The file systems of a node's log and store, which may be on different disks: the one with the least free space
 * counts. The reserve file is in the node's folder.
 */
final class FileVolume implements Volume {

    private static final String NAME = "reserve";
    private static final String DEVICE = "unix:dev";
    private static final int CHUNK_BYTES = 1 << 20;
    private static final int SECTOR_BYTES = 512;

    private final Path folder;
    private final List<Path> dataFolders;
    private final Path file;

    /**
     * For each folder, whether it is on the same disk as {@link #file}, which reserves space. Cached, since a folder in
     * use does not move.
     */
    private final Map<Path, Boolean> besideFile = new HashMap<>();

    /** Creates the volume of a node's folder. While the folder does not exist, the size is 0. */
    FileVolume(Path folder) {
        this.folder = folder;
        this.dataFolders =
                List.of(folder.resolve(NodeConfig.CONSENSUS_FOLDER), folder.resolve(NodeConfig.STORE_FOLDER));
        this.file = folder.resolve(NAME);
    }

    /** The data folders whose file systems report a size above 0. */
    private List<Path> withKnownSize() {
        return dataFolders.stream()
                .filter(path -> path.toFile().getTotalSpace() > 0)
                .toList();
    }

    @Override
    public long sizeBytes() {
        long least = 0;
        for (Path path : dataFolders) {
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
        for (Path path : withKnownSize()) {
            long reserved = isBesideFile(path) ? reservedBytes() : 0;
            least = Math.min(least, Math.min(usable(path), Long.MAX_VALUE - reserved) + reserved);
        }
        return least;
    }

    @Override
    public long usableBytes() throws IOException {
        for (Path path : withKnownSize()) {
            if (isBesideFile(path)) {
                return usable(path);
            }
        }
        return 0;
    }

    /** The usable bytes at a path. Retries once after 0, which Java also returns if the system call fails. */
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
    public long reservedBytes() {
        return file.toFile().length();
    }

    /**
     * Appends random bytes, which a compressing file system cannot store in less space. Each chunk is synced, because
     * writing back the whole file at once would delay the log's syncs.
     */
    @Override
    public void reserve(long moreBytes) throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        ByteBuffer numbers = ByteBuffer.wrap(chunk);
        SplittableRandom random = new SplittableRandom(reservedBytes());
        random.nextBytes(chunk);
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (long left = moreBytes; left > 0; left -= chunk.length) {
                // One new number makes each sector unique, for a fraction of the work.
                for (int at = 0; at < chunk.length; at += SECTOR_BYTES) {
                    numbers.putLong(at, random.nextLong());
                }
                out.write(ByteBuffer.wrap(chunk, 0, (int) Math.min(left, chunk.length)));
                out.force(false);
            }
        }
    }

    @Override
    public void release() throws IOException {
        Files.deleteIfExists(file);
    }
}
