package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvOperation;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.VersionedStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;

/** What was deleted long ago costs readers nothing: RocksDB counts the deleted entries that a read passes over. */
class DeletedHistoryTest {

    private static final int KEYS = 3_000;

    @TempDir
    Path scratch = Path.of("");

    private RocksKvStore store;
    private VersionedStore versions;

    @BeforeEach
    void loadManyKeys() throws IOException {
        store = Stores.open(scratch.resolve("store"), false, Map.of());
        versions = new VersionedStore(store, new KeptWindow(20, 1L << 40));
        List<PositionedCommand> commands = new ArrayList<>();
        for (int i = 0; i < 2 * KEYS; i++) {
            // Keys under 'a' first, then others behind them.
            String key = (i < KEYS ? "a" : "b") + (10_000 + i);
            KvOperation put = Stores.put(Stores.MAIN, key, "value");
            commands.add(new PositionedCommand(i + 1, new KvCommand(new KvCommand.Write(put), Optional.empty(), 0)));
        }
        // A snapshot has no packs, so each of these versions is deleted entry by entry.
        VersionedStore unpacked = new VersionedStore(store);
        unpacked.apply(commands.subList(0, KEYS));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (StateSnapshot snapshot = unpacked.snapshot()) {
            snapshot.writeTo(out);
        }
        versions.restore(KEYS, new ByteArrayInputStream(out.toByteArray()));
        versions.apply(commands.subList(KEYS, 2 * KEYS));
        store.database().rocksDb().setPerfLevel(PerfLevel.ENABLE_COUNT);
    }

    @AfterEach
    void close() {
        store.database().rocksDb().setPerfLevel(PerfLevel.DISABLE);
        store.close();
    }

    private long passedOver(Runnable read) {
        RocksDB db = store.database().rocksDb();
        db.getPerfContext().reset();
        read.run();
        return db.getPerfContext().getInternalDeleteSkippedCount();
    }

    @Test
    void readOfAKeyAtAVersionPassesOverNoHistoryOfOthers() {
        long version = versions.appliedPosition() - 5;

        long passed = passedOver(() -> assertThat(versions.get("default", Bytes.utf8("a10000"), version))
                .contains(Bytes.utf8("value")));

        assertThat(passed).isLessThan(10);
    }

    @Test
    void readOfARangeAtAVersionPassesOverNoDeletedHistory() {
        long version = versions.appliedPosition() - 5;
        RangeQuery query = new RangeQuery("default", Bytes.EMPTY, Optional.empty(), 10, false, false);

        long passed = passedOver(() -> {
            RangeResult result = versions.range(query, version);
            assertThat(result.entries()).hasSize(10);
        });

        assertThat(passed).isLessThan(10);
    }
}
