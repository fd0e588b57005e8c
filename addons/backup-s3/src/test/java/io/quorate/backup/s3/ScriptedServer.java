package io.quorate.backup.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsServer;
import io.quorate.api.Settings;
import io.quorate.backup.store.ObjectStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** An HTTP server on loopback for the faults that a real store does not make on demand. */
final class ScriptedServer implements AutoCloseable {
    record Request(URI uri, Headers headers, String body) {}

    final List<Request> requests = new CopyOnWriteArrayList<>();
    final CountDownLatch hanging = new CountDownLatch(1);

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Queue<HttpHandler> script = new ArrayDeque<>();

    ScriptedServer() throws IOException {
        this(HttpServer.create());
    }

    ScriptedServer(HttpServer server) throws IOException {
        this.server = server;
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", exchange -> nextStep().handle(exchange));
        answers(reply(200, ""));
        server.start();
    }

    /** Each step answers one request, and the last one all further ones. */
    synchronized void answers(HttpHandler... steps) {
        script.clear();
        script.addAll(List.of(steps));
    }

    private synchronized HttpHandler nextStep() {
        return script.size() > 1 ? script.remove() : script.element();
    }

    String endpoint() {
        return (server instanceof HttpsServer ? "https" : "http")
                + "://127.0.0.1:"
                + server.getAddress().getPort();
    }

    /** A store that leads here, with the given environment in place of the process's. */
    ObjectStore store(Map<String, String> settings, Map<String, String> environment) {
        Map<String, String> given = new HashMap<>(settings);
        given.putIfAbsent("endpoint", endpoint());
        return new S3Store(
                S3Location.of("s3://bucket/p"), new S3Settings(Settings.of(new S3StoreProvider(), given), environment));
    }

    HttpHandler reply(int status, String body, String... headers) {
        return exchange -> {
            requests.add(new Request(
                    exchange.getRequestURI(),
                    exchange.getRequestHeaders(),
                    new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
            for (int i = 0; i < headers.length; i += 2) {
                exchange.getResponseHeaders().add(headers[i], headers[i + 1]);
            }
            exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
            exchange.close();
        };
    }

    HttpHandler error(int status, String code, String... headers) {
        return reply(status, "<Error><Code>" + code + "</Code><Message>Its\nwords</Message></Error>", headers);
    }

    /** Reads nothing, and answers nothing. */
    HttpHandler hang() {
        return exchange -> {
            hanging.countDown();
            try {
                closed.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        };
    }

    /** Sends the first byte of a body, and goes on with {@code rest}. */
    static HttpHandler begin(HttpHandler rest) {
        return exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write('<');
            exchange.getResponseBody().flush();
            rest.handle(exchange);
        };
    }

    /** Closes the connection. */
    static HttpHandler drop() {
        return exchange -> {
            throw new IOException("dropped");
        };
    }

    @Override
    public void close() {
        closed.countDown();
        server.stop(0);
        threads.shutdown();
    }
}
