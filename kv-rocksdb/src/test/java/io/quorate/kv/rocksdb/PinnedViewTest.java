package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Settings;
import io.quorate.kv.KvContents;
import io.quorate.kv.KvStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

final class PinnedViewTest {

    @Test
    void aLongReadDoesNotKeepCompactedFilesOnTheDisk(@TempDir Path directory) throws IOException {
        String value = "v".repeat((int) PinnedView.ITERATOR_BYTES / 2);
        try (KvStore store = Stores.open(directory, false, Map.of())) {
            for (int i = 0; i < 5; i++) {
                Stores.apply(store, Stores.put(Stores.MAIN, "k" + i, value));
            }
        }
        RocksTuning tuning = RocksTuning.of(Settings.defaults(new RocksKvStoreProvider()), false);
        RocksDatabase database = DatabaseOpening.writable(directory.resolve("db-1"), tuning);
        RocksDB db = database.rocks().rocksDb();
        ColumnFamilyHandle family =
                Family.find(database.families(), Stores.MAIN).handle();
        Path table = Path.of(
                db.getColumnFamilyMetaData(family)
                        .levels()
                        .get(0)
                        .files()
                        .get(0)
                        .path(),
                db.getColumnFamilyMetaData(family)
                        .levels()
                        .get(0)
                        .files()
                        .get(0)
                        .fileName());
        List<String> seen = new ArrayList<>();
        try (PinnedView view = database.view(5, false)) {
            view.forEach(new KvContents.Visitor() {
                @Override
                public void columnFamily(String name) {}

                @Override
                public void entry(Bytes key, Bytes stored) throws IOException {
                    if (seen.isEmpty()) {
                        overwriteAndCompact(db, family);
                    }
                    seen.add(key.toUtf8() + (Files.exists(table) ? " kept" : " freed"));
                    assertThat(stored.size()).isEqualTo(value.length());
                }
            });
        } finally {
            database.close();
        }
        assertThat(seen).hasSize(5).startsWith("k0 kept").endsWith("k4 freed");
    }

    private static void overwriteAndCompact(RocksDB db, ColumnFamilyHandle family) throws IOException {
        try {
            db.put(family, Bytes.utf8("k3").toByteArray(), new byte[1]);
            db.compactRange(family);
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }
}
