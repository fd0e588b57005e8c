package io.quorate.server.backup;

import io.quorate.admin.v1.Namespace;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.StateMachine;
import io.quorate.api.internal.DurableFiles;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.backup.BackupOrigin;
import io.quorate.runtime.backup.BackupReporter;
import io.quorate.runtime.backup.BackupScheduler;
import io.quorate.runtime.backup.BackupSubject;
import io.quorate.runtime.backup.LinkedSnapshot;
import io.quorate.runtime.backup.ScheduledBackup;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.runtime.support.StateFiles;
import io.quorate.server.clock.Clocks;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.LatestDigests;
import io.quorate.server.group.Consensus;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The scheduled backups of one namespace at a node. Without any in the config, it does nothing. */
public final class NodeBackups implements AutoCloseable {
    private static final String HISTORY_FILE = "backup-history";
    private static final String SNAPSHOT_FOLDER = "backup-snapshot";

    private final NodeConfig config;
    private final VersionedStore store;

    private final OpenParts parts = new OpenParts();

    /** Those from {@link #forNamespace} that are open. */
    private final Set<NodeBackups> further = ConcurrentHashMap.newKeySet();

    private final Optional<BackupScheduler> scheduler;

    /** Its entry in the catalog; empty for {@code default}. */
    private final Optional<Supplier<Namespace>> namespace;

    private volatile @Nullable ScheduledBackup backup;
    private volatile @Nullable StateMachine recorded;
    private volatile String storage = "";

    /** @param scheduler is closed with this object */
    public NodeBackups(NodeConfig config, Optional<BackupScheduler> scheduler, VersionedStore store) {
        this(config, scheduler, store, Optional.empty());
        scheduler.ifPresent(parts::add);
    }

    private NodeBackups(
            NodeConfig config,
            Optional<BackupScheduler> scheduler,
            VersionedStore store,
            Optional<Supplier<Namespace>> namespace) {
        this.config = config;
        this.store = store;

        this.scheduler = scheduler;
        this.namespace = namespace;
    }

    /** The backups of a further namespace, which share the threads and the spool's space of these. */
    public NodeBackups forNamespace(Supplier<Namespace> entry, VersionedStore itsStore) {
        NodeBackups added = new NodeBackups(config, scheduler, itsStore, Optional.of(entry));
        further.add(added);
        added.parts.add(() -> further.remove(added));
        return added;
    }

    /** For {@code default}, the node's other replicas, also removed ones; else none. */
    FurtherBackups further() {
        List<BackupReporter> groups = new ArrayList<>();
        further.forEach(each -> each.backup().ifPresent(groups::add));
        if (namespace.isEmpty()) {
            scheduler.map(BackupScheduler::removed).ifPresent(groups::addAll);
        }
        return new FurtherBackups(groups);
    }

    /** Has the spool of a stopped replica that leaves this node uploaded, and then deleted. */
    public void removeSpool(int group) {
        scheduler.ifPresent(shared -> shared.remove(group));
    }

    /**
     * Wraps the state machine of a replica, so that its commands are backed up.
     *
     * @param incarnation that of the node's log storage
     */
    public StateMachine record(StateMachine machine, UUID incarnation) {
        String owner = namespace
                .map(entry -> "-" + Long.toHexString(entry.get().getId()))
                .orElse("");
        return scheduler.isEmpty() ? machine : record(machine, incarnation + owner);
    }

    /** As {@link #record}. A standalone node has no history, so it keeps an ID in a file. */
    public StateMachine recordStandalone(StateMachine machine) throws IOException {
        if (scheduler.isEmpty()) {
            return machine;
        }
        Path file = config.dataDirectory().resolve(HISTORY_FILE);
        if (machine.lastApplied() == 0
                || !Files.exists(file)
                || !Files.readString(file).matches("[0-9a-f-]{36}")) {
            DurableFiles.createDirectories(config.dataDirectory());
            DurableFiles.write(file, UUID.randomUUID().toString());
        }
        return record(machine, Files.readString(file));
    }

    private StateMachine record(StateMachine machine, String id) {
        int group = namespace.map(entry -> entry.get().getGroup()).orElse(0);
        ScheduledBackup added = parts.add(
                scheduler.orElseThrow().add(new BackupOrigin(config.cluster(), config.self(), false, group), () -> id));
        StateMachine wrapped = added.record(machine, this::unixTimeOf);
        storage = id;
        backup = added;
        recorded = wrapped;
        return wrapped;
    }

    private OptionalLong unixTimeOf(Bytes command) {
        OptionalLong millis = KvCommandCodec.timeOf(command);
        return millis.isEmpty()
                ? millis
                : OptionalLong.of(millis.getAsLong() - store.timeOffset().millis());
    }

    /**
     * Begins to upload.
     *
     * @param gate empty on a standalone node
     */
    void start(Consensus consensus, Optional<HistoryGate> gate, LatestDigests digests, Clocks time) {
        backup().ifPresent(added -> added.start(new Subject(consensus, gate, digests, time)));
    }

    Optional<ScheduledBackup> backup() {
        return Optional.ofNullable(backup);
    }

    @Override
    public void close() {
        parts.close();
    }

    private final class Subject implements BackupSubject {
        private final Consensus consensus;
        private final Optional<HistoryGate> gate;
        private final LatestDigests digests;
        private final DestructiveCommands destructive =
                new DestructiveCommands(store.programs().available());
        private final Clocks time;

        /** Outlasts the namespace's deletion, after which its last commands are uploaded. */
        private volatile Optional<Namespace> readyEntry = Optional.empty();

        Subject(Consensus consensus, Optional<HistoryGate> gate, LatestDigests digests, Clocks time) {
            this.consensus = consensus;
            this.gate = gate;
            this.digests = digests;
            this.time = time;
        }

        @Override
        public ConsensusEngine engine() {
            return consensus.engine();
        }

        @Override
        public Optional<String> history() {
            Optional<String> cluster = gate.isPresent() ? gate.get().status().id() : Optional.of(storage);
            return namespace.isEmpty()
                    ? cluster
                    : cluster.flatMap(id -> archiveOf(id, namespace.get().get()));
        }

        /** Until a namespace is ready, its founder may begin it again with other commands. */
        private Optional<String> archiveOf(String history, Namespace entry) {
            if (entry.getReady()) {
                readyEntry = Optional.of(entry);
            }
            return readyEntry.map(ready -> new NamespaceArchive(
                            history,
                            ready.getName(),
                            ready.getId(),
                            new KeptWindow(ready.getHistoryVersions(), ready.getHistoryBytes()))
                    .toString());
        }

        @Override
        public boolean restsWhenIdle() {
            return namespace.isPresent();
        }

        @Override
        public long nowMillis() {
            return time.majorityMillis();
        }

        @Override
        public StateFiles snapshot(long position) throws IOException, InterruptedException {
            return consensus.switchable().isPresent()
                    ? BackupSubject.storedSnapshot(consensus.switchable().get(), position)
                    : LinkedSnapshot.keep(
                            Objects.requireNonNull(recorded).prepareSnapshot(),
                            config.dataDirectory().resolve(SNAPSHOT_FOLDER));
        }

        @Override
        public List<String> destructiveRequests(Bytes command) {
            return destructive.in(command);
        }

        @Override
        public SortedMap<Long, Bytes> digests() {
            return digests.recent();
        }
    }
}
