package com.example.inventory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.example.inventory.Inventory.Change;
import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.store.rocksdb.RocksStore;
import io.quorate.testgroup.TestGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;

/** Three replicas in one process, each with its own RocksDB. */
class InventoryTest {

    @RegisterExtension
    final TestGroup<Change, Long, Inventory> group =
            TestGroup.onDisk(folder -> new Inventory(folder.resolve("stock")));

    @Test
    void stockAndKeysSurviveARestartOfAll() {
        assertEquals(10, submit(group, "delivery", 10));
        Throwable refusal = assertThrows(CompletionException.class, () -> submit(group, "order", -11));
        assertEquals("not enough apples", refusal.getCause().getMessage());

        for (NodeId node : group.nodes()) {
            group.restart(node);
        }

        assertEquals(10, submit(group, "delivery", 10));
        assertEquals(11, submit(group, "another delivery", 1));
    }

    @Test
    void aGroupBeginsWithAnExistingDatabase(@TempDir Path existing) throws Exception {
        try (RocksDB plain = RocksDB.open(existing.toString())) {
            plain.put(Bytes.utf8("apples").toByteArray(), Bytes.utf8("7").toByteArray());
        }

        try (var imported = TestGroup.onDisk(folder -> importInto(folder, existing))) {
            assertEquals(8, submit(imported, "delivery", 1));
        }
    }

    private static Inventory importInto(Path folder, Path existing) throws IOException {
        RocksStore.importDatabase(existing, folder.resolve("stock"));
        return new Inventory(folder.resolve("stock"));
    }

    private static long submit(TestGroup<Change, Long, Inventory> group, String key, long apples) {
        return group.client().submit(key, new Change(apples, "apples")).toCompletableFuture().join();
    }
}
