package io.quorate.kv.client;

import io.quorate.calls.ClusterChoice;
import io.quorate.calls.Failure;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.v1.StatusRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Asks the endpoints of a config which cluster they belong to, each over a brief connection. */
record NodeProbes(KvClientConfig config, BiFunction<String, KvSecurity, KvConnection> connector)
        implements ClusterChoice.Protocol {

    @Override
    public List<String> endpoints() {
        return config.followLeader() ? config.endpoints() : config.endpoints().subList(0, 1);
    }

    @Override
    public CompletableFuture<ClusterChoice.Unchecked> probe(String endpoint, String expected) {
        KvConnection connection =
                connector.apply(endpoint, config.security().forwarding().naming(() -> expected));
        return connection
                .call(KvMethod.STATUS, StatusRequest.getDefaultInstance(), ClusterChoice.probeNanos(config.timeout()))
                .whenComplete((reply, failure) -> connection.close())
                .thenApply(status -> new ClusterChoice.Unchecked(status.getCluster() + "/" + status.getHistory(), ""));
    }

    @Override
    public Failure failureOf(Throwable thrown) {
        return KvRequest.classify(KvFailure.of(thrown), false);
    }

    @Override
    public RuntimeException reworded(Failure refusal, String message) {
        return KvFailure.of(refusal.cause()).withMessage(message);
    }
}
