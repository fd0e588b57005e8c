package io.quorate.server.backup;

import io.micronaut.context.BeanProvider;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.StateMachine;
import io.quorate.api.support.DurableFiles;
import io.quorate.api.support.OpenParts;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.program.Programs;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.backup.BackupOrigin;
import io.quorate.runtime.backup.BackupScheduler;
import io.quorate.runtime.backup.BackupSubject;
import io.quorate.runtime.backup.LinkedSnapshot;
import io.quorate.runtime.backup.ScheduledBackup;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.runtime.support.StateFiles;
import io.quorate.server.clock.Clocks;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.Digests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The scheduled backups of the node's group. Without any in the config, it does nothing. */
public final class NodeBackups implements AutoCloseable {
    private static final String HISTORY_FILE = "backup-history";
    private static final String SNAPSHOT_FOLDER = "backup-snapshot";

    private final NodeConfig config;
    private final VersionedStore store;

    /** Created after the engine, which needs this bean. */
    private final BeanProvider<Clocks> clocks;

    private final OpenParts parts = new OpenParts();
    private final Optional<BackupScheduler> scheduler;

    private volatile @Nullable ScheduledBackup backup;
    private volatile @Nullable StateMachine recorded;
    private volatile String storage = "";

    /**
     * @param scheduler is closed with this object
     */
    public NodeBackups(
            NodeConfig config,
            Optional<BackupScheduler> scheduler,
            VersionedStore store,
            BeanProvider<Clocks> clocks) {
        this.config = config;
        this.store = store;
        this.clocks = clocks;
        this.scheduler = scheduler.map(parts::add);
    }

    /**
     * Wraps the state machine of a replica, so that its commands are backed up.
     *
     * @param incarnation that of the node's log storage
     */
    public StateMachine record(StateMachine machine, UUID incarnation) {
        return scheduler.isEmpty() ? machine : record(machine, incarnation.toString());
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
        ScheduledBackup added =
                parts.add(
                        scheduler
                                .orElseThrow()
                                .add(
                                        BackupOrigin.ofServer(config.cluster(), config.self()),
                                        () -> id));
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
    void start(ConsensusEngine engine, Optional<HistoryGate> gate, Digests digests) {
        backup().ifPresent(added -> added.start(new Subject(engine, gate, digests)));
    }

    Optional<ScheduledBackup> backup() {
        return Optional.ofNullable(backup);
    }

    @Override
    public void close() {
        parts.close();
    }

    private final class Subject implements BackupSubject {
        private final ConsensusEngine engine;
        private final Optional<HistoryGate> gate;
        private final Digests digests;
        private final DestructiveRequests destructive =
                new DestructiveRequests(Programs.onClassPath());
        private final Clocks time = clocks.get();

        Subject(ConsensusEngine engine, Optional<HistoryGate> gate, Digests digests) {
            this.engine = engine;
            this.gate = gate;
            this.digests = digests;
        }

        @Override
        public ConsensusEngine engine() {
            return engine;
        }

        @Override
        public Optional<String> history() {
            return gate.isPresent() ? gate.get().status().id() : Optional.of(storage);
        }

        @Override
        public long nowMillis() {
            return time.majorityMillis();
        }

        @Override
        public StateFiles snapshot(long position) throws IOException, InterruptedException {
            return gate.isPresent()
                    ? BackupSubject.super.snapshot(position)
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
