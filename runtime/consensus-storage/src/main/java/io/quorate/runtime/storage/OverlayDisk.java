package io.quorate.runtime.storage;

import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A copy-on-write view of a directory, for opening a storage without modifying it, as in a dry run of a node's start.
 * Writes are kept in memory and never reach the underlying files.
 */
public final class OverlayDisk implements Disk {

    private static final int PAGE = 4096;
    private static final byte[] ZEROS = new byte[PAGE];

    private final ReadOnlyDisk below;
    private final TreeMap<String, Content> files = new TreeMap<>();
    private final List<DiskFile> opened = new ArrayList<>();

    public OverlayDisk(ReadOnlyDisk below) throws IOException {
        this.below = below;
        for (String name : below.list()) {
            DiskFile file = below.open(name, false);
            opened.add(file);
            files.put(name, new Content(file, file.size()));
        }
    }

    @Override
    public synchronized DiskFile open(String name, boolean create) throws IOException {
        Content content = files.get(name);
        if (content == null) {
            if (!create) {
                throw new FileNotFoundException(description() + "/" + name);
            }
            content = new Content(null, 0);
            files.put(name, content);
        }
        return content;
    }

    @Override
    public synchronized List<String> list() {
        return List.copyOf(files.keySet());
    }

    @Override
    public synchronized void rename(String from, String to) throws IOException {
        Content content = files.remove(from);
        if (content == null) {
            throw new FileNotFoundException(description() + "/" + from);
        }
        files.put(to, content);
    }

    @Override
    public synchronized void remove(String name) {
        files.remove(name);
    }

    @Override
    public void sync() {
        // Changes exist only in memory, so there is nothing to sync.
    }

    /**
     * The path of the underlying directory, through which a stored checkpoint is read. Writes to this path would bypass
     * the overlay, but a dry run writes no checkpoint.
     */
    @Override
    public Optional<Path> location() {
        return below.location();
    }

    @Override
    public String description() {
        return below.description();
    }

    /** Closes the underlying files. */
    synchronized void close() throws IOException {
        for (DiskFile file : opened) {
            file.close();
        }
        opened.clear();
    }

    /** The content of a file: written pages, on top of those of the underlying file. */
    private static final class Content implements DiskFile {

        private final @Nullable DiskFile below;
        private final TreeMap<Long, byte[]> pages = new TreeMap<>();

        /** The length of the underlying file's prefix that is still visible; truncation reduces it. */
        private long belowEnd;

        private long size;

        Content(@Nullable DiskFile below, long size) {
            this.below = below;
            this.belowEnd = size;
            this.size = size;
        }

        @Override
        public synchronized long size() {
            return size;
        }

        @Override
        public synchronized void write(long offset, ByteBuffer source) throws IOException {
            long at = offset;
            while (source.hasRemaining()) {
                int within = (int) (at % PAGE);
                byte[] chunk = new byte[Math.min(PAGE - within, source.remaining())];
                source.get(chunk);
                put(at / PAGE, within, chunk);
                at += chunk.length;
            }
            size = Math.max(size, at);
        }

        private void put(long number, int within, byte[] chunk) throws IOException {
            boolean isZero = Arrays.equals(chunk, 0, chunk.length, ZEROS, 0, chunk.length);
            if (isZero && chunk.length == PAGE) {
                // A new log segment is filled with zeros. To save memory, all-zero pages share one
                // array.
                pages.put(number, ZEROS);
                return;
            }
            byte[] page = page(number).clone();
            System.arraycopy(chunk, 0, page, within, chunk.length);
            pages.put(number, page);
        }

        private byte[] page(long number) throws IOException {
            byte[] written = pages.get(number);
            if (written != null) {
                return written;
            }
            long begin = number * PAGE;
            if (below == null || begin >= belowEnd) {
                return ZEROS;
            }
            byte[] page = new byte[PAGE];
            below.read(begin, ByteBuffer.wrap(page, 0, (int) Math.min(PAGE, belowEnd - begin)));
            return page;
        }

        @Override
        public synchronized int read(long offset, ByteBuffer target) throws IOException {
            int read = (int) Math.max(0, Math.min(target.remaining(), size - offset));
            int end = target.limit();
            long at = offset;
            long until = offset + read;
            while (at < until) {
                target.limit(target.position() + (int) Math.min(until - at, runFrom(at)));
                int chunk = target.remaining();
                if (below == null || at >= belowEnd || pages.containsKey(at / PAGE)) {
                    target.put(page(at / PAGE), (int) (at % PAGE), chunk);
                } else {
                    below.read(at, target);
                }
                at += chunk;
            }
            target.limit(end);
            return read;
        }

        /**
         * How many bytes from {@code at} on can be read in one operation, because they all lie in one page or all in
         * the underlying file.
         */
        private long runFrom(long at) {
            long number = at / PAGE;
            long pageEnd = (number + 1) * PAGE;
            if (below == null || at >= belowEnd || pages.containsKey(number)) {
                return pageEnd - at;
            }
            Long next = pages.higherKey(number);
            return Math.min(belowEnd, next == null ? Long.MAX_VALUE : next * PAGE) - at;
        }

        @Override
        public synchronized void setSize(long newSize) throws IOException {
            if (newSize < size) {
                long last = newSize / PAGE;
                byte[] page = page(last).clone();
                Arrays.fill(page, (int) (newSize % PAGE), PAGE, (byte) 0);
                pages.tailMap(last, true).clear();
                pages.put(last, page);
                belowEnd = Math.min(belowEnd, newSize);
            }
            size = newSize;
        }

        @Override
        public void sync() {
            // Changes exist only in memory, so there is nothing to sync.
        }

        @Override
        public void close() {
            // OverlayDisk.close closes the underlying files.
        }
    }
}
