package io.quorate.it;

import io.quorate.api.Setting;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.platform.DiskFullException;
import io.quorate.runtime.storage.FileDisk;
import io.quorate.runtime.storage.WalStorage;
import io.quorate.runtime.storage.WalStorageProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Offers the storage {@code wal} on a disk on which no file grows while a test says so. */
public final class FillingStorageProvider implements StorageProvider {

    static final String NAME = "filling";

    private final StorageProvider wal = new WalStorageProvider();

    /** A loader that finds this provider. Other tests list the storages, and must not see it. */
    static URLClassLoader loader(Path directory) throws IOException {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(services.resolve(StorageProvider.class.getName()), FillingStorageProvider.class.getName());
        return new URLClassLoader(new URL[] {directory.toUri().toURL()}, FillingStorageProvider.class.getClassLoader());
    }

    /** The disk of a replica's folder is full while this file exists. */
    static Path fullMark(Path folder) {
        return folder.resolveSibling(folder.getFileName() + ".full");
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String description() {
        return "is full when a test wants it";
    }

    @Override
    public List<Setting> settings() {
        return wal.settings();
    }

    @Override
    public boolean survivesProcess() {
        return true;
    }

    @Override
    public Storage open(StorageContext context) {
        // Its thread ends by itself.
        Executor lane = new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
        Path folder = context.directory();
        try {
            return WalStorage.open(new FillingDisk(FileDisk.in(folder), fullMark(folder)), context, lane);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void destroy(StorageContext context) {
        wal.destroy(context);
    }

    private record FillingDisk(Disk disk, Path mark) implements Disk {

        @Override
        public DiskFile open(String name, boolean create) throws IOException {
            DiskFile file = disk.open(name, create);
            // On a real disk, the ballast gives its space to metadata records.
            return name.startsWith("note-") ? file : new FillingFile(file, mark);
        }

        @Override
        public List<String> list() throws IOException {
            return disk.list();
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
        public String description() {
            return disk.description();
        }
    }

    private record FillingFile(DiskFile file, Path mark) implements DiskFile {

        @Override
        public void write(long offset, ByteBuffer source) throws IOException {
            if (offset + source.remaining() > file.size() && Files.exists(mark)) {
                throw new DiskFullException("a test says so");
            }
            file.write(offset, source);
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public int read(long offset, ByteBuffer target) throws IOException {
            return file.read(offset, target);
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
