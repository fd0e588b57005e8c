package io.quorate.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.Decision;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.ArchiveId;
import io.quorate.backup.archive.Identities;
import io.quorate.backup.archive.Recipients;
import io.quorate.backup.archive.SnapshotSurvey;
import io.quorate.backup.restore.ArchiveReader;
import io.quorate.backup.restore.Coverage;
import io.quorate.backup.restore.StateRestore;
import io.quorate.backup.restore.Verifier;
import io.quorate.runtime.backup.BackupOrigin;
import io.quorate.runtime.backup.BackupSubject;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.runtime.support.StateFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/** Three replicas with backups, on one thread and in virtual time. A list stands for consensus. */
final class Cluster {
    static final Identities.NewKey KEY = Identities.generate();

    /** A position of the log. Without a command, the engine has used it. */
    record Slot(long position, Optional<String> command, long timeMillis) {}

    final MemoryStore store;
    boolean restsWhenIdle;
    final List<Slot> log = new ArrayList<>();
    final List<Node> nodes = new ArrayList<>();
    final List<String> damage = new ArrayList<>();
    long nowMillis = 1_800_000_000_000L;
    long spareBytes = Long.MAX_VALUE;
    int leader = 1;

    private final Path folder;
    private final String history;
    BackupSettings settings;

    Cluster(Path folder, MemoryStore store, String history, Map<String, String> given) throws IOException {
        this.folder = Files.createTempDirectory(folder, "cluster");
        this.store = store;
        this.history = history;
        Map<String, String> all =
                new HashMap<>(Map.of("folder", "store", "recipients", KEY.recipient(), "bytes_per_second", "1024GiB"));
        all.putAll(given);
        this.settings = BackupSettings.of(Settings.of(new SchedulerProvider(), all));
        Files.writeString(this.folder.resolve("key"), KEY.identityFile());
        for (int id = 1; id <= 3; id++) {
            nodes.add(new Node(id));
        }
    }

    /** Nodes encrypt to a new key from their next start on, and restores have only that one. */
    void replaceKey() throws IOException {
        Identities.NewKey key = Identities.generate();
        Files.writeString(folder.resolve("key"), key.identityFile());
        settings = new BackupSettings(
                settings.location(),
                Recipients.parse(key.recipient()),
                settings.intervalMillis(),
                settings.keepMillis(),
                settings.logIntervalMillis(),
                settings.spoolBytesMax(),
                settings.bytesPerSecond());
    }

    Node node(int id) {
        return nodes.get(id - 1);
    }

    /** Decides a command, 10 ms after the last event, and applies it on all nodes that keep up. */
    Slot write(String text) {
        nowMillis += 10;
        return decide(Optional.of(nowMillis + " " + text));
    }

    void elect(int id) {
        leader = id;
        node(id).lags = false;
        decide(Optional.empty());
    }

    private Slot decide(Optional<String> command) {
        Slot slot = new Slot(log.size() + 1, command, nowMillis);
        log.add(slot);
        nodes.forEach(Node::catchUp);
        return slot;
    }

    void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            nowMillis += 1_000;
            nodes.forEach(Node::tick);
        }
    }

    /** Writes a command in each second. */
    void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            write("command");
            pass(1);
        }
    }

    List<String> commandsUntil(RestorePoint point) {
        return log.stream()
                .filter(slot -> point.includes(slot.position(), slot.timeMillis()))
                .flatMap(slot -> slot.command().stream())
                .toList();
    }

    Archive archive() {
        return new Archive(store, new ArchiveId("shop", history));
    }

    List<Coverage.Range> ranges() throws IOException {
        return Coverage.of(archive(), SnapshotSurvey.of(archive())).ranges();
    }

    ArchiveReader reader() throws IOException {
        ArchiveReader.Listener listener = new ArchiveReader.Listener() {
            @Override
            public void onProgress(long bytes, long position) {}

            @Override
            public void onDamage(String sentence) {
                damage.add(sentence);
            }
        };
        return new ArchiveReader(
                archive(),
                Identities.read(List.of(folder.resolve("key"))),
                Files.createTempDirectory(folder, "scratch"),
                listener);
    }

    List<String> restore(RestorePoint point) throws IOException {
        Journal state = new Journal(folder);
        new StateRestore(reader(), point).into(state);
        return state.commands;
    }

    void assertRestores(RestorePoint point) throws IOException {
        assertThat(restore(point)).as("%s", point).isEqualTo(commandsUntil(point));
    }

    Verifier.Report verify() throws IOException {
        return new Verifier(reader(), Optional.of(new Journal(folder))).run(Optional.empty());
    }

    final class Node implements BackupSubject {
        final int id;
        final SortedMap<Long, Bytes> digests = new TreeMap<>();
        boolean lags;
        boolean hasBadFile;
        long ownClockError;
        GroupBackup backup;
        Journal state;
        String storage = "first";
        private StateMachine recorded;
        private boolean isUp;
        private boolean isTicking;

        Node(int id) {
            this.id = id;
            start(0);
        }

        @Override
        public boolean restsWhenIdle() {
            return restsWhenIdle;
        }

        Path spool() {
            return folder.resolve("spool-" + id);
        }

        boolean isUp() {
            return isUp;
        }

        /** Starts with the state at a position, as a crash may have left it. */
        void start(long position) {
            state = journalAt(position);
            SpoolSpace space = new SpoolSpace(settings.spoolBytesMax(), () -> spareBytes, () -> nowMillis * 1_000_000);
            BackupOrigin origin = new BackupOrigin(new ClusterId("shop"), NodeId.of(id), true, 0);
            backup = new GroupBackup(
                    origin,
                    settings,
                    store,
                    CommandSpool.open(spool(), () -> storage, space),
                    () -> nowMillis + ownClockError);
            recorded = backup.record(
                    state,
                    command ->
                            OptionalLong.of(Long.parseLong(command.slice(0, 13).toUtf8())));
            backup.start(this);
            isUp = true;
            catchUp();
        }

        private Journal journalAt(long position) {
            Journal journal = new Journal(folder);
            log.subList(0, (int) position).forEach(slot -> apply(slot, journal));
            return journal;
        }

        void kill() {
            backup.close();
            isUp = false;
        }

        void restart() {
            kill();
            start(log.size());
        }

        void installSnapshot() throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (StateSnapshot snapshot = journalAt(log.size()).prepareSnapshot()) {
                snapshot.writeTo(bytes);
            }
            recorded.restore(log.size(), new ByteArrayInputStream(bytes.toByteArray()));
        }

        void catchUp() {
            if (isUp && !lags) {
                log.subList((int) state.lastApplied(), log.size()).forEach(slot -> apply(slot, recorded));
            }
        }

        private void apply(Slot slot, StateMachine machine) {
            slot.command()
                    .ifPresentOrElse(
                            command -> machine.apply(List.of(new Decision(slot.position(), 1, Bytes.utf8(command)))),
                            () -> machine.skipTo(slot.position()));
        }

        /** Does nothing while it is in a call to the store. */
        void tick() {
            if (isUp && !isTicking) {
                isTicking = true;
                backup.uploadSnapshot();
                if (backup.takeLogTurn()) {
                    backup.uploadLog();
                }
                isTicking = false;
            }
        }

        @Override
        public ConsensusEngine engine() {
            EngineStatus status = new EngineStatus(
                    NodeId.of(id),
                    "raft",
                    EngineStatus.Health.RUNNING,
                    "",
                    leader == id,
                    Optional.of(NodeId.of(leader)),
                    1,
                    log.size(),
                    state.lastApplied(),
                    0,
                    Membership.initial(Member.voters("a", "b", "c")),
                    List.of(),
                    Optional.empty());
            return (ConsensusEngine) Proxy.newProxyInstance(
                    ConsensusEngine.class.getClassLoader(),
                    new Class<?>[] {ConsensusEngine.class},
                    (proxy, method, arguments) -> method.getName().equals("status") ? status : status.engine());
        }

        @Override
        public Optional<String> history() {
            return Optional.of(history);
        }

        @Override
        public long nowMillis() {
            return nowMillis;
        }

        @Override
        public StateFiles snapshot(long position) {
            StateFiles.Content bad = out -> {
                out.write(new byte[Archive.OBJECT_BYTES]);
                throw new IOException("its checksum is wrong");
            };
            return hasBadFile
                    ? new StateFiles(position, "", List.of(new StateFiles.File("state", "bad", bad)), () -> {})
                    : state.files(id);
        }

        @Override
        public List<String> destructiveRequests(Bytes command) {
            return command.toUtf8().endsWith("flush") ? List.of("flush") : List.of();
        }

        @Override
        public SortedMap<Long, Bytes> digests() {
            return digests;
        }
    }
}
