package io.quorate.runtime.storage;

import io.quorate.api.Checkpoint;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.StateSnapshot;
import io.quorate.api.support.DurableFiles;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * Internal: a state as files that stay readable until this is closed, however the state changes.
 *
 * @param format the name of their {@link io.quorate.api.CheckpointFormat}; empty if the only file
 *     is the state as a stream
 * @param resource is closed with this
 */
public record StateFiles(long position, String format, List<File> files, Closeable resource)
        implements Closeable {
    private static final String STREAM = "state";

    /**
     * One of the files.
     *
     * @param version equal for two files of one name only if their contents are
     */
    public record File(String name, String version, Content content) {}

    /** Writes a file's bytes, once. It may notice damage only after the last of them. */
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    public StateFiles {
        files = List.copyOf(files);
    }

    /**
     * Opens the current snapshot of a store.
     *
     * @throws IOException also if it has been replaced
     */
    public static StateFiles of(SnapshotStore store, SnapshotInfo info) throws IOException {
        Optional<StateFiles> checkpoint =
                store instanceof FileSnapshotStore files
                        ? files.checkpoint(info)
                        : Optional.empty();
        if (checkpoint.isPresent()) {
            return checkpoint.get();
        }
        InputStream in = store.open(info);
        String version = info.position() + " " + info.size() + " " + info.crc32c();
        return new StateFiles(
                info.position(), "", List.of(new File(STREAM, version, in::transferTo)), in);
    }

    /** The files of an acquired checkpoint, which the result releases. */
    static StateFiles ofCheckpoint(FileSnapshotStore store, PublishedSnapshot snapshot)
            throws IOException {
        CheckpointIndex index = snapshot.index().orElseThrow();
        Map<String, Path> paths = store.checkpointFiles().paths(index);
        List<File> files = new ArrayList<>();
        for (CheckpointIndex.Copy copy : index.copies()) {
            Path path = Objects.requireNonNull(paths.get(copy.original()));
            Content content =
                    out -> {
                        CRC32C crc = new CRC32C();
                        long size = Files.copy(path, new CheckedOutputStream(out, crc));
                        if (size != copy.size() || (int) crc.getValue() != copy.crc32c()) {
                            throw new IOException(
                                    store.foundDamaged(snapshot, path.toFile().getName()));
                        }
                    };
            String version = copy.modifiedNanos() + " " + copy.size() + " " + copy.crc32c();
            files.add(new File(copy.original(), version, content));
        }
        return new StateFiles(snapshot.info().position(), index.format(), files, snapshot::release);
    }

    /**
     * Keeps a state machine's snapshot in a folder, by hard links where it can, and closes the
     * snapshot. An open one would keep the state machine from deleting any file.
     *
     * @param folder is replaced, and deleted with the result
     */
    public static StateFiles keep(StateSnapshot snapshot, Path folder) throws IOException {
        try (snapshot) {
            DurableFiles.deleteTree(folder);
            Files.createDirectories(folder);
            Optional<Checkpoint> checkpoint = snapshot.checkpoint();
            List<File> files = new ArrayList<>();
            for (Checkpoint.Part part : checkpoint.map(Checkpoint::files).orElse(List.of())) {
                files.add(keep(part, folder.resolve(part.path().toFile().getName())));
            }
            if (checkpoint.isEmpty()) {
                files.add(
                        write(
                                folder.resolve(STREAM),
                                UUID.randomUUID().toString(),
                                snapshot::writeTo));
            }
            String format = checkpoint.map(found -> found.format().name()).orElse("");
            return new StateFiles(
                    snapshot.position(), format, files, () -> DurableFiles.deleteTree(folder));
        } catch (IOException | RuntimeException e) {
            DurableFiles.deleteTree(folder);
            throw e;
        }
    }

    private static File keep(Checkpoint.Part part, Path kept) throws IOException {
        Content prefix =
                out -> {
                    try (FileChannel in = FileChannel.open(part.path())) {
                        for (long done = 0; done < part.size(); ) {
                            long copied =
                                    in.transferTo(
                                            done, part.size() - done, Channels.newChannel(out));
                            if (copied <= 0) {
                                throw new EOFException(part.path() + " has become shorter");
                            }
                            done += copied;
                        }
                    }
                };
        if (!part.isImmutable()) {
            return write(kept, UUID.randomUUID().toString(), prefix);
        }
        String version = Files.getLastModifiedTime(part.path()) + " " + part.size();
        return Files.size(part.path()) == part.size() && tryLink(kept, part.path())
                ? fileAt(kept, version)
                : write(kept, version, prefix);
    }

    private static boolean tryLink(Path link, Path existing) {
        try {
            Files.createLink(link, existing);
            return true;
        } catch (IOException | UnsupportedOperationException otherFileSystem) {
            return false;
        }
    }

    private static File write(Path file, String version, Content content) throws IOException {
        SpareSpace space = SpareSpace.in(file.resolveSibling(""));
        try (OutputStream out =
                new BufferedOutputStream(space.limit(Files.newOutputStream(file)))) {
            content.writeTo(out);
        }
        return fileAt(file, version);
    }

    private static File fileAt(Path file, String version) {
        return new File(file.toFile().getName(), version, out -> Files.copy(file, out));
    }

    @Override
    public void close() throws IOException {
        resource.close();
    }
}
