package io.quorate.cli.backup;

import com.google.common.collect.Iterables;
import io.quorate.admin.v1.Namespace;
import io.quorate.cli.command.UsageException;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.server.catalog.CatalogInBackup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** The options with which a restore takes some namespaces from files, or leaves them out. */
public final class NamespaceChoices {
    public static final String WITH = "--with";
    public static final String WITHOUT = "--without";

    @Option(
            names = WITH,
            paramLabel = "NAME=FILE",
            description = "Takes this namespace from a backup file. May be repeated.")
    private Map<String, Path> files = new TreeMap<>();

    @Option(
            names = WITHOUT,
            paramLabel = "NAME",
            split = ",",
            description = "Leaves these namespaces without data, such as those whose backups are damaged.")
    private List<String> leftOut = new ArrayList<>();

    /**
     * @param backup that of {@code default}
     * @param others for the namespaces that no option names
     * @param open opens the file of {@code --with}
     */
    public NamespaceState.Source before(NamespaceState.Source others, BackupFile backup, Opener open)
            throws IOException {
        validate(backup);
        return saved -> {
            Path file = files.get(saved.getName());
            if (file != null) {
                BackupInput input = open.read(file);
                return Optional.of(
                        NamespaceState.of(input.further().isEmpty() ? input.first() : input.stateOf(saved.getName())));
            }
            return leftOut.contains(saved.getName()) ? Optional.empty() : find(others, saved);
        };
    }

    /** Reads a backup file. */
    public interface Opener {
        BackupInput read(Path file) throws IOException;
    }

    /**
     * Refuses a restore that would leave a namespace without its data, unless {@code --without} names it.
     *
     * @param backup that of {@code default}
     * @param available the namespaces whose states the restore has
     * @param problem says why the others cannot be restored, and ends with a way out
     */
    public void requireWhole(BackupFile backup, Set<String> available, String problem) throws IOException {
        validate(backup);
        List<String> lacking = new ArrayList<>(ServerBackups.furtherNamespaces(backup));
        lacking.removeIf(name -> available.contains(name) || files.containsKey(name) || leftOut.contains(name));
        if (!lacking.isEmpty()) {
            throw new IOException(
                    "the saved cluster had further namespaces: %s. No node was written, since %s; to go without their data, add %s %s"
                            .formatted(String.join(", ", lacking), problem, WITHOUT, String.join(",", lacking)));
        }
    }

    private void validate(BackupFile backup) throws IOException {
        if (files.isEmpty() && leftOut.isEmpty()) {
            return;
        }
        requireKnown(
                Iterables.concat(files.keySet(), leftOut),
                CatalogInBackup.read(backup).getNamespacesList());
        for (String name : leftOut) {
            if (files.containsKey(name)) {
                throw new UsageException("both " + WITH + " and " + WITHOUT + " name " + name);
            }
        }
    }

    /** Refuses an option that names none of a cluster's further namespaces. */
    public static void requireKnown(Iterable<String> names, List<Namespace> all) {
        List<String> known = all.stream().map(Namespace::getName).toList();
        for (String name : names) {
            if (!known.contains(name)) {
                throw new UsageException("the cluster has no further namespace " + name + "; it has " + known);
            }
        }
    }

    private static Optional<NamespaceState> find(NamespaceState.Source source, Namespace saved) throws IOException {
        try {
            return source.find(saved);
        } catch (IOException e) {
            throw new IOException(
                    "namespace %1$s: %2$s%nNo node was written. Save another state of it by 'quorate cluster backup fetch FILE --namespace %1$s --at POINT', and add --with %1$s=FILE; or add --without %1$s"
                            .formatted(saved.getName(), e.getMessage()),
                    e);
        }
    }
}
