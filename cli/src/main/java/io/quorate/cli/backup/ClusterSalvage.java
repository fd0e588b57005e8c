package io.quorate.cli.backup;

import com.google.common.collect.Maps;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.api.ConsensusException;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.BackupInfo;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.runtime.backup.Salvage;
import io.quorate.runtime.backup.StagedFile;
import io.quorate.server.catalog.CatalogInBackup;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.namespace.NamespaceSalvage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Writes one backup with all namespaces from the files of stopped nodes. A namespace that is lost does not keep the
 * others from being saved.
 *
 * @param scratch an empty folder, with space for all states, and two more copies of the largest
 */
public record ClusterSalvage(List<NodeConfig> nodes, RestorePoint point, Path scratch, Consumer<String> warnings) {

    /**
     * What the file holds.
     *
     * @param first the only state, or that of {@code default}
     * @param leftOut the further namespaces that may have had data, and could not be saved
     */
    public record Result(Salvage first, Map<String, BackupInfo> further, List<String> leftOut) {
        public static Result ofOne(Salvage only) {
            return new Result(only, Map.of(), List.of());
        }
    }

    public Result writeTo(BackupOutput output) throws IOException {
        Path file = scratch.resolve("0.backup");
        Salvage first = save(Optional.empty(), file);
        BackupFile ofDefault = BackupFile.open(file, done -> {});
        NamespaceCatalog catalog = CatalogInBackup.read(ofDefault);
        Set<String> unknown = new TreeSet<>(new NamespaceSalvage(nodes).undeletedIn(catalog));
        Map<String, BackupFile> further = new TreeMap<>();
        List<String> leftOut = new ArrayList<>();
        for (Namespace entry : catalog.getNamespacesList()) {
            if (NamespaceState.hasServed(entry, catalog)) {
                unknown.remove(entry.getName());
                try {
                    further.put(entry.getName(), saveFurther(entry));
                } catch (IllegalStateException | ConsensusException e) {
                    warnings.accept("namespace " + entry.getName() + " cannot be saved: " + e.getMessage());
                    leftOut.add(entry.getName());
                }
            }
        }
        if (!unknown.isEmpty()) {
            warnings.accept(
                    "the saved state of default is from before these namespaces were ready, which --namespace saves: "
                            + String.join(", ", unknown));
            // These nodes may lag in default alone. An earlier point rightly lacks later
            // namespaces.
            if (point.equals(RestorePoint.LATEST)) {
                leftOut.addAll(unknown);
            }
        }
        output.writeAll(ofDefault, further);
        return new Result(first, Maps.transformValues(further, BackupFile::info), leftOut);
    }

    private BackupFile saveFurther(Namespace entry) throws IOException {
        if (point instanceof RestorePoint.Position) {
            throw new IllegalStateException(
                    "a position counts only in one namespace; give --at a time, or add --namespace");
        }
        if (!new NamespaceSalvage(nodes).has(entry)) {
            throw new IllegalStateException("these nodes have no files of it");
        }
        Path file = scratch.resolve(entry.getGroup() + ".backup");
        Salvage saved = save(Optional.of(entry.getName()), file);
        if (saved.applied() < saved.info().position()) {
            warnings.accept("namespace " + entry.getName() + ": " + saved.summary());
        }
        return BackupFile.open(file, done -> {});
    }

    private Salvage save(Optional<String> namespace, Path file) throws IOException {
        try (StagedFile staged = new StagedFile(file);
                ScratchFolder own = new ScratchFolder(scratch)) {
            return ServerBackups.salvage(staged, own.path(), nodes, namespace, point, warnings);
        }
    }
}
