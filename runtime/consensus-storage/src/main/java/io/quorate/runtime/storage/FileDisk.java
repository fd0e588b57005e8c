package io.quorate.runtime.storage;

import io.quorate.api.internal.DurableFiles;
import io.quorate.api.internal.PrivateFiles;
import io.quorate.api.internal.Shortage;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.platform.DiskFullException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A {@link Disk} backed by a directory of the file system. It accepts only simple file names, so no file can be outside
 * the directory.
 */
public final class FileDisk implements Disk {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");

    private static final int BALLAST_BYTES = 1 << 20;

    private final Path directory;

    /** Held to open or rename a file, so that both channels of an open file lead to one file. */
    private final Object naming = new Object();

    private FileDisk(Path directory) {
        this.directory = directory;
    }

    /**
     * Opens a directory, and creates it durably if it is absent.
     *
     * @throws IOException if it cannot be created or is not a directory
     */
    public static FileDisk in(Path directory) throws IOException {
        Path absolute = directory.toAbsolutePath().normalize();
        PrivateFiles.closeIfEmpty(absolute);
        DurableFiles.createDirectories(absolute);
        return new FileDisk(absolute.toRealPath());
    }

    Path directory() {
        return directory;
    }

    @Override
    public DiskFile open(String name, boolean create) throws IOException {
        Path path = path(name);
        if (!create && !Files.isRegularFile(path)) {
            throw new NoSuchFileException(path.toString());
        }
        try {
            synchronized (naming) {
                return FileDiskFile.open(path, create);
            }
        } catch (IOException e) {
            if (create && Shortage.FILES.caused(e)) {
                throw new DiskFullException(path + " cannot be created: no file descriptor is free", e);
            }
            throw FreeSpace.classify(path, e);
        }
    }

    @Override
    public List<String> list() throws IOException {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> paths = Files.newDirectoryStream(directory)) {
            for (Path path : paths) {
                String name = path.getFileName().toString();
                if (NAME.matcher(name).matches() && Files.isRegularFile(path)) {
                    names.add(name);
                }
            }
        }
        names.sort(null);
        return names;
    }

    @Override
    public boolean exists(String name) {
        return Files.isRegularFile(path(name));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        try {
            synchronized (naming) {
                Files.move(path(from), path(to), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException e) {
            // The directory may need another block for the new name.
            throw Shortage.isDiskFull(e)
                    ? new DiskFullException(path(to) + " cannot be created: the disk is full", e)
                    : e;
        }
    }

    @Override
    public void remove(String name) throws IOException {
        Files.deleteIfExists(path(name));
    }

    @Override
    public void sync() throws IOException {
        DurableFiles.syncDirectory(directory);
    }

    @Override
    public long freeBytes() {
        return FreeSpace.bytes(directory);
    }

    @Override
    public long spareBytes() {
        return FreeSpace.spareBytes(directory);
    }

    @Override
    public int ballastBytes() {
        return BALLAST_BYTES;
    }

    @Override
    public Optional<Path> location() {
        return Optional.of(directory);
    }

    @Override
    public String description() {
        return directory.toString();
    }

    private Path path(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("'" + name + "' is not the name of a file here");
        }
        return directory.resolve(name);
    }
}
