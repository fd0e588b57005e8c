package io.quorate.cli.backup;

import io.quorate.backup.store.ObjectStores;
import io.quorate.cli.command.ProgressLine;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.runtime.backup.BackupBundle;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.support.OpenParts;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A verified backup that a command reads: a file, or standard input for {@code -}.
 *
 * @param name what errors call it
 * @param first the only state, or that of {@code default}
 * @param further the states of further namespaces, by name
 */
public record BackupInput(String name, BackupFile first, Map<String, BackupFile> further) {

    /** Whether an argument names such a backup, and no store with scheduled ones. */
    public static boolean isFile(String name) {
        return !ObjectStores.isUrl(name) && !Files.isDirectory(Path.of(name));
    }

    /**
     * Verifies all checksums. A pipe, and a file with several namespaces, are copied to temporary files, since each
     * state is read more than once.
     *
     * @param scratchParent as for {@link ScratchFolder}
     * @param temporary takes the folder of those files
     */
    public static BackupInput open(String argument, @Nullable Path scratchParent, OpenParts temporary, PrintWriter err)
            throws IOException {
        Path path = Path.of(argument);
        if (Files.isDirectory(path)) {
            throw new IOException(path + " is a folder, and not a backup");
        }
        boolean isStandard = BackupOutput.isPipe(path);
        boolean isPipe = isStandard || !Files.isRegularFile(path);
        String name = isPipe ? "the piped backup" : argument;
        try (BufferedInputStream in = new BufferedInputStream(isStandard ? System.in : streamOf(path))) {
            boolean isBundle = BackupBundle.isIn(in);
            if (!isBundle && !isPipe) {
                return new BackupInput(name, verified(path, err), Map.of());
            }
            Path scratch = temporary.add(new ScratchFolder(scratchParent)).path();
            return isBundle ? unpack(in, name, scratch, err) : copy(in, name, scratch, err);
        }
    }

    /** The stream of {@link Files} seeks when a buffer asks what is available, which no pipe can. */
    private static InputStream streamOf(Path path) throws IOException {
        return new FilterInputStream(Files.newInputStream(path)) {
            @Override
            public int available() {
                return 0;
            }
        };
    }

    private static BackupInput unpack(InputStream in, String name, Path scratch, PrintWriter err) throws IOException {
        ProgressLine checking = new ProgressLine(err, "bytes checked");
        Map<String, BackupFile> further = new LinkedHashMap<>(
                BackupBundle.unpack(in, name, scratch, done -> checking.update(done, ProgressLine.UNKNOWN, "")));
        checking.clear();
        BackupFile first = further.remove(NamespaceRouter.DEFAULT);
        if (first == null) {
            throw new IOException(name + " is damaged: it lacks the namespace default");
        }
        return new BackupInput(name, first, further);
    }

    private static BackupInput copy(InputStream in, String name, Path scratch, PrintWriter err) throws IOException {
        Path copy = scratch.resolve("input");
        try {
            Files.copy(in, copy);
            return new BackupInput(name, verified(copy, err), Map.of());
        } catch (IOException e) {
            throw new IOException(String.valueOf(e.getMessage()).replace(copy.toString(), name), e);
        }
    }

    /** Verifies a file with one state. */
    public static BackupFile verified(Path file, PrintWriter err) throws IOException {
        ProgressLine checking = new ProgressLine(err, "bytes checked");
        long all = Files.size(file);
        BackupFile backup = BackupFile.open(file, done -> checking.update(done, all, ""));
        checking.end(all, all);
        return backup;
    }

    /** The state of a namespace, in a file that has several. */
    public BackupFile stateOf(String namespace) {
        if (namespace.equals(NamespaceRouter.DEFAULT)) {
            return first;
        }
        BackupFile found = further.get(namespace);
        if (found == null) {
            throw new UsageException(name + " has no namespace " + namespace + "; it has " + names());
        }
        return found;
    }

    /** The namespaces of a file that has several, as text. */
    public String names() {
        return NamespaceRouter.DEFAULT + ", " + String.join(", ", further.keySet());
    }

    /** Finds the further namespaces for a restore. */
    public NamespaceState.Source namespaces() {
        return saved -> {
            BackupFile backup = further.get(saved.getName());
            return backup == null ? Optional.empty() : Optional.of(NamespaceState.of(backup));
        };
    }
}
