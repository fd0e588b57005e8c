package io.quorate.api;

import io.quorate.api.internal.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A snapshot that consists of the files of one directory, such as a checkpoint of RocksDB or a copy of an SQLite
 * database. The storage copies only the files that its previous snapshot lacks.
 *
 * <p>{@link StateMachine#restore} receives the files as one stream, and calls {@link #unpack}.
 */
public final class FileSnapshot implements StateSnapshot {

    private final long position;
    private final Path directory;
    private final Predicate<String> isImmutable;

    private FileSnapshot(long position, Path directory, Predicate<String> isImmutable) {
        this.position = position;
        this.directory = directory;
        this.isImmutable = isImmutable;
    }

    /**
     * Takes ownership of a directory with the state at {@code position}, and deletes it when the snapshot is closed.
     * The state machine's own files must be durable up to that position.
     *
     * @param directory has no subdirectories, and does not change; hard links make it cheap to create
     * @param isImmutable whether the file with a given name never changes once it is written. Such a file is not copied
     *     again while its name, size and modification time stay the same
     */
    public static FileSnapshot of(long position, Path directory, Predicate<String> isImmutable) {
        return new FileSnapshot(position, directory, isImmutable);
    }

    /**
     * Writes the files of a snapshot into a new directory. They are durable when this returns, but the directory is
     * incomplete after an exception or a crash: put it into use by renaming it afterwards.
     *
     * @throws IOException if the directory exists, or the stream is not that of a {@code FileSnapshot}
     */
    public static void unpack(InputStream in, Path directory) throws IOException {
        if (Files.exists(directory)) {
            throw new FileAlreadyExistsException(directory.toString(), null, "a snapshot needs a new directory");
        }
        DurableFiles.createDirectories(directory);
        FileArchive.read(in, directory);
        DurableFiles.syncDirectory(directory);
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        new FileArchive().export(position, files(), out);
    }

    @Override
    public Optional<Checkpoint> checkpoint() throws IOException {
        List<Checkpoint.Part> parts = new ArrayList<>();
        for (Map.Entry<String, Path> file : files().entrySet()) {
            Path path = file.getValue();
            parts.add(new Checkpoint.Part(path, Files.size(path), isImmutable.test(file.getKey())));
        }
        return Optional.of(new Checkpoint(new FileArchive(), parts));
    }

    private Map<String, Path> files() throws IOException {
        Map<String, Path> files = new TreeMap<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                if (!Files.isRegularFile(entry)) {
                    throw new IOException(entry + " is not a regular file, and a snapshot holds only those");
                }
                files.put(entry.toFile().getName(), entry);
            }
        }
        return files;
    }

    /** Deletes the directory, as far as it can. */
    @Override
    public void close() {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                Files.delete(entry);
            }
            Files.delete(directory);
        } catch (IOException | DirectoryIteratorException e) {
            // Leftover files only take up space, and this method must not throw.
        }
    }
}
