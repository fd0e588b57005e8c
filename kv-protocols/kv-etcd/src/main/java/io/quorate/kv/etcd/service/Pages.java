package io.quorate.kv.etcd.service;

import com.google.gson.JsonObject;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.WriteObstacle;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The HTTP endpoints that are no methods: the version, the health checks and the metrics. */
public final class Pages {

    private static final String READY = "/readyz";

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
            return new Check(passes ? Optional.empty() : Optional.of("the node " + state.phrase()), false);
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

    CompletionStage<Page> serve(String target, KvCaller caller) {
        return switch (pathOf(target)) {
            case "/version" -> CompletableFuture.completedFuture(version());
            // With the parameter "serializable", a probe asks only whether the node is alive.
            case "/health" -> (target.contains("serializable=true") ? alive() : ready()).thenApply(Pages::health);
            case "/livez" -> alive().thenApply(Pages::probe);
            case READY -> ready().thenApply(Pages::probe);
            case "/metrics" -> services.metrics(caller).thenApply(text -> new Page(Page.OK, false, text));
            default -> CompletableFuture.failedFuture(new EtcdException(EtcdException.Code.NOT_FOUND, "Not Found"));
        };
    }

    private static String pathOf(String target) {
        return target.split("[?#]", 2)[0];
    }

    /** What stands in for any page of a namespace that no node serves now. */
    public static Page unavailable(String target) {
        Check check = new Check(Optional.of("no replica of the namespace answers this node"), false);
        return pathOf(target).equals("/health") ? health(check) : probe(check);
    }

    /** Whether a write to a destination would work. */
    public static CompletionStage<Boolean> isReady(Destination destination) {
        return destination.page(READY, KvCaller.ofPeer(null, null)).thenApply(page -> page.status() == Page.OK);
    }

    private Page version() {
        JsonObject versions = new JsonObject();
        versions.addProperty("etcdserver", version);
        versions.addProperty("etcdcluster", version.replaceFirst("\\d+$", "0"));
        return new Page(Page.OK, true, versions.toString());
    }

    private CompletableFuture<Check> alive() {
        ServingState state = node.servingState();
        return CompletableFuture.completedFuture(Check.of(state, state != ServingState.STOPPED));
    }

    private CompletableFuture<Check> ready() {
        return node.settledServingState()
                .thenCompose(state -> state.isServing()
                        ? node.writeObstacle().thenApply(Check::of)
                        : CompletableFuture.completedFuture(Check.of(state, false)));
    }

    private static Page health(Check check) {
        JsonObject health = new JsonObject();
        health.addProperty("health", Boolean.toString(check.problem().isEmpty()));
        health.addProperty("reason", check.problem().orElse(""));
        // Scripts and startup probes take this status code to mean that the node has started.
        // A restart mends no route to the leader, so only the body reports that problem.
        return new Page(check.cannotForward() ? Page.OK : status(check), true, health.toString());
    }

    private static Page probe(Check check) {
        return new Page(status(check), false, check.problem().orElse("ok") + "\n");
    }

    private static int status(Check check) {
        return check.problem().isEmpty() ? Page.OK : Page.UNAVAILABLE;
    }
}
