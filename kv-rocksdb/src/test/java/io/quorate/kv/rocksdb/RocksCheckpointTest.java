package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Checkpoint;
import io.quorate.api.CheckpointFormat;
import io.quorate.api.Providers;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStore;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.VersionedStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RocksCheckpointTest {

    private static final Map<String, String> ALWAYS = Map.of("checkpoint_bytes_min", "0B");
    private static final String MAIN = Stores.MAIN;

    @TempDir
    Path directory;

    private final CheckpointFormat format = Providers.checkpointFormats().named("rocksdb");

    private RocksKvStore open() {
        return Stores.open(directory.resolve("store"), false, ALWAYS);
    }

    private Map<String, Path> copy(StateSnapshot snapshot) throws IOException {
        Path folder = Files.createTempDirectory(directory, "copy");
        Map<String, Path> copies = new TreeMap<>();
        for (Checkpoint.Part part : snapshot.checkpoint().orElseThrow().files()) {
            byte[] bytes = Arrays.copyOf(Files.readAllBytes(part.path()), (int) part.size());
            copies.put(part.path().toFile().getName(), Files.write(folder.resolve("file-" + copies.size()), bytes));
        }
        return copies;
    }

    private byte[] exported(long position, Map<String, Path> files) throws IOException {
        format.verify(position, files, files.keySet());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        format.export(position, files, out);
        return out.toByteArray();
    }

    private static void apply(VersionedStore versions, KvCommand.Action action) {
        versions.apply(List.of(
                new PositionedCommand(versions.appliedPosition() + 1, new KvCommand(action, Optional.empty(), 0))));
    }

    @Test
    void itsFilesHoldExactlyTheStateAtItsPositionWhileWritesGoOn() throws IOException {
        try (RocksKvStore store = open();
                KvStore memory = Stores.openInMemory()) {
            KeptWindow window = new KeptWindow(5, Long.MAX_VALUE);
            List<VersionedStore> both = List.of(new VersionedStore(store, window), new VersionedStore(memory, window));
            Consumer<KvOperation> write =
                    operation -> both.forEach(versions -> apply(versions, new KvCommand.Write(operation)));
            both.forEach(versions ->
                    apply(versions, new KvCommand.Run(VersionedStore.UPGRADE, List.of(), KvLimits.DEFAULT, List.of())));
            for (int round = 0; round < 3; round++) {
                write.accept(Stores.create("other"));
                for (int i = 0; i < 12; i++) {
                    write.accept(Stores.put(i % 2 == 0 ? MAIN : "other", "k" + i % 3, round + "-" + i));
                }
                byte[] expected = Stores.written(memory);
                try (StateSnapshot snapshot = store.snapshot()) {
                    write.accept(Stores.drop("other"));

                    assertThat(exported(snapshot.position(), copy(snapshot))).isEqualTo(expected);
                }
            }
        }
    }

    @Test
    void aCrashAfterItKeepsItsPosition() throws IOException {
        try (RocksKvStore store = open()) {
            Stores.apply(store, Stores.put(MAIN, "k", "v"));
            try (StateSnapshot snapshot = store.snapshot()) {
                assertThat(snapshot.checkpoint()).isPresent();
            }

            try (KvStore back = afterCrash(store)) {
                assertThat(back.appliedPosition()).isEqualTo(1);
            }
        }
    }

    @Test
    void itKeepsAFamilyWhoseDropIsNotDurableYet() throws IOException {
        try (RocksKvStore store = open()) {
            Stores.apply(store, Stores.put(MAIN, "k", "v"));
            try (StateSnapshot snapshot = store.snapshot()) {
                Stores.apply(store, Stores.create("other"), Stores.put("other", "k", "v"));
                Stores.written(store);
                Stores.apply(store, Stores.drop("other"));
                snapshot.checkpoint();
            }

            try (KvStore back = afterCrash(store)) {
                assertThat(Stores.get(back, "other", "k")).contains("v");
            }
        }
    }

    private KvStore afterCrash(RocksKvStore store) {
        return Stores.open(Stores.crashed(store, directory.resolve("store"), directory.resolve("crashed")), false);
    }

    @Test
    void thereIsNoneIfALaterFlushHasOvertakenIt() throws IOException {
        try (RocksKvStore store = open()) {
            Stores.apply(store, Stores.put(MAIN, "k", "v"));
            try (StateSnapshot snapshot = store.snapshot()) {
                Stores.apply(store, Stores.put(MAIN, "k", "later"));
                store.makeDurable(2, null);

                assertThat(snapshot.checkpoint()).isEmpty();
            }
        }
    }

    @Test
    void itsFilesOutlastACompaction() throws Exception {
        try (RocksKvStore store = open()) {
            Stores.apply(store, Stores.put(MAIN, "k", "v"));
            try (StateSnapshot snapshot = store.snapshot()) {
                List<Checkpoint.Part> files =
                        snapshot.checkpoint().orElseThrow().files();
                Stores.apply(store, Stores.put(MAIN, "k", "later"));
                store.makeDurable(2, null);
                store.database().rocksDb().compactRange();

                assertThat(files).allSatisfy(file -> assertThat(file.path()).exists());
            }
        }
    }

    @Test
    void aDamagedTableAndAnotherPositionAreRefused() throws IOException {
        try (RocksKvStore store = open()) {
            for (int i = 0; i < 1_000; i++) {
                Stores.apply(
                        store,
                        Stores.put(
                                MAIN,
                                "key " + i,
                                UUID.nameUUIDFromBytes(("" + i).getBytes(StandardCharsets.UTF_8))
                                        .toString()));
            }
            try (StateSnapshot snapshot = store.snapshot()) {
                Map<String, Path> files = copy(snapshot);
                assertThatThrownBy(() -> format.verify(7, files, Set.of()))
                        .hasMessageContaining("at position 1000, not 7");
                Path largest = Collections.max(
                        files.values(),
                        Comparator.comparingLong(file -> file.toFile().length()));
                byte[] bytes = Files.readAllBytes(largest);
                bytes[bytes.length / 3] ^= 1;
                Files.write(largest, bytes);

                assertThatThrownBy(() -> format.verify(1_000, files, files.keySet()))
                        .hasMessageContaining("fails its check");
            }
        }
    }

    @Test
    void aSmallStoreHasNone() throws IOException {
        try (RocksKvStore store = Stores.open(directory, false, Map.of())) {
            Stores.apply(store, Stores.put(MAIN, "k", "v"));
            try (StateSnapshot snapshot = store.snapshot()) {
                assertThat(snapshot.checkpoint()).isEmpty();
            }
        }
    }
}
