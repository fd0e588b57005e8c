package io.quorate.kv.etcd.json;

import com.google.gson.JsonObject;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.quorate.kv.etcd.service.EtcdServices;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.WriteObstacle;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The HTTP endpoints that are no methods: the version, the health checks and the metrics. */
final class Pages {

    private final KvNode node;
    private final EtcdServices services;
    private final String version;

    /**
     * The result of a health check.
     *
     * @param problem empty if the check passes
     * @param cannotForward whether the problem is the route to the leader
     */
    private record Check(Optional<String> problem, boolean cannotForward) {

        static Check of(ServingState state, boolean passes) {
            return new Check(
                    passes ? Optional.empty() : Optional.of("the node " + state.phrase()), false);
        }

        static Check of(Optional<WriteObstacle> obstacle) {
            return new Check(
                    obstacle.map(WriteObstacle::text),
                    obstacle.filter(found -> found.kind() == WriteObstacle.Kind.FORWARDING)
                            .isPresent());
        }
    }

    Pages(KvNode node, EtcdServices services, String version) {
        this.services = services;
        this.node = node;
        this.version = version;
    }

    void serve(QueryStringDecoder uri, Exchange exchange) {
        switch (uri.rawPath()) {
            case "/version" -> exchange.respond(version());
            // With the parameter "serializable", a probe asks only whether the node is alive.
            case "/health" ->
                    respond(
                            exchange,
                            uri.rawQuery().contains("serializable=true") ? alive() : ready(),
                            Pages::health);
            case "/livez" -> respond(exchange, alive(), Pages::probe);
            case "/readyz" -> respond(exchange, ready(), Pages::probe);
            case "/metrics" -> serveMetrics(exchange);
            default -> exchange.respond(notFound("Not Found"));
        }
    }

    private void serveMetrics(Exchange exchange) {
        services.metrics(exchange.caller())
                .whenCompleteAsync(
                        (page, failure) ->
                                exchange.respond(
                                        failure == null
                                                ? Responses.text(HttpResponseStatus.OK, page)
                                                : Responses.error(EtcdException.of(failure))),
                        exchange.eventLoop());
    }

    private static void respond(
            Exchange exchange,
            CompletableFuture<Check> check,
            Function<Check, FullHttpResponse> page) {
        check.thenAcceptAsync(result -> exchange.respond(page.apply(result)), exchange.eventLoop());
    }

    private FullHttpResponse version() {
        JsonObject versions = new JsonObject();
        versions.addProperty("etcdserver", version);
        versions.addProperty("etcdcluster", version.replaceFirst("\\d+$", "0"));
        return Responses.json(HttpResponseStatus.OK, versions.toString());
    }

    private CompletableFuture<Check> alive() {
        ServingState state = node.servingState();
        return CompletableFuture.completedFuture(Check.of(state, state != ServingState.STOPPED));
    }

    private CompletableFuture<Check> ready() {
        return node.settledServingState()
                .thenCompose(
                        state ->
                                state.isServing()
                                        ? node.writeObstacle().thenApply(Check::of)
                                        : CompletableFuture.completedFuture(
                                                Check.of(state, false)));
    }

    private static FullHttpResponse health(Check check) {
        JsonObject health = new JsonObject();
        health.addProperty("health", Boolean.toString(check.problem().isEmpty()));
        health.addProperty("reason", check.problem().orElse(""));
        // Scripts and startup probes take this status code to mean that the node has started. A
        // restart
        // mends no route to the leader, so only the body reports that problem.
        return Responses.json(
                check.cannotForward() ? HttpResponseStatus.OK : status(check.problem()),
                health.toString());
    }

    private static FullHttpResponse probe(Check check) {
        return Responses.text(status(check.problem()), check.problem().orElse("ok") + "\n");
    }

    private static HttpResponseStatus status(Optional<String> problem) {
        return problem.isEmpty() ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE;
    }

    private static FullHttpResponse notFound(String text) {
        return Responses.error(new EtcdException(EtcdException.Code.NOT_FOUND, text));
    }
}
