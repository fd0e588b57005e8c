package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.KvContents;
import io.quorate.kv.KvDigest;
import io.quorate.kv.StateDigest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;

/** A loaded database is whole and durable, whichever way its families take into it. */
final class DatabaseLoaderTest {

    private static final int VALUE_BYTES = 4 << 10;
    private static final int SMALL = DatabaseLoader.SMALL_BYTES_MAX / VALUE_BYTES / 2;
    private static final int LARGE = 4 * SMALL;

    /** A table file ends after about this many entries. */
    private static final int TABLE = 3 * SMALL;

    @TempDir
    Path scratch;

    private Path directory;
    private RocksTuning tuning;

    /** A state with this many entries in each family. */
    private record State(Map<String, Integer> sizes) implements KvContents {
        @Override
        public long position() {
            return 7;
        }

        @Override
        public void forEach(Visitor visitor) throws IOException {
            for (Map.Entry<String, Integer> family : new TreeMap<>(sizes).entrySet()) {
                visitor.columnFamily(family.getKey());
                for (int i = 0; i < family.getValue(); i++) {
                    byte[] value = new byte[VALUE_BYTES];
                    value[0] = (byte) (i + family.getKey().hashCode());
                    visitor.entry(Bytes.utf8(String.valueOf(1_000_000 + i)), Bytes.wrap(value));
                }
            }
        }
    }

    @BeforeEach
    void prepare() throws IOException {
        try (RocksKvStore store = Stores.open(scratch.resolve("other"), false, Map.of())) {
            tuning = store.tuning();
        }
        directory = Files.createDirectory(scratch.resolve("db"));
    }

    private DatabaseLoader loader() {
        return new DatabaseLoader(directory, tuning, (long) TABLE * VALUE_BYTES);
    }

    /** Closes the database without a flush, as a crash would, and opens it again. */
    private void finishAndCheck(DatabaseLoader loader, State state) throws IOException {
        RocksDatabase loaded = loader.finish(state.position());
        long unflushed = unflushedEntries(loaded.rocks());
        loaded.close();
        assertThat(unflushed).isZero();
        assertThat(Stores.files(directory, ".part")).isEmpty();
        assertThat(storedDigest()).isEqualTo(KvDigest.of(state));
    }

    private static long unflushedEntries(NativeDatabase db) throws IOException {
        long entries = 0;
        for (ColumnFamilyHandle family : db.handles().values()) {
            entries += FamilyLoad.of(db, family).memtableEntries();
        }
        return entries;
    }

    private StateDigest storedDigest() throws IOException {
        RocksDatabase stored = DatabaseOpening.readOnly(directory, tuning);
        try (PinnedView view = stored.view(stored.position(), false)) {
            return KvDigest.of(view.portable());
        } finally {
            stored.close();
        }
    }

    private void load(State state) throws IOException {
        try (DatabaseLoader loader = loader()) {
            state.forEach(loader);
            finishAndCheck(loader, state);
        }
    }

    @Test
    void smallFamiliesAreFlushed() throws IOException {
        load(new State(Map.of("a", SMALL, "b", 0, Stores.MAIN, 1, "e", SMALL)));
    }

    @Test
    void largeFamiliesLieBetweenSmallOnes() throws IOException {
        load(new State(Map.of("a", 1, "b", LARGE, "c", SMALL, Stores.MAIN, 2 * TABLE, "e", LARGE)));
    }

    @Test
    void manySmallFamiliesDoNotAllWaitInMemory() throws IOException {
        Map<String, Integer> sizes = new TreeMap<>(Map.of(Stores.MAIN, LARGE));
        for (int i = 0; i < DatabaseLoader.WAITING_BYTES_MAX / VALUE_BYTES / SMALL + 2; i++) {
            sizes.put("f" + i, SMALL);
        }
        State state = new State(sizes);
        try (DatabaseLoader loader = loader()) {
            state.forEach(loader);
            assertThat(Stores.files(directory, ".part")).as("tables that wait").isEmpty();
            finishAndCheck(loader, state);
        }
    }

    @Test
    void familyOfManyTablesIsIngestedInSteps() throws IOException {
        int entries = (DatabaseLoader.WAITING_TABLES_MAX + 1) * TABLE + 1;
        State state = new State(Map.of("a", 1, Stores.MAIN, entries, "e", 1));
        try (DatabaseLoader loader = loader()) {
            state.forEach(loader);
            assertThat(Stores.files(directory, ".part")).as("tables that wait").hasSize(2);
            finishAndCheck(loader, state);
        }
    }

    @Test
    void failedCreationIsReported() throws IOException {
        NativeDatabase.create(directory, tuning).close();
        try (DatabaseLoader loader = loader()) {
            loader.createDefaultFamily();
            assertThatThrownBy(() -> loader.finish(1))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("cannot be created");
        }
    }

    /** Its directory is deleted next, so nothing may still create files there. */
    @Test
    void closingAtOnceWaitsForTheCreation() throws IOException {
        loader().close();

        assertThat(directory.resolve("CURRENT")).exists();
        NativeDatabase.open(directory, tuning).close();
    }
}
