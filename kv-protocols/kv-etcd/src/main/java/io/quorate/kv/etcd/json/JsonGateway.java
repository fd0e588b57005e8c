package io.quorate.kv.etcd.json;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.quorate.kv.etcd.service.Destination;
import io.quorate.kv.etcd.service.EtcdMethod;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.StoreSettings;
import io.quorate.kv.grpc.Http1Service;
import io.quorate.kv.grpc.ServedConnection;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.ClosableSet;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvCaller;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Serves the methods of the API as JSON, and the pages for health, version and metrics. */
public final class JsonGateway implements Http1Service {

    private static final List<String> PREFIXES = List.of("/v3/", "/v3beta/");

    private static final int BODY_BYTES_MIN = 1 << 20;

    private final Map<String, EtcdMethod> byPath = new HashMap<>();
    private final ClosableSet<JsonConnection> connections = new ClosableSet<>();
    private final Destination destination;
    private final Function<KvCaller, ClientBudget> budgets;
    private final FrontEndLimits limits;

    /** Enough for the largest request in base64. */
    private final int bodyBytesMax;

    private final int valuesMax;

    /**
     * Creates the gateway of one port.
     *
     * @param budgets gives the budget of a caller's namespace
     */
    public JsonGateway(
            List<EtcdMethod> methods,
            Destination destination,
            Function<KvCaller, ClientBudget> budgets,
            FrontEndLimits limits,
            StoreSettings settings) {
        this.destination = destination;
        this.budgets = budgets;
        this.bodyBytesMax = Math.max(BODY_BYTES_MIN, 2 * settings.requestBytesMax());
        this.valuesMax = BodyCheck.valuesMax(settings.txnOperationsMax(), limits.bufferedBytesMax());
        this.limits = limits;
        for (EtcdMethod method : methods) {
            for (String prefix : PREFIXES) {
                method.paths().forEach(path -> byPath.put(prefix + path, method));
            }
        }
    }

    @Override
    public void serve(Channel channel, ServedConnection served) {
        JsonConnection connection = new JsonConnection(channel, served, budgets, limits, bodyBytesMax, this::handle);
        channel.pipeline().addLast(new HttpServerCodec(), new HttpServerExpectContinueHandler(), connection);
        if (connections.add(connection)) {
            channel.closeFuture().addListener(closed -> connections.remove(connection));
        } else {
            connection.drain();
        }
    }

    private void handle(Exchange exchange, String body) {
        HttpRequest request = exchange.request();
        EtcdMethod method = byPath.get(new QueryStringDecoder(request.uri()).rawPath());
        if (method == null) {
            servePage(exchange);
        } else if (!request.method().equals(HttpMethod.POST)) {
            exchange.respond(Responses.methodNotAllowed());
        } else if (isFromWebPage(request)) {
            // Refuse calls from web pages. Otherwise, any page could write to a node that its
            // visitor's browser can reach.
            exchange.respond(Responses.error(new EtcdException(
                    EtcdException.Code.PERMISSION_DENIED,
                    "web pages may not call this API; other clients must leave out the header Origin")));
        } else if (connections.isClosed()) {
            exchange.respond(Responses.error(EtcdException.stopped()));
        } else if (method.isLogin() || exchange.connection().admitTo(exchange.budget())) {
            JsonCall.start(destination, method, exchange, body, valuesMax);
        } else {
            exchange.closeAfterResponse();
            exchange.respond(Responses.error(EtcdException.tooManyRequests()));
        }
    }

    private void servePage(Exchange exchange) {
        destination
                .page(exchange.request().uri(), exchange.caller())
                .whenCompleteAsync(
                        (page, failure) -> exchange.respond(
                                failure == null ? Responses.of(page) : Responses.error(EtcdException.of(failure))),
                        exchange.eventLoop());
    }

    /**
     * Whether a browser sent the request on behalf of a web page. Browsers send {@code Origin} with each POST, but
     * {@code Sec-Fetch-Site} only to secure URLs.
     */
    private static boolean isFromWebPage(HttpRequest request) {
        return request.headers().contains(HttpHeaderNames.ORIGIN)
                || "cross-site".equals(request.headers().get("sec-fetch-site"));
    }

    @Override
    public void drain() {
        List<ChannelFuture> closed =
                connections.close().stream().map(JsonConnection::drain).toList();
        long deadline = System.nanoTime() + FrontEndLimits.SHUTDOWN_GRACE.toNanos();
        closed.forEach(each -> each.awaitUninterruptibly(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
        kill();
    }

    @Override
    public void kill() {
        connections.close().forEach(JsonConnection::close);
    }
}
