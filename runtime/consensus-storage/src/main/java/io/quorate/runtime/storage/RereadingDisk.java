package io.quorate.runtime.storage;

import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.storage.file.UnreadableException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link Disk} that retries a failed read once. A second failure counts as damage, and throws
 * {@link UnreadableException}. Writes and syncs are never retried.
 */
record RereadingDisk(Disk disk) implements Disk {

    private static final Logger LOG = LoggerFactory.getLogger(RereadingDisk.class);

    @Override
    public DiskFile open(String name, boolean create) throws IOException {
        return new RereadingFile(disk.open(name, create), description() + "/" + name);
    }

    @Override
    public List<String> list() throws IOException {
        return disk.list();
    }

    @Override
    public boolean exists(String name) throws IOException {
        return disk.exists(name);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        disk.rename(from, to);
    }

    @Override
    public void remove(String name) throws IOException {
        disk.remove(name);
    }

    @Override
    public void sync() throws IOException {
        disk.sync();
    }

    @Override
    public Optional<Path> location() {
        return disk.location();
    }

    @Override
    public String description() {
        return disk.description();
    }

    @Override
    public long freeBytes() {
        return disk.freeBytes();
    }

    @Override
    public long spareBytes() {
        return disk.spareBytes();
    }

    @Override
    public int ballastBytes() {
        return disk.ballastBytes();
    }

    private record RereadingFile(DiskFile file, String path) implements DiskFile {

        @Override
        public int read(long offset, ByteBuffer target) throws IOException {
            try {
                return readOnce(offset, target);
            } catch (UnreadableException e) {
                LOG.warn("{} is read again from byte {}, since {}", path, offset, e.getMessage());
                return readOnce(offset, target);
            }
        }

        private int readOnce(long offset, ByteBuffer target) throws IOException {
            int begin = target.position();
            try {
                return file.read(offset, target);
            } catch (ClosedChannelException | FileSystemException notOpen) {
                throw notOpen;
            } catch (IOException e) {
                target.position(begin);
                throw new UnreadableException(e);
            }
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void write(long offset, ByteBuffer source) throws IOException {
            file.write(offset, source);
        }

        @Override
        public void setSize(long size) throws IOException {
            file.setSize(size);
        }

        @Override
        public void sync() throws IOException {
            file.sync();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
