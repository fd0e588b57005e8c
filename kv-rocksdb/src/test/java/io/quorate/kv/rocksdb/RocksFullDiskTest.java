package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import io.quorate.api.internal.Shortage;
import io.quorate.kv.KvCursor;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStore;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.StateDigest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A store whose files cannot be written. Links to {@code /dev/full} stand in for a full disk. */
@Timeout(120)
@EnabledOnOs(OS.LINUX)
@Tag("slow")
final class RocksFullDiskTest {

    private static final Path FULL = Path.of("/dev/full");

    @TempDir
    Path directory;

    private final KvStore model = Stores.openInMemory();
    private final Random random = new Random(1);

    /** RocksDB replaces a missing IDENTITY when it opens for writes, through this temporary file. */
    private void fillBeforeOpening() throws IOException {
        Files.delete(directory.resolve("db-1/IDENTITY"));
        Files.createSymbolicLink(directory.resolve("db-1/000000.dbtmp"), FULL);
    }

    private void fillForTables(RocksKvStore store) throws IOException {
        // RocksDB would delete the links as obsolete files.
        store.database().keepFiles();
        for (int number = 1; number < 200; number++) {
            Path file = directory.resolve("db-1/%06d.sst".formatted(number));
            if (!Files.exists(file)) {
                Files.createSymbolicLink(file, FULL);
            }
        }
    }

    private void free() throws IOException {
        for (String name : Stores.names(directory.resolve("db-1"))) {
            if (Files.isSymbolicLink(directory.resolve("db-1").resolve(name))) {
                Files.deleteIfExists(directory.resolve("db-1").resolve(name));
            }
        }
    }

    private void write(KvStore store, int batches) {
        for (int batch = 0; batch < batches; batch++) {
            KvOperation[] operations = new KvOperation[1 + random.nextInt(30)];
            for (int i = 0; i < operations.length; i++) {
                String family = random.nextBoolean() ? Stores.MAIN : "b";
                operations[i] = random.nextInt(3) == 0
                        ? new KvOperation.Delete(family, key())
                        : new KvOperation.Put(family, key(), Bytes.utf8("v".repeat(random.nextInt(3) * 150)));
            }
            apply(store, operations);
        }
    }

    private Bytes key() {
        return Bytes.utf8("k" + random.nextInt(100));
    }

    private void apply(KvStore store, KvOperation... operations) {
        assertThat(Stores.apply(store, operations)).isEqualTo(Stores.apply(model, operations));
    }

    private void assertReadsAsTheModel(KvStore store) {
        assertThat(store.digest()).isEqualTo(model.digest());
        for (int i = 0; i < 100; i++) {
            Bytes one = key();
            Bytes two = key();
            Bytes begin = one.compareTo(two) < 0 ? one : two;
            Optional<Bytes> end = Optional.of(one.compareTo(two) < 0 ? two : one);
            RangeQuery range = new RangeQuery("b", begin, end, 7, random.nextBoolean(), false);
            assertThat(store.get("b", one)).isEqualTo(model.get("b", one));
            assertThat(store.range(range)).isEqualTo(model.range(range));
            assertThat(around(store, one)).isEqualTo(around(model, one));
        }
    }

    private void assertReadsUncachedKeysFromTheBacklog(KvStore store) {
        apply(store, Stores.put("b", "for get", "1"), Stores.put("b", "for a view", "2"));
        assertThat(Stores.get(store, "b", "for get")).contains("1");
        assertThat(around(store, Bytes.utf8("for a view"))).startsWith(Optional.of(Bytes.utf8("2")));
    }

    private static List<Object> around(KvStore store, Bytes key) {
        return store.read(view -> {
            List<Object> seen = new ArrayList<>(List.of(view.get("b", key)));
            KvCursor cursor = view.cursor("b");
            if (cursor.seekBelow(Optional.of(key))) {
                for (; cursor.isValid() && seen.size() < 5; cursor.next()) {
                    seen.add(new KvEntry(cursor.key(), cursor.value()));
                }
            }
            return seen;
        });
    }

    private static void assertTakesNoSnapshot(KvStore store) {
        assertThatThrownBy(() -> Stores.written(store)).matches(Shortage::isDiskFull);
    }

    @Test
    void aStoreOpensOnAFullDiskAndAppliesItsLogInMemory() throws IOException {
        try (KvStore store = Stores.open(directory, false)) {
            apply(store, Stores.create("b"));
            write(store, 20);
        }
        StateDigest durable = model.digest();
        fillBeforeOpening();
        try (KvStore store = Stores.open(directory, false)) {
            assertReadsAsTheModel(store);
            write(store, 50);
            assertReadsAsTheModel(store);
            assertReadsUncachedKeysFromTheBacklog(store);
            assertTakesNoSnapshot(store);
            try (StateSnapshot view = store.view();
                    StateSnapshot expected = model.view()) {
                write(store, 5);
                assertThat(bytes(view)).isEqualTo(bytes(expected));
            }
            assertThat(store.resumeWrites().orElseThrow().reason()).contains("No space left");
            assertThat(store.resumeWrites().orElseThrow().needsReopening()).isTrue();
        }
        try (KvStore store = Stores.open(directory, false)) {
            assertThat(store.resumeWrites()).isEmpty();
            assertThat(store.digest()).isEqualTo(durable);
        }
    }

    private static byte[] bytes(StateSnapshot state) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        state.writeTo(out);
        return out.toByteArray();
    }

    @Test
    void aFamilyThatACrashTookBackIsCreatedAgainOnAFullDisk(@TempDir Path other) throws IOException {
        Files.delete(directory);
        try (RocksKvStore store = Stores.open(other, false)) {
            Stores.apply(store, Stores.create("b"), Stores.put("b", "lost", "v"));
            Stores.crashed(store, other, directory);
        }
        fillBeforeOpening();
        try (KvStore store = Stores.open(directory, false)) {
            assertThat(store.resumeWrites()).isPresent();
            apply(store, Stores.create("b"));
            write(store, 5);
            assertReadsAsTheModel(store);
        }
    }

    @Test
    void aStoreWithItsOwnLogServesReadsOnAFullDiskAndTakesNoWrite() throws IOException {
        try (KvStore store = Stores.open(directory, true)) {
            apply(store, Stores.create("b"));
            write(store, 3);
        }
        fillBeforeOpening();
        try (KvStore store = Stores.open(directory, true)) {
            assertThatThrownBy(() -> Stores.apply(store, Stores.put("b", "k1", "not durable")))
                    .matches(Shortage::isDiskFull);
            assertReadsAsTheModel(store);
        }
    }

    @Test
    void writesGoOnAfterAFailedFlushAndReachTheDiskOnceItHasSpace() throws Exception {
        try (RocksKvStore store = Stores.open(directory, false, Map.of())) {
            apply(store, Stores.create("b"));
            write(store, 20);
            StateSnapshot earlier = store.snapshot();
            fillForTables(store);
            assertThatThrownBy(() -> bytes(earlier)).matches(Shortage::isDiskFull);
            earlier.close();
            write(store, 50);
            assertReadsAsTheModel(store);
            assertTakesNoSnapshot(store);
            assertThat(store.resumeWrites()).isPresent();
            free();
            while (store.resumeWrites().isPresent()) {
                Thread.sleep(20);
            }
            write(store, 5);
            assertReadsAsTheModel(store);
            Stores.written(store);
        }
        try (KvStore store = Stores.open(directory, false)) {
            assertReadsAsTheModel(store);
        }
    }

    @Test
    void aStoreIsReopenedOnlyWhenItsWritesFitAndRocksDbHasNotResumed() {
        AtomicLong now = new AtomicLong();
        Reopening reopening = new Reopening(directory, now::get);
        assertThat(reopening.isDue(false, 1 << 20, 2 << 20)).isFalse();
        assertThat(reopening.isDue(true, 1 << 20, 1 << 30)).isFalse();
        now.addAndGet(TimeUnit.MINUTES.toNanos(1));
        assertThat(reopening.isDue(true, 1 << 20, 1 << 30)).isTrue();
        assertThat(directory).isEmptyDirectory();
        assertThat(new Reopening(directory.resolve("unwritable"), now::get).isDue(false, 0, 1 << 30))
                .isFalse();
    }

    @Test
    void readsAndWritesWaitForFileDescriptors() throws IOException {
        // Sizing the compiler's threads reads files, whose descriptors would be free a moment
        // later.
        String start = "ulimit -n 512 && exec \"$0\" -XX:-UseDynamicNumberOfCompilerThreads \"$@\"";
        List<String> limited = List.of("/bin/sh", "-c", start);
        List<String> lines = new ArrayList<>();
        try (ChildProcess child = new ChildProcess(limited, WithoutDescriptors.class, directory.toString())) {
            for (String line = child.line(); line != null; line = child.line()) {
                lines.add(line);
            }
        }
        assertThat(lines)
                .containsSubsequence("get: 100", "range: 200", "cursor: 200", "written: v", "needs reopening: true");
    }
}
