package io.quorate.cli.backup;

import io.quorate.api.SettingProblem;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.ArchiveId;
import io.quorate.backup.store.ObjectStore;
import io.quorate.backup.store.ObjectStores;
import io.quorate.cli.command.UsageException;
import io.quorate.server.backup.NamespaceArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/** A store with scheduled backups, as a command has opened it. */
public record BackupStore(String location, ObjectStore store) implements AutoCloseable {

    /** @param settings as those of {@code [backup]} */
    public static BackupStore open(String location, Map<String, String> settings) {
        ObjectStores stores = new ObjectStores();
        if (ObjectStores.isUrl(location)) {
            Optional<String> problem = stores.urlProblem(location);
            if (problem.isPresent()) {
                throw new UsageException(location + " cannot be used: " + problem.get());
            }
            SettingProblem.refuse(stores.problems(location, settings));
        } else if (!Files.isDirectory(Path.of(location))) {
            throw new UsageException(location + " is no folder with scheduled backups");
        }
        return new BackupStore(location, stores.open(location, settings));
    }

    /**
     * The archives that a user may mean; at least one.
     *
     * @param name a cluster's name, or the beginning of an {@link ArchiveId} with it; or empty
     * @param namespace empty for {@code default}, and for applications
     */
    public List<Archive> archives(String name, OptionalInt group, Optional<String> namespace) throws IOException {
        List<ArchiveId> all = ArchiveId.allIn(store);
        if (all.isEmpty()) {
            throw new IOException(
                    location + " has no backups; name the folder or url that the nodes' config has, and none below it");
        }
        List<ArchiveId> matching = all.stream()
                .filter(id -> isNamed(id, name))
                .filter(id ->
                        NamespaceArchive.of(id).map(NamespaceArchive::name).equals(namespace))
                .filter(id -> group.isEmpty() || id.history().contains("-group-" + group.getAsInt() + "-"))
                .toList();
        if (matching.isEmpty()) {
            throw new UsageException(location + " has no such backups; it has those of" + lines(all));
        }
        return matching.stream().map(id -> new Archive(store, id)).toList();
    }

    private static boolean isNamed(ArchiveId id, String name) {
        return name.isEmpty()
                || (name.contains("/")
                        ? id.toString().startsWith(name)
                        : id.cluster().equals(name));
    }

    /** The archives of further namespaces, among those that {@code name} selects. */
    public List<Archive> furtherArchives(String name) throws IOException {
        return ArchiveId.allIn(store).stream()
                .filter(id -> isNamed(id, name) && NamespaceArchive.of(id).isPresent())
                .map(id -> new Archive(store, id))
                .toList();
    }

    /** The further namespaces that have backups, among those that {@code name} selects. */
    public List<String> namespaces(String name) throws IOException {
        return furtherArchives(name).stream()
                .flatMap(archive -> NamespaceArchive.of(archive.id()).stream())
                .map(NamespaceArchive::name)
                .distinct()
                .sorted()
                .toList();
    }

    /** As {@link #archives}, but never guesses between two. */
    public Archive archive(String name, OptionalInt group, Optional<String> namespace) throws IOException {
        List<Archive> matching = archives(name, group, namespace);
        if (matching.size() > 1) {
            throw new UsageException(location
                    + " has the backups of several "
                    + namespace.map(each -> "namespaces called " + each).orElse("clusters")
                    + ", which 'quorate cluster backup list"
                    + namespace.map(each -> " --namespace " + each).orElse("")
                    + "' shows; choose by --of:"
                    + lines(matching.stream().map(Archive::id).toList()));
        }
        return matching.get(0);
    }

    private static String lines(List<ArchiveId> ids) {
        return ids.stream().map(id -> System.lineSeparator() + "  " + id).collect(Collectors.joining());
    }

    @Override
    public void close() {
        store.close();
    }
}
