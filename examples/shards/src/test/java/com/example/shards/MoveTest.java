package com.example.shards;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
class MoveTest {

    /** A key of shard 1, which begins on the nodes 2, 3 and 4. */
    private static final String KEY = "A";

    @TempDir Path folder;

    private final HttpClient http = HttpClient.newHttpClient();
    private final List<StoreServer> servers = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        servers.forEach(StoreServer::close);
    }

    @Test
    void aReplicaMovesToANewNodeUnderLoad() throws IOException {
        List<Member> all = Member.voters(unusedAddresses(StoreNode.FOUNDERS + 1));
        for (int id = 1; id <= StoreNode.FOUNDERS; id++) {
            start(id, all.subList(0, StoreNode.FOUNDERS));
        }
        put("0");
        AtomicBoolean isMoved = new AtomicBoolean();
        CompletableFuture<Integer> load = CompletableFuture.supplyAsync(() -> countUntil(isMoved));

        start(6, all);
        assertEquals(200, send(6, "PUT", "/shards/1", "2", "").statusCode());
        assertEquals(200, send(2, "DELETE", "/shards/1", "", "").statusCode());
        isMoved.set(true);

        String last = Integer.toString(load.join());
        assertEquals(StoreServer.MISDIRECTED, send(2, "GET", "/keys/" + KEY, "", "").statusCode());
        // With node 3 gone, the new node is part of every majority.
        servers.remove(2).close();
        assertEquals(last, put("end"));
    }

    @Test
    void aNewNodeReplacesALostOne() throws IOException {
        List<Member> all = Member.voters(unusedAddresses(StoreNode.FOUNDERS + 1));
        for (int id = 1; id <= all.size(); id++) {
            start(id, all);
        }
        put("before");
        servers.remove(1).close();

        // The new node is now the fifth of those that run.
        assertEquals("", send(5, "PUT", "/lost/2", "", "").body());

        assertEquals("before", send(5, "GET", "/keys/" + KEY, "", "").body().strip());
    }

    /** Each write returns the one before it, so none is lost or applied twice. */
    private int countUntil(AtomicBoolean isDone) {
        int count = 0;
        do {
            assertEquals(Integer.toString(count), put(Integer.toString(++count)));
        } while (!isDone.get());
        return count;
    }

    /** Tries the nodes in turn, with one idempotency key. */
    private String put(String value) {
        String requestId = UUID.randomUUID().toString();
        for (int i = 0; i < 3 * servers.size(); i++) {
            HttpResponse<String> response =
                    send(i % servers.size() + 1, "PUT", "/keys/" + KEY, value, requestId);
            if (response.statusCode() == 200) {
                return response.body();
            }
        }
        throw new AssertionError("no node has written " + value);
    }

    private void start(int id, List<Member> nodes) throws IOException {
        servers.add(
                new StoreServer(
                        new StoreNode(NodeId.of(id), nodes, folder.resolve("node-" + id)), 0));
    }

    private HttpResponse<String> send(
            int node, String method, String path, String body, String requestId) {
        HttpRequest request =
                HttpRequest.newBuilder(
                                URI.create(
                                        "http://localhost:" + servers.get(node - 1).port() + path))
                        .header("Idempotency-Key", requestId)
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    }

    /**
     * The ports are below the ephemeral range, so that no connection takes one before its node
     * starts.
     */
    private static String[] unusedAddresses(int count) {
        return ThreadLocalRandom.current()
                .ints(7_000, 10_000)
                .distinct()
                .filter(MoveTest::isUnused)
                .limit(count)
                .mapToObj(port -> "localhost:" + port)
                .toArray(String[]::new);
    }

    private static boolean isUnused(int port) {
        try (ServerSocket socket = new ServerSocket(port)) {
            return socket.isBound();
        } catch (IOException inUse) {
            return false;
        }
    }
}
