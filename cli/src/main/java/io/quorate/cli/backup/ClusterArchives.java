package io.quorate.cli.backup;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.ArchiveId;
import io.quorate.kv.state.KeptWindow;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.runtime.backup.StagedFile;
import io.quorate.server.backup.NamespaceArchive;
import io.quorate.server.catalog.CatalogInBackup;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;

/** A cluster's saved catalog, and the archives of its namespaces in a store. */
public final class ClusterArchives {
    private final Archive ofDefault;
    private final NamespaceCatalog catalog;
    private final List<ArchiveId> all;

    ClusterArchives(Archive ofDefault, NamespaceCatalog catalog) throws IOException {
        this.ofDefault = ofDefault;
        this.catalog = catalog;
        this.all = ArchiveId.allIn(ofDefault.store());
    }

    /** Rebuilds the latest state of a server's {@code default}, and reads its catalog. */
    public static ClusterArchives latest(Archive ofDefault, ArchiveOptions options, PrintWriter err)
            throws IOException {
        try (OpenArchive open = options.open(ofDefault, err)) {
            Path file = open.reader().scratch().resolve("default.backup");
            try (StagedFile staged = new StagedFile(file)) {
                open.save(RestorePoint.LATEST, staged);
            }
            return new ClusterArchives(ofDefault, CatalogInBackup.read(BackupFile.open(file, done -> {})));
        }
    }

    /** The further namespaces. */
    public List<Namespace> namespaces() {
        return catalog.getNamespacesList();
    }

    /** Where the cluster puts a namespace's backups; there may be none. */
    public Archive placeOf(Namespace entry) {
        KeptWindow window = new KeptWindow(entry.getHistoryVersions(), entry.getHistoryBytes());
        NamespaceArchive name = new NamespaceArchive(ofDefault.id().history(), entry.getName(), entry.getId(), window);
        return new Archive(ofDefault.store(), new ArchiveId(ofDefault.id().cluster(), name.toString()));
    }

    boolean has(Archive archive) {
        return all.contains(archive.id());
    }

    /** The archives of the namespaces that were created after the catalog was saved. */
    public List<Archive> unlisted() {
        return all.stream()
                .filter(id -> NamespaceArchive.of(id).filter(this::isUnlisted).isPresent())
                .map(id -> new Archive(ofDefault.store(), id))
                .toList();
    }

    private boolean isUnlisted(NamespaceArchive archive) {
        return archive.history().equals(ofDefault.id().history())
                && !catalog.getDeletedMap().containsValue(archive.id())
                && namespaces().stream().noneMatch(entry -> entry.getId() == archive.id());
    }
}
