package io.quorate.backup.store;

import io.quorate.api.support.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Keeps each object as a file below a folder, which all nodes may share. */
public final class FolderStore implements ObjectStore {
    /** Begins the names of files that are being written, which are no objects. */
    private static final String HIDDEN = ".";

    private final Path root;

    public FolderStore(Path root) {
        this.root = root.toAbsolutePath().normalize();
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        Path file = fileOf(name);
        Path draft = file.resolveSibling(HIDDEN + UUID.randomUUID());
        DurableFiles.createDirectories(Objects.requireNonNull(file.getParent()));
        try {
            try (FileChannel out =
                    FileChannel.open(
                            draft, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                Channels.newOutputStream(out).write(content);
                out.force(true);
            }
            DurableFiles.move(draft, file);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    @Override
    public byte[] get(String name, int bytesMax) throws IOException {
        Path file = fileOf(name);
        if (Files.size(file) > bytesMax) {
            throw new IOException(file + " has more than " + bytesMax + " bytes");
        }
        return Files.readAllBytes(file);
    }

    @Override
    public void list(String folder, String after, Predicate<Entry> visitor) throws IOException {
        visit(folder, after, visitor);
    }

    /** Returns false once the visitor has. */
    private boolean visit(String folder, String after, Predicate<Entry> visitor)
            throws IOException {
        // Sorted as object names: those below "a/" come after "a.b".
        TreeMap<String, Long> children = new TreeMap<>();
        for (String child : childrenOf(folder)) {
            String below = folder + child + "/";
            if (below.compareTo(after) > 0 || after.startsWith(below)) {
                addChild(children, folder + child);
            }
        }
        for (Map.Entry<String, Long> child : children.entrySet()) {
            String name = child.getKey();
            boolean goesOn =
                    name.endsWith("/")
                            ? visit(name, after, visitor)
                            : name.compareTo(after) <= 0
                                    || visitor.test(new Entry(name, child.getValue()));
            if (!goesOn) {
                return false;
            }
        }
        return true;
    }

    private void addChild(Map<String, Long> children, String name) throws IOException {
        try {
            BasicFileAttributes file =
                    Files.readAttributes(fileOf(name), BasicFileAttributes.class);
            children.put(file.isDirectory() ? name + "/" : name, file.size());
        } catch (NoSuchFileException e) {
            // Another node has just deleted it.
        }
    }

    @Override
    public List<String> folders(String folder) throws IOException {
        List<String> folders = new ArrayList<>();
        for (String child : childrenOf(folder)) {
            if (Files.isDirectory(fileOf(folder + child))) {
                folders.add(child);
            }
        }
        return folders;
    }

    private List<String> childrenOf(String folder) throws IOException {
        try (Stream<Path> children = Files.list(fileOf(folder))) {
            return children.map(child -> String.valueOf(child.getFileName()))
                    .filter(name -> !name.startsWith(HIDDEN) && !name.equals("lost+found"))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @Override
    public void delete(List<String> names) throws IOException {
        Set<Path> parents = new LinkedHashSet<>();
        for (String name : names) {
            Files.deleteIfExists(fileOf(name));
            parents.add(fileOf(name).getParent());
        }
        for (Path parent : parents) {
            removeIfEmpty(parent);
        }
    }

    private void removeIfEmpty(Path folder) throws IOException {
        try {
            for (Path each = folder; each != null && !each.equals(root); each = each.getParent()) {
                Files.deleteIfExists(each);
            }
        } catch (DirectoryNotEmptyException e) {
            // It stays, and so do those above it.
        }
    }

    private Path fileOf(String name) throws IOException {
        Path file = root.resolve(name).normalize();
        if (!file.startsWith(root)) {
            throw new IOException("'" + name + "' is no name of an object in " + root);
        }
        return file;
    }

    @Override
    public void close() {}
}
