package io.quorate.admin.page;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.quorate.admin.access.Caller;
import io.quorate.api.HostPort;
import io.quorate.support.ThreadSet;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens for HTTP, and hands the requests to a function. It sets none of the JDK's properties for HTTP servers, since
 * they would also apply to an application's own servers.
 */
public final class HttpFrontEnd implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HttpFrontEnd.class);

    private static final int THREADS = 4;
    private static final int WAITING_MAX = 64;

    /** The longest time for receiving a request, answering it, and sending the reply. */
    private static final Duration EXCHANGE_MAX = Duration.ofSeconds(20);

    private final HttpServer server;
    private final ThreadSet threads = new ThreadSet();
    private final ThreadPoolExecutor exchanges;
    private final ScheduledExecutorService timer;
    private final String host;
    private final Function<Request, Reply> pages;

    /**
     * Starts to listen.
     *
     * @param address {@code host:port}
     * @param pages answers a request; it may block for a few seconds
     * @throws IOException if it cannot listen there
     */
    public HttpFrontEnd(String address, Optional<SSLContext> tls, Function<Request, Reply> pages) throws IOException {
        this(address, tls, pages, EXCHANGE_MAX);
    }

    HttpFrontEnd(String address, Optional<SSLContext> tls, Function<Request, Reply> pages, Duration exchangeMax)
            throws IOException {
        HostPort listen =
                HostPort.findLenient(address).orElseThrow(() -> new IOException("the address is not host:port"));
        this.host = listen.host();
        this.pages = pages;
        server = listen(new InetSocketAddress(InetAddress.getByName(host), listen.port()), tls);
        String name = "http-" + server.getAddress().getPort();
        timer = threads.newTimer(name);
        exchanges = new ThreadPoolExecutor(
                THREADS, THREADS, 30, TimeUnit.SECONDS, new ArrayBlockingQueue<>(WAITING_MAX), threads.factory(name));
        exchanges.allowCoreThreadTimeOut(true);
        server.setExecutor(exchange -> exchanges.execute(() -> runWithin(exchangeMax, exchange)));
        server.createContext("/", this::handle);
        // The server's own thread is a daemon only if a daemon starts it.
        CompletableFuture.runAsync(server::start, exchanges).join();
    }

    /**
     * Interrupts an exchange that takes too long, which closes its connection. A client that sends or receives byte by
     * byte must not hold a thread.
     */
    private void runWithin(Duration limit, Runnable exchange) {
        CompletableFuture<Boolean> late = new CompletableFuture<>();
        // The time begins within the task: one that is cancelled before it runs would leave its connection open.
        FutureTask<Boolean> running = new FutureTask<>(() -> {
            Future<?> timeout = timer.schedule(() -> late.complete(true), limit.toNanos(), TimeUnit.NANOSECONDS);
            exchange.run();
            return timeout.cancel(false);
        });
        late.thenRun(() -> running.cancel(true));
        running.run();
    }

    private static HttpServer listen(InetSocketAddress address, Optional<SSLContext> tls) throws IOException {
        if (tls.isEmpty()) {
            return HttpServer.create(address, 0);
        }
        HttpsServer secured = HttpsServer.create(address, 0);
        secured.setHttpsConfigurator(new HttpsConfigurator(tls.get()));
        return secured;
    }

    /** The address at which it listens, {@code host:port}. */
    public String address() {
        return new HostPort(host, server.getAddress().getPort()).toString();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Reply reply;
            try {
                reply = pages.apply(request(exchange));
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
                new Caller(
                        Optional.of(from),
                        Optional.empty(),
                        HttpToken.in(exchange.getRequestHeaders().getFirst("Authorization"))));
    }

    private static void send(HttpExchange exchange, Reply reply) throws IOException {
        byte[] body = reply.body().toByteArray();
        exchange.getResponseHeaders().set("Content-Type", reply.contentType());
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        reply.headers().forEach(exchange.getResponseHeaders()::set);
        exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
        exchange.getResponseHeaders()
                .set("Content-Security-Policy", "default-src 'self'; img-src data:; frame-ancestors 'none'");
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
        threads.stop(Duration.ofSeconds(1), exchanges, timer);
    }
}
