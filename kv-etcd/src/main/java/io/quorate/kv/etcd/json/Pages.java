package io.quorate.kv.etcd.json;

import com.google.gson.JsonObject;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.quorate.kv.etcd.service.EtcdServices;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.ServingState;
import java.util.Optional;

/** The HTTP endpoints that need no authentication: the version and the health checks. */
final class Pages {

    /** The reported etcd version, with its patch level set to 0. */
    private static final String CLUSTER_VERSION = EtcdServices.VERSION.replaceFirst("\\d+$", "0");

    private final KvNode node;

    Pages(KvNode node) {
        this.node = node;
    }

    FullHttpResponse get(QueryStringDecoder uri) {
        return switch (uri.rawPath()) {
            case "/version" -> version();
            // With the parameter "serializable", a probe asks only whether the node is alive.
            case "/health" -> health(uri.rawQuery().contains("serializable=true"));
            case "/livez" -> probe(true);
            case "/readyz" -> probe(false);
            case "/metrics" ->
                    notFound(
                            "the metrics are at the node's HTTP port, which 'quorate status' shows");
            default -> notFound("Not Found");
        };
    }

    private static FullHttpResponse version() {
        JsonObject versions = new JsonObject();
        versions.addProperty("etcdserver", EtcdServices.VERSION);
        versions.addProperty("etcdcluster", CLUSTER_VERSION);
        return Responses.json(HttpResponseStatus.OK, versions.toString());
    }

    private FullHttpResponse health(boolean aliveSuffices) {
        Optional<String> problem = problem(aliveSuffices);
        JsonObject health = new JsonObject();
        health.addProperty("health", Boolean.toString(problem.isEmpty()));
        health.addProperty("reason", problem.orElse(""));
        return Responses.json(status(problem), health.toString());
    }

    private FullHttpResponse probe(boolean aliveSuffices) {
        Optional<String> problem = problem(aliveSuffices);
        return Responses.text(status(problem), problem.orElse("ok") + "\n");
    }

    private Optional<String> problem(boolean aliveSuffices) {
        ServingState state = node.servingState();
        boolean passes = aliveSuffices ? state != ServingState.STOPPED : state.isServing();
        return passes ? Optional.empty() : Optional.of("the node " + state.phrase());
    }

    private static HttpResponseStatus status(Optional<String> problem) {
        return problem.isEmpty() ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE;
    }

    private static FullHttpResponse notFound(String text) {
        return Responses.error(new EtcdException(EtcdException.Code.NOT_FOUND, text));
    }
}
