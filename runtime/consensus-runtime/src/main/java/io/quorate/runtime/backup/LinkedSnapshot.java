package io.quorate.runtime.backup;

import io.quorate.api.Checkpoint;
import io.quorate.api.StateSnapshot;
import io.quorate.api.internal.DurableFiles;
import io.quorate.runtime.storage.SpareSpace;
import io.quorate.runtime.support.StateFiles;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Internal: the files of a snapshot that no engine has stored. */
public final class LinkedSnapshot {
    private LinkedSnapshot() {}

    /**
     * Keeps a state machine's snapshot in a folder, by hard links where it can, and closes the snapshot. An open one
     * would keep the state machine from deleting any file.
     *
     * @param folder is replaced, and deleted with the result
     */
    public static StateFiles keep(StateSnapshot snapshot, Path folder) throws IOException {
        try (snapshot) {
            DurableFiles.deleteTree(folder);
            DurableFiles.createDirectories(folder);
            Optional<Checkpoint> checkpoint = snapshot.checkpoint();
            List<StateFiles.File> files = new ArrayList<>();
            for (Checkpoint.Part part : checkpoint.map(Checkpoint::files).orElse(List.of())) {
                files.add(keep(part, folder.resolve(part.path().toFile().getName())));
            }
            if (checkpoint.isEmpty()) {
                files.add(write(
                        folder.resolve(StateFiles.STREAM), UUID.randomUUID().toString(), snapshot::writeTo));
            }
            String format = checkpoint.map(found -> found.format().name()).orElse("");
            return new StateFiles(snapshot.position(), format, files, () -> DurableFiles.deleteTree(folder));
        } catch (IOException | RuntimeException e) {
            DurableFiles.deleteTree(folder);
            throw e;
        }
    }

    private static StateFiles.File keep(Checkpoint.Part part, Path kept) throws IOException {
        StateFiles.Content prefix = out -> {
            try (FileChannel in = FileChannel.open(part.path())) {
                for (long done = 0; done < part.size(); ) {
                    long copied = in.transferTo(done, part.size() - done, Channels.newChannel(out));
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

    private static StateFiles.File write(Path file, String version, StateFiles.Content content) throws IOException {
        SpareSpace space = SpareSpace.in(file.resolveSibling(""));
        try (OutputStream out = new BufferedOutputStream(space.limit(Files.newOutputStream(file)))) {
            content.writeTo(out);
        }
        return fileAt(file, version);
    }

    private static StateFiles.File fileAt(Path file, String version) {
        return new StateFiles.File(file.toFile().getName(), version, out -> Files.copy(file, out));
    }
}
