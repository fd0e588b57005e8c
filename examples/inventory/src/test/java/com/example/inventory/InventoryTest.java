package com.example.inventory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.example.inventory.Inventory.Change;
import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedReplica;
import io.quorate.store.rocksdb.RocksStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;

/** Three replicas in one process, each with its own RocksDB. */
@Timeout(120)
class InventoryTest {

    private record Node(Inventory inventory, TypedReplica<Change, Long> replica) {}

    @TempDir Path folder;

    private final String name = UUID.randomUUID().toString();
    private final List<Member> members = Member.voters(name + "-1", name + "-2", name + "-3");
    private final Map<Integer, Node> nodes = new TreeMap<>();

    @AfterEach
    void stopAll() {
        for (Node node : nodes.values()) {
            node.replica.close();
            node.inventory.close();
        }
    }

    private void start(int... ids) throws IOException {
        for (int id : ids) {
            Inventory inventory = new Inventory(folder.resolve("stock-" + id));
            Replica replica =
                    Replica.builder(NodeId.of(id), members, folder.resolve("log-" + id), inventory)
                            .limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofMinutes(1)))
                            .start();
            nodes.put(id, new Node(inventory, replica.typed(inventory)));
        }
    }

    private long submit(int id, String key, long apples) {
        return nodes.get(id)
                .replica
                .submit(key, new Change(apples, "apples"))
                .toCompletableFuture()
                .join();
    }

    private long apples(int id) {
        Node node = nodes.get(id);
        return node.replica
                .read(() -> node.inventory.stockOf("apples"))
                .toCompletableFuture()
                .join();
    }

    @Test
    void stockAndKeysSurviveARestartOfAll() throws IOException {
        start(1, 2, 3);
        assertEquals(10, submit(1, "delivery", 10));
        Throwable refusal = assertThrows(CompletionException.class, () -> submit(2, "order", -11));
        assertEquals("not enough apples", refusal.getCause().getMessage());
        stopAll();

        start(1, 2, 3);

        assertEquals(10, submit(3, "delivery", 10));
        assertEquals(10, apples(2));
    }

    @Test
    void aGroupBeginsWithAnExistingDatabase() throws Exception {
        Path existing = folder.resolve("existing");
        try (RocksDB plain = RocksDB.open(existing.toString())) {
            plain.put(Bytes.utf8("apples").toByteArray(), Bytes.utf8("7").toByteArray());
        }
        for (int id = 1; id <= 3; id++) {
            RocksStore.importDatabase(existing, folder.resolve("stock-" + id));
        }

        start(1, 2, 3);

        assertEquals(8, submit(1, "delivery", 1));
        assertEquals(8, apples(3));
    }
}
