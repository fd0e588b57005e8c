package io.quorate.cli.namespace;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.backup.archive.Archive;
import io.quorate.cli.backup.ArchiveOptions;
import io.quorate.cli.backup.ArchivedCluster;
import io.quorate.cli.backup.BackupInput;
import io.quorate.cli.backup.BackupStore;
import io.quorate.cli.backup.LiveBackup;
import io.quorate.cli.backup.OpenArchive;
import io.quorate.cli.backup.RestorePointConverter;
import io.quorate.cli.backup.ScratchFolder;
import io.quorate.cli.backup.ServerBackups;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.GivenOptions;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Warning;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.BackupInfo;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.runtime.backup.StagedFile;
import io.quorate.server.backup.NamespaceArchive;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that name the state with which a new namespace begins. */
final class InitialStateOptions {
    private static final String FROM = "--from";
    private static final String FROM_FILE = "--from-file";
    private static final String AT = "--at";
    private static final String BACKUPS = "--backups";
    private static final String CONFIG = "--config";

    @Option(
            names = FROM,
            paramLabel = "NAME",
            description =
                    "Begins with the state of this namespace, which may be default: as it is now, --at a point, or in --from-file.")
    private @Nullable String from;

    @Option(
            names = AT,
            paramLabel = "POINT",
            converter = RestorePointConverter.class,
            description =
                    "A state in the scheduled backups: a time, such as 2027-01-31T14:05:09Z, a position, or 'latest'.")
    private @Nullable RestorePoint point;

    @Option(
            names = FROM_FILE,
            paramLabel = "FILE",
            description =
                    "Begins with the state in a backup file; - is standard input. If the file has several namespaces, --from chooses one.")
    private @Nullable String file;

    @Option(names = BACKUPS, paramLabel = "STORE", description = ArchiveOptions.STORE_DESCRIPTION)
    private @Nullable String location;

    @Option(
            names = CONFIG,
            paramLabel = "FILE",
            description = "A config, whose table [backup] says where the backups are (default: that of 'quorate up').")
    private @Nullable Path configFile;

    @Mixin
    private ArchiveOptions archive = new ArchiveOptions();

    /** Refuses options that contradict each other, or would have no effect. */
    void validate(GivenOptions given) {
        if (file != null) {
            given.refuse("does not go with " + FROM_FILE, AT);
        }
        if (from == null) {
            given.refuse("needs " + FROM, AT);
        }
        if (point == null) {
            given.refuse(
                    "is for scheduled backups, and needs " + AT,
                    BACKUPS,
                    CONFIG,
                    ArchiveOptions.IDENTITY,
                    ArchiveOptions.OF,
                    ArchiveOptions.S3);
        }
    }

    boolean isGiven() {
        return from != null || file != null;
    }

    /** Names the source, without a path of this machine. */
    String describe(BackupInfo info) {
        return "%s of cluster %s as of position %s"
                .formatted(from == null ? "a backup" : "namespace " + from, info.cluster(), info.position());
    }

    /**
     * The verified backup.
     *
     * @param temporary takes the folder of temporary files
     */
    BackupFile read(Endpoints endpoints, NamespaceOverview cluster, OpenParts temporary, PrintWriter err)
            throws IOException {
        if (file != null) {
            return ServerBackups.checked(chosenIn(BackupInput.open(file, archive.scratch(), temporary, err)));
        }
        Path built = temporary.add(new ScratchFolder(archive.scratch())).path().resolve("source.backup");
        Optional<Namespace> running = cluster.getNamespacesList().stream()
                .map(NamespaceStatus::getEntry)
                .filter(each -> each.getName().equals(from))
                .findFirst();
        if (point != null) {
            rebuild(point, running, endpoints, built, err);
        } else if (running.isPresent() || further().isEmpty()) {
            new LiveBackup(endpoints, false, err, err).saveOne(further(), built);
        } else {
            throw new UsageException("there is no namespace "
                    + from
                    + "; to restore a deleted one from its scheduled backups, add --at latest --identity FILE");
        }
        return ServerBackups.checked(BackupInput.verified(built, err));
    }

    private BackupFile chosenIn(BackupInput input) {
        if (input.further().isEmpty()) {
            if (further().isPresent()) {
                throw new UsageException(
                        "%s has only one state, and does not say that it is of %s; to take it, leave out %s"
                                .formatted(input.name(), from, FROM));
            }
            return input.first();
        }
        if (from == null) {
            throw new UsageException(
                    "%s has the namespaces %s; choose one by %s".formatted(input.name(), input.names(), FROM));
        }
        return input.stateOf(from);
    }

    private Optional<String> further() {
        return Optional.ofNullable(from).filter(name -> !name.equals(NamespaceRouter.DEFAULT));
    }

    private Map<String, String> config(Endpoints endpoints, PrintWriter err) {
        return Optional.ofNullable(configFile)
                .or(() -> endpoints
                        .target()
                        .ownFolder()
                        .filter(ClusterFolder::hasConfig)
                        .map(ClusterFolder::config))
                .map(path ->
                        ConfigFiles.read(path, System.getenv(), List.of(), err).values())
                .orElse(Map.of());
    }

    private void rebuild(
            RestorePoint at, Optional<Namespace> running, Endpoints endpoints, Path target, PrintWriter err)
            throws IOException {
        try (BackupStore store = archive.store(location, config(endpoints, err));
                StagedFile staged = new StagedFile(target);
                OpenArchive open = archive.open(archiveIn(store, at, running, endpoints, err), err)) {
            open.save(at, staged);
        }
    }

    /** Of several namespaces with the name, the running one is meant. */
    private Archive archiveIn(
            BackupStore store, RestorePoint at, Optional<Namespace> running, Endpoints endpoints, PrintWriter err)
            throws IOException {
        List<Archive> all = store.archives(archive.of(), OptionalInt.empty(), further());
        if (all.size() == 1) {
            return all.get(0);
        }
        List<Archive> named = ArchivedCluster.current(all, clusterAt(endpoints), at);
        if (named.size() == 1) {
            Warning.print(
                    err,
                    "namespace %s has backups from before and after a restore; this reads those of cluster %s, and --of chooses others"
                            .formatted(from, named.get(0).id().cluster()));
            return named.get(0);
        }
        List<Archive> own = named.stream()
                .filter(each ->
                        NamespaceArchive.of(each.id()).map(NamespaceArchive::id).equals(running.map(Namespace::getId)))
                .toList();
        if (own.size() != 1) {
            return store.archive(archive.of(), OptionalInt.empty(), further());
        }
        Warning.print(
                err,
                "this reads the backups of the running namespace "
                        + from
                        + "; for an earlier one of that name, see 'quorate cluster backup list --namespace "
                        + from
                        + "', and add --of");
        return own.get(0);
    }

    private static String clusterAt(Endpoints endpoints) {
        try (KvClient client = endpoints.connect()) {
            return client.status(false).join().getCluster();
        }
    }
}
