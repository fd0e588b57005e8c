package io.quorate.backup.store;

import io.quorate.api.internal.DurableFiles;
import io.quorate.api.internal.PrivateFiles;
import io.quorate.runtime.storage.FreeSpace;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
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

    /** Begins the names of files and folders that are no objects. */
    private static final String HIDDEN = ".";

    /** The age at which a draft is taken for one that a crash has left. */
    private static final Duration DRAFT_AGE_MAX = Duration.ofDays(1);

    /** The JDK keeps a buffer outside the heap that is as large as a thread's largest transfer. */
    private static final int TRANSFER_BYTES_MAX = 1 << 20;

    private static final int MOVES_MAX = 10;

    /** Objects leave this share of the disk spare, up to a limit. */
    private static final int FREE_SHARE_DIVISOR = 10;

    private static final long FREE_BYTES_KEPT_MAX = 4L << 30;

    private final Path root;

    /** Has the objects that are being written. */
    private final Path drafts;

    private interface Operation<T> {
        T run() throws IOException;
    }

    public FolderStore(Path root) {
        this.root = root.toAbsolutePath().normalize();
        this.drafts = this.root.resolve(HIDDEN + "drafts");
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        Path file = fileOf(name);
        Path draft = drafts.resolve(UUID.randomUUID().toString());
        explained("write", file, () -> {
            DurableFiles.createDirectories(drafts);
            requireRoom(content.length);
            try {
                write(draft, content);
                publish(draft, file);
            } finally {
                Files.deleteIfExists(draft);
            }
            return file;
        });
    }

    /** The folder may be on a node's disk. */
    private void requireRoom(int bytes) throws IOException {
        long kept = Math.min(FREE_BYTES_KEPT_MAX, root.toFile().getTotalSpace() / FREE_SHARE_DIVISOR);
        if (FreeSpace.spareBytes(root) - bytes < kept) {
            throw new IOException("its disk is nearly full; free some space, or shorten the retention");
        }
    }

    private void write(Path draft, byte[] content) throws IOException {
        try (FileChannel out = PrivateFiles.open(draft, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            // The time is that of the file server's clock, like those of the other drafts.
            removeDraftsBefore(Files.getLastModifiedTime(draft).toInstant().minus(DRAFT_AGE_MAX));
            for (int done = 0; done < content.length; ) {
                done += out.write(slice(content, done));
            }
            out.force(true);
        }
    }

    private static ByteBuffer slice(byte[] content, int from) {
        return ByteBuffer.wrap(content, from, Math.min(TRANSFER_BYTES_MAX, content.length - from));
    }

    private void removeDraftsBefore(Instant time) throws IOException {
        for (String name : childrenOf(HIDDEN + "drafts/")) {
            try {
                if (Files.getLastModifiedTime(drafts.resolve(name)).toInstant().isBefore(time)) {
                    Files.delete(drafts.resolve(name));
                }
            } catch (FileSystemException e) {
                // Another node has finished it, or it belongs to another user.
            }
        }
    }

    private static void publish(Path draft, Path file) throws IOException {
        for (int moves = 1; ; moves++) {
            try {
                DurableFiles.createDirectories(Objects.requireNonNull(file.getParent()));
                DurableFiles.move(draft, file);
                return;
            } catch (NoSuchFileException | FileAlreadyExistsException e) {
                // A deletion may have removed the folder, which was empty.
                if (moves == MOVES_MAX) {
                    throw e;
                }
            }
        }
    }

    @Override
    public byte[] get(String name, int bytesMax) throws IOException {
        Path file = fileOf(name);
        return explained("read", file, () -> read(file, bytesMax));
    }

    private static byte[] read(Path file, int bytesMax) throws IOException {
        try (FileChannel in = FileChannel.open(file)) {
            long size = in.size();
            if (size > bytesMax) {
                throw new IOException("it has more than " + bytesMax + " bytes");
            }
            byte[] content = new byte[(int) size];
            for (int done = 0; done < size; done = (int) in.position()) {
                if (in.read(slice(content, done)) < 0) {
                    throw new EOFException("it has shrunk meanwhile");
                }
            }
            return content;
        }
    }

    @Override
    public void list(String folder, String after, Predicate<Entry> visitor) throws IOException {
        explained("list", fileOf(folder), () -> visit(folder, after, visitor));
    }

    /** Returns false once the visitor has. */
    private boolean visit(String folder, String after, Predicate<Entry> visitor) throws IOException {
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
            boolean goesOn = name.endsWith("/")
                    ? visit(name, after, visitor)
                    : name.compareTo(after) <= 0 || visitor.test(new Entry(name, child.getValue()));
            if (!goesOn) {
                return false;
            }
        }
        return true;
    }

    private void addChild(Map<String, Long> children, String name) throws IOException {
        try {
            BasicFileAttributes file = Files.readAttributes(fileOf(name), BasicFileAttributes.class);
            children.put(file.isDirectory() ? name + "/" : name, file.size());
        } catch (NoSuchFileException e) {
            // Another node has just deleted it.
        }
    }

    @Override
    public List<String> folders(String folder) throws IOException {
        List<String> folders = new ArrayList<>();
        for (String child : explained("list", fileOf(folder), () -> childrenOf(folder))) {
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
            Path file = fileOf(name);
            explained("delete", file, () -> Files.deleteIfExists(file));
            parents.add(file.getParent());
        }
        for (Path parent : parents) {
            removeIfEmpty(parent);
        }
    }

    private void removeIfEmpty(Path folder) throws IOException {
        try {
            for (Path each = folder; each != null && isOwnFolder(each); each = each.getParent()) {
                Files.deleteIfExists(each);
            }
        } catch (FileSystemException e) {
            // It has files, or is a mount point. It stays, and so do those above it.
        }
    }

    private boolean isOwnFolder(Path folder) {
        return folder.startsWith(root) && !folder.equals(root) && Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS);
    }

    /** Runs an operation. The JDK's exceptions name a path alone, or a reason alone. */
    private static <T> T explained(String verb, Path path, Operation<T> operation) throws IOException {
        String cannot = "cannot " + verb + " " + path + ": ";
        try {
            if (Thread.currentThread().isInterrupted()) {
                throw new ClosedByInterruptException();
            }
            return operation.run();
        } catch (ClosedByInterruptException e) {
            throw new InterruptedIOException(cannot + "interrupted");
        } catch (NoSuchFileException e) {
            throw new NoSuchFileException(path.toString(), null, "no such file or folder");
        } catch (AccessDeniedException e) {
            throw new IOException(
                    cannot + "access to " + e.getFile() + " is denied; check its owner and permissions", e);
        } catch (FileAlreadyExistsException | NotDirectoryException e) {
            throw new IOException(cannot + e.getFile() + " is no folder; check the location", e);
        } catch (IOException e) {
            throw new IOException(cannot + e.getMessage(), e);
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
