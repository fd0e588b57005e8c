package io.quorate.server.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineLimits;
import io.quorate.api.EngineProvider;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.Settings;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.StorageReport;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.server.node.NodeTrial;
import io.quorate.server.node.TestNodes;
import io.quorate.server.peer.NoTransport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A trial and a start come to the same verdict, whichever byte of a node's files is damaged. */
@Tag("slow")
class NodeTrialTest {

    /** How many bytes of each file are damaged, one after the other. */
    private static final int PLACES = Integer.getInteger("places", 2);

    private static final Pattern NEVER_READ = Pattern.compile("LOG.*|LOCK|IDENTITY|OPTIONS.*");

    private static final int RECORDS_MAX = 1 << 16;
    private static final String SEGMENT_BYTES = "256KiB";

    private final StorageProvider storages = Providers.storages().named("wal");

    @TempDir
    Path directory;

    private Path written(String engine) throws IOException {
        try (TestNodes nodes = TestNodes.replicated(
                directory,
                1,
                "consensus.engine=" + engine,
                "consensus.storage=wal",
                "storage.wal.segment_bytes=" + SEGMENT_BYTES,
                "kv.store=rocksdb",
                "server.admin=local")) {
            KvClientConfig config = new KvClientConfig(List.of(nodes.address(1)), TestNodes.PATIENCE, false);
            try (KvClient client = KvClient.create(config);
                    KvAdmin admin = KvAdmin.create(config)) {
                for (int i = 0; i < 40; i++) {
                    client.put("default", Bytes.utf8("key" + i), Bytes.utf8("v".repeat(100)))
                            .join();
                    if (i == 20) {
                        admin.snapshotAt(nodes.address(1));
                    }
                }
            }
        }
        return directory.resolve("data").resolve("node-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void trialAndStartAgreeAboutDamageAnywhere(String engine) throws IOException {
        this.engine = engine;
        Path node = written(engine);
        Path copy = directory.resolve("copy");
        TreeMap<String, String> verdicts = new TreeMap<>();
        copy(node, copy);
        assertThat(trial(copy)).isEmpty();
        assertThat(start(copy)).isEmpty();
        for (Path file : files(node)) {
            for (long at : places(file)) {
                copy(node, copy);
                flip(copy.resolve(node.relativize(file)), at);
                Optional<String> trial = trial(copy);
                Optional<String> start = start(copy);
                String where = node.relativize(file) + " " + at;
                if (trial.isPresent() != start.isPresent()) {
                    verdicts.put(where, "trial: " + trial + ", start: " + start);
                }
            }
        }
        assertThat(verdicts).isEmpty();
    }

    private static List<Path> files(Path node) throws IOException {
        try (Stream<Path> all = Files.walk(node)) {
            return all.filter(Files::isRegularFile)
                    .filter(file ->
                            !NEVER_READ.matcher(file.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        }
    }

    /** Places all over a file, more of them at its beginning. */
    private static List<Long> places(Path file) throws IOException {
        long size = Math.min(Files.size(file), RECORDS_MAX);
        List<Long> places = new ArrayList<>();
        for (int i = 0; i < PLACES && size > 0; i++) {
            double part = (double) i / PLACES;
            places.add((long) (size * part * part));
        }
        return places;
    }

    private static void flip(Path file, long at) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            channel.read(one, at);
            channel.write(ByteBuffer.wrap(new byte[] {(byte) (one.get(0) ^ 0x11)}), at);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        if (Files.exists(to)) {
            try (Stream<Path> old = Files.walk(to)) {
                for (Path file : old.sorted(java.util.Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
        try (Stream<Path> all = Files.walk(from)) {
            for (Path file : all.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }

    private Optional<String> trial(Path node) {
        return problem(() -> {
            Path log = node.resolve("consensus");
            NodeTrial.run(node, storages, log, report(log));
        });
    }

    private StorageReport report(Path log) {
        return storages.inspect(log, new StorageReport.RecordVisitor() {
            @Override
            public void onEngine(String engine) {}

            @Override
            public void onRecord(int g, long lsn, String file, long at, Bytes record) {}
        });
    }

    private static Optional<String> problem(Runnable attempt) {
        try {
            attempt.run();
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Starts the parts of a node that have files. */
    private Optional<String> start(Path node) {
        return problem(() -> {
            KvStoreProvider stores = KvStoreProvider.all().named("rocksdb");
            StorageContext place = new StorageContext(
                    new io.quorate.api.ClusterId("quorate"),
                    NodeId.of(1),
                    engine,
                    node.resolve("consensus"),
                    Settings.of(storages, Map.of("segment_bytes", SEGMENT_BYTES)));
            EngineProvider engines = Providers.engines().named(engine);
            try (Storage storage = storages.open(place);
                    KvStore store = stores.open(new KvStoreContext(
                            node.resolve("kv"), KvLimits.DEFAULT, false, Settings.defaults(stores)));
                    ConsensusEngine running = engines.create(new EngineContext(
                            place.cluster(),
                            0,
                            0,
                            place.node(),
                            Membership.initial(
                                    List.of(Member.voter(NodeId.of(1), "a"), Member.voter(NodeId.of(2), "b"))),
                            new NoTransport(),
                            storage,
                            new KvStateMachine(new VersionedStore(store)),
                            EngineLimits.DEFAULT,
                            Settings.defaults(engines),
                            0))) {
                assertThat(HistoryStore.idIn(storage)).isPresent();
                store.verify();
                running.start();
            }
        });
    }

    private String engine = "";
}
