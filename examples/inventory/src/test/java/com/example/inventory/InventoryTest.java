package com.example.inventory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.api.Bytes;
import io.quorate.api.EngineEvent;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three replicas in one process, each with its own RocksDB. */
@Timeout(120)
class InventoryTest {

    private record Node(Inventory inventory, Replica replica) {}

    @TempDir Path folder;

    private final String name = UUID.randomUUID().toString();
    private final List<Member> members = Member.voters(name + "-1", name + "-2", name + "-3");
    private final List<EngineEvent.Kind> events = new CopyOnWriteArrayList<>();
    private final Map<Integer, Node> nodes = new TreeMap<>();

    @AfterEach
    void stopAll() {
        List.copyOf(nodes.keySet()).forEach(this::stop);
    }

    private void start(int... ids) throws IOException {
        for (int id : ids) {
            Inventory inventory = new Inventory(folder.resolve("stock-" + id));
            Replica replica =
                    Replica.builder(NodeId.of(id), members, folder.resolve("log-" + id), inventory)
                            .engine("raft", Map.of("kept_entries", "1"))
                            .listener(event -> events.add(event.kind()))
                            .limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofMinutes(1)))
                            .start();
            nodes.put(id, new Node(inventory, replica));
        }
    }

    private void stop(int id) {
        Node node = nodes.remove(id);
        node.replica.close();
        node.inventory.close();
    }

    private String submit(int id, String key, String command) {
        return nodes.get(id)
                .replica
                .submit(key, Bytes.utf8(command))
                .toCompletableFuture()
                .join()
                .toUtf8();
    }

    private long apples(int id) {
        Node node = nodes.get(id);
        return node.replica
                .read(() -> node.inventory.stockOf("apples"))
                .toCompletableFuture()
                .join();
    }

    private void snapshot(int id) {
        apples(id);
        nodes.get(id).replica.engine().snapshot().toCompletableFuture().join();
    }

    @Test
    void keysSurviveARestartOfAll() throws IOException {
        start(1, 2, 3);
        assertEquals("10", submit(1, "delivery", "10 apples"));
        assertEquals("refused", submit(2, "large order", "-11 apples"));
        stopAll();

        start(1, 2, 3);

        assertEquals("10", submit(3, "delivery", "10 apples"));
        assertEquals(10, apples(2));
    }

    @Test
    void aLateReplicaGetsTheFilesWithTheKeys() throws IOException {
        start(1, 2);
        for (int i = 0; i < 50; i++) {
            submit(1, "delivery " + i, "1 apples");
        }
        snapshot(1);
        snapshot(2);

        start(3);

        assertEquals("1", submit(3, "delivery 0", "1 apples"));
        assertEquals(50, apples(3));
        assertTrue(events.contains(EngineEvent.Kind.SNAPSHOT_INSTALLED));
    }

    @Test
    void aSnapshotWritesOnlyTheNewFiles() throws IOException {
        start(1, 2);
        Random random = new Random(1);
        for (int i = 0; i < 100; i++) {
            String item =
                    random.ints(5_000, 'a', 'z')
                            .mapToObj(Character::toString)
                            .collect(Collectors.joining());
            submit(1, "delivery " + i, "1 " + item);
        }
        snapshot(1);
        Map<Path, Long> before = storedFiles();

        submit(1, "small", "1 apples");
        snapshot(1);

        Map<Path, Long> added = storedFiles();
        added.keySet().removeAll(before.keySet());
        long bytes = added.values().stream().mapToLong(size -> size).sum();
        assertTrue(bytes > 0 && bytes < 100_000, added::toString);
    }

    /** The files in the first replica's own folder, with their sizes. */
    private Map<Path, Long> storedFiles() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("log-1"))) {
            return files.collect(Collectors.toMap(file -> file, file -> file.toFile().length()));
        }
    }
}
