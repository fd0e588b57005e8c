package com.example.shards;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReplacementStatus.Failure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A {@link StoreNode} behind HTTP on localhost. Its arguments are its ID, its folder, its HTTP
 * port, and the addresses of all nodes.
 */
public final class StoreServer implements AutoCloseable {

    /** The HTTP status for a key whose shard is on other nodes. */
    static final int MISDIRECTED = 421;

    private record Response(int status, String text) {}

    private final StoreNode node;
    private final HttpServer http;
    private final ExecutorService threads = Executors.newCachedThreadPool();

    StoreServer(StoreNode node, int port) throws IOException {
        this.node = node;
        this.http = HttpServer.create(new InetSocketAddress("localhost", port), 0);
        http.createContext("/", this::serve);
        http.setExecutor(threads);
        http.start();
    }

    public static void main(String[] args) throws IOException {
        if (args.length < 3 + StoreNode.FOUNDERS) {
            System.err.println(
                    "arguments: ID FOLDER HTTP_PORT, and the addresses of at least five nodes");
            System.exit(2);
        }
        List<Member> nodes = Member.voters(Arrays.copyOfRange(args, 3, args.length));
        StoreServer server =
                new StoreServer(
                        new StoreNode(NodeId.parse(args[0]), nodes, Path.of(args[1])),
                        Integer.parseInt(args[2]));
        Runtime.getRuntime().addShutdownHook(new Thread(server::close));
    }

    int port() {
        return http.getAddress().getPort();
    }

    private void serve(HttpExchange exchange) throws IOException {
        Response response;
        try {
            response = respond(exchange);
        } catch (IllegalArgumentException e) {
            response = new Response(400, e.getMessage() + "\n");
        } catch (RuntimeException e) {
            response = new Response(503, e.getMessage() + "\n");
        }
        byte[] body = response.text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(response.status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private Response respond(HttpExchange exchange) throws IOException {
        String[] path = exchange.getRequestURI().getPath().split("/", 3);
        String body =
                new String(
                        exchange.getRequestBody().readNBytes(4 * Shard.LENGTH_MAX),
                        StandardCharsets.UTF_8);
        if (path.length < 3
                || path[2].contains("\n")
                || Math.max(path[2].length(), body.length()) > Shard.LENGTH_MAX) {
            return new Response(
                    400,
                    "use /keys/KEY, /shards/NUMBER or /lost/ID, with at most 16000 characters\n");
        }
        String requestId =
                Objects.requireNonNullElse(
                        exchange.getRequestHeaders().getFirst("Idempotency-Key"),
                        UUID.randomUUID().toString());
        switch (exchange.getRequestMethod() + " " + path[1]) {
            case "PUT keys" -> {
                return await(node.put(requestId, path[2], body));
            }
            case "GET keys" -> {
                return await(node.get(path[2]));
            }
            case "PUT shards" -> node.takeOver(Integer.parseInt(path[2]), NodeId.parse(body));
            case "PUT lost" -> {
                Map<Integer, Failure> failed = node.replace(NodeId.parse(path[2]));
                return failed.isEmpty() ? new Response(200, "") : new Response(503, failed + "\n");
            }
            case "DELETE shards" -> node.drop(Integer.parseInt(path[2]));
            default ->
                    throw new IllegalArgumentException(
                            "keys take GET and PUT; shards take PUT and DELETE; lost takes PUT");
        }
        return new Response(200, "");
    }

    private static Response await(Optional<CompletionStage<String>> result) {
        return result.map(
                        stage ->
                                new Response(
                                        200,
                                        Objects.toString(stage.toCompletableFuture().join(), "")))
                .orElse(new Response(MISDIRECTED, "this key is on other nodes\n"));
    }

    @Override
    public void close() {
        http.stop(0);
        node.close();
        threads.shutdown();
    }
}
