package io.quorate.runtime.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.platform.DiskFullException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** A disk in memory, which knows what is synced. */
public final class MemoryDisk implements Disk {

    /** Whether it refuses new files. */
    volatile boolean isFull;

    /** Whether the syncs of files fail. */
    volatile boolean isBroken;

    private final Map<String, Content> files = new HashMap<>();

    /** Whether a file has this text, and a crash would keep it. */
    synchronized boolean hasSynced(String text) {
        for (Content content : files.values()) {
            if (content.synced.contains(text)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public synchronized DiskFile open(String name, boolean create) throws IOException {
        if (!exists(name)) {
            if (!create) {
                throw new FileNotFoundException(name);
            }
            if (isFull) {
                throw new DiskFullException(name);
            }
            files.put(name, new Content());
        }
        return new File(files.get(name));
    }

    @Override
    public synchronized List<String> list() {
        return List.copyOf(new TreeSet<>(files.keySet()));
    }

    @Override
    public synchronized boolean exists(String name) {
        return files.containsKey(name);
    }

    @Override
    public synchronized void rename(String from, String to) {
        files.put(to, files.remove(from));
    }

    @Override
    public synchronized void remove(String name) {
        files.remove(name);
    }

    @Override
    public void sync() {}

    @Override
    public String description() {
        return "memory";
    }

    private static final class Content {
        volatile byte[] bytes = {};
        volatile String synced = "";
    }

    private final class File implements DiskFile {
        private final Content content;
        private volatile boolean isClosed;

        File(Content content) {
            this.content = content;
        }

        private byte[] bytes() throws IOException {
            if (isClosed) {
                throw new ClosedChannelException();
            }
            return content.bytes;
        }

        @Override
        public long size() throws IOException {
            return bytes().length;
        }

        @Override
        public void write(long offset, ByteBuffer source) throws IOException {
            byte[] before = bytes();
            byte[] after = Arrays.copyOf(before, Math.max(before.length, (int) offset + source.remaining()));
            source.get(after, (int) offset, source.remaining());
            content.bytes = after;
        }

        @Override
        public int read(long offset, ByteBuffer target) throws IOException {
            byte[] bytes = bytes();
            int from = (int) Math.min(offset, bytes.length);
            int length = Math.min(target.remaining(), bytes.length - from);
            target.put(bytes, from, length);
            return length;
        }

        @Override
        public void setSize(long size) throws IOException {
            content.bytes = Arrays.copyOf(bytes(), (int) size);
        }

        @Override
        public void sync() throws IOException {
            if (isBroken) {
                throw new IOException("the disk is broken");
            }
            content.synced = new String(bytes(), ISO_8859_1);
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }
}
