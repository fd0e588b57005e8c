package io.quorate.backup.restore;

import io.quorate.api.Providers;
import io.quorate.api.StateMachine;
import io.quorate.backup.archive.DamagedObjectException;
import io.quorate.backup.archive.SnapshotIndex;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Fetches snapshots into a scratch folder. A file that the previous one had is not fetched again. */
final class SnapshotDownload {
    private final ArchiveReader reader;
    private final Path stream;
    private final Map<String, Path> filesById = new HashMap<>();
    private int nextNumber;

    SnapshotDownload(ArchiveReader reader) {
        this.reader = reader;
        this.stream = reader.scratch().resolve("snapshot");
    }

    /**
     * Fetches and checks all of a snapshot.
     *
     * @return a file with its state as a stream, until the next call; empty if it is damaged
     */
    Optional<Path> fetch(SnapshotIndex index) throws IOException {
        keepOnly(index.files().stream().map(SnapshotIndex.File::id).collect(Collectors.toSet()));
        Map<String, Path> files = new TreeMap<>();
        for (SnapshotIndex.File file : index.files()) {
            if (filesById.containsKey(file.id()) || fetch(file, index.name().position())) {
                files.put(file.name(), Objects.requireNonNull(filesById.get(file.id())));
            }
        }
        if (files.size() < index.files().size()) {
            return Optional.empty();
        }
        if (index.format().isEmpty()) {
            return files.values().stream().findFirst();
        }
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(stream))) {
            Providers.checkpointFormats()
                    .named(index.format())
                    .export(index.name().position(), files, out);
        }
        return Optional.of(stream);
    }

    /** Reads all parts, also after a damaged one, so that each damage is named. */
    private boolean fetch(SnapshotIndex.File file, long position) throws IOException {
        Path path = reader.scratch().resolve("file-" + nextNumber++);
        boolean isIntact = true;
        try (OutputStream out = Files.newOutputStream(path);
                Prefetch<SnapshotIndex.Part, byte[]> parts =
                        new Prefetch<>(file.parts(), part -> reader.archive().read(part, reader.keys()))) {
            for (SnapshotIndex.Part part : file.parts()) {
                try {
                    out.write(parts.next());
                } catch (DamagedObjectException e) {
                    reader.listener().onDamage(String.valueOf(e.getMessage()));
                    isIntact = false;
                }
                reader.listener().onProgress(part.size(), position);
            }
        }
        if (isIntact) {
            filesById.put(file.id(), path);
        } else {
            Files.delete(path);
        }
        return isIntact;
    }

    /** Deletes all that it has fetched. */
    void clear() throws IOException {
        keepOnly(Set.of());
    }

    private void keepOnly(Set<String> ids) throws IOException {
        Files.deleteIfExists(stream);
        for (String id : List.copyOf(filesById.keySet())) {
            if (!ids.contains(id)) {
                Files.delete(Objects.requireNonNull(filesById.remove(id)));
            }
        }
    }

    /** Replaces a state with the one in a file from {@link #fetch}. */
    static void load(Path file, long position, StateMachine state) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            state.restore(position, in);
        }
    }
}
