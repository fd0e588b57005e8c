package io.quorate.server.observe;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.quorate.admin.json.Json;
import io.quorate.api.Bytes;
import io.quorate.api.HostPort;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvTls;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.ProcessLimits;
import io.quorate.server.thread.DaemonThreads;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens for HTTP, and hands requests to a {@link Responder}. */
final class HttpFrontEnd implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HttpFrontEnd.class);

    private static final int THREADS = 4;
    private static final int WAITING_MAX = 64;

    private static final int REQUEST_SECONDS_MAX = 10;

    /** How often the JDK checks for requests that have timed out. Each check wakes an idle node. */
    private static final int TIMER_MILLIS = 5_000;

    static {
        // A client that sends its request byte by byte must not hold a thread. The JDK
        // reads these properties only once.
        setDefault("sun.net.httpserver.maxReqTime", REQUEST_SECONDS_MAX);
        setDefault("sun.net.httpserver.maxRspTime", REQUEST_SECONDS_MAX);
        setDefault("sun.net.httpserver.timerMillis", TIMER_MILLIS);
        setDefault("jdk.httpserver.maxConnections", ProcessLimits.current().httpConnections());
    }

    private final HttpServer server;
    private final ThreadPoolExecutor threads;
    private final String host;
    private final Responder pages;

    /**
     * Starts to listen at the node's HTTP address.
     *
     * @throws IllegalStateException if the node cannot listen there
     */
    HttpFrontEnd(NodeConfig config, Optional<KvTls> clientTls, Responder pages) {
        String address = config.httpAddress();
        Optional<KvTls> tls = clientTls.filter(files -> config.httpTls());
        HostPort listen = HostPort.findLenient(address).orElseThrow();
        this.host = listen.host();
        this.pages = pages;
        try {
            server = listen(new InetSocketAddress(InetAddress.getByName(host), listen.port()), tls);
        } catch (IOException e) {
            throw new IllegalStateException(
                    "cannot show the node over HTTP at "
                            + address
                            + ": "
                            + e.getMessage()
                            + "; set another address with http.listen, or http.listen = off",
                    e);
        }
        threads =
                new ThreadPoolExecutor(
                        THREADS,
                        THREADS,
                        30,
                        TimeUnit.SECONDS,
                        new ArrayBlockingQueue<>(WAITING_MAX),
                        DaemonThreads.named("http-" + server.getAddress()));
        threads.allowCoreThreadTimeOut(true);
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    private static HttpServer listen(InetSocketAddress address, Optional<KvTls> tls)
            throws IOException {
        if (tls.isEmpty()) {
            return HttpServer.create(address, 0);
        }
        HttpsServer secured = HttpsServer.create(address, 0);
        secured.setHttpsConfigurator(new HttpsConfigurator(tls.get().sslContext()));
        return secured;
    }

    private static void setDefault(String property, int value) {
        if (System.getProperty(property) == null) {
            System.setProperty(property, String.valueOf(value));
        }
    }

    /** The address at which it listens, {@code host:port}. */
    String address() {
        return new HostPort(host, server.getAddress().getPort()).toString();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Reply reply;
            try {
                reply = pages.answer(request(exchange));
            } catch (RuntimeException e) {
                LOG.warn("{} failed", exchange.getRequestURI().getPath(), e);
                reply = Reply.text(500, "the node could not answer: " + e);
            }
            send(exchange, reply);
        }
    }

    private static Request request(HttpExchange exchange) {
        @Nullable String host = exchange.getRequestHeaders().getFirst("Host");
        InetAddress from = exchange.getRemoteAddress().getAddress();
        return new Request(
                exchange.getRequestMethod().toUpperCase(Locale.ROOT),
                exchange.getRequestURI().getPath(),
                exchange.getRequestURI().getRawQuery(),
                host == null ? "" : host,
                new KvCaller(
                        Optional.of(from),
                        Optional.empty(),
                        HttpToken.in(exchange.getRequestHeaders().getFirst("Authorization")),
                        false));
    }

    private static void send(HttpExchange exchange, Reply reply) throws IOException {
        byte[] body = reply.body().toByteArray();
        exchange.getResponseHeaders().set("Content-Type", reply.contentType());
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        reply.headers().forEach(exchange.getResponseHeaders()::set);
        exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
        exchange.getResponseHeaders()
                .set(
                        "Content-Security-Policy",
                        "default-src 'self'; img-src data:; frame-ancestors 'none'");
        boolean head = exchange.getRequestMethod().equalsIgnoreCase("HEAD");
        exchange.sendResponseHeaders(reply.status(), head || body.length == 0 ? -1 : body.length);
        if (!head && body.length > 0) {
            try (OutputStream out = exchange.getResponseBody()) {
                out.write(body);
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }

    /** Answers requests. */
    interface Responder {
        Reply answer(Request request);
    }

    /**
     * A request.
     *
     * @param method in upper case
     * @param path decoded
     * @param query the text after the question mark, not decoded; null if there is none
     * @param host the {@code Host} header
     * @param caller the client
     */
    record Request(
            String method, String path, @Nullable String query, String host, KvCaller caller) {

        /** Whether the request comes from this machine. */
        boolean isFromLoopback() {
            return caller.address().filter(InetAddress::isLoopbackAddress).isPresent();
        }
    }

    /**
     * A reply.
     *
     * @param headers headers in addition to those of every reply
     */
    record Reply(int status, String contentType, Bytes body, Map<String, String> headers) {

        Reply(int status, String contentType, Bytes body) {
            this(status, contentType, body, Map.of());
        }

        Reply with(String header, String value) {
            return new Reply(status, contentType, body, Map.of(header, value));
        }

        static Reply text(int status, String text) {
            return new Reply(status, "text/plain; charset=utf-8", Bytes.utf8(text + "\n"));
        }

        static Reply json(Json json) {
            return new Reply(200, "application/json; charset=utf-8", Bytes.utf8(json + "\n"));
        }
    }
}
