package io.quorate.cli.cluster;

import io.quorate.api.HostPort;
import io.quorate.cli.command.BackgroundTasks;
import io.quorate.cli.command.SharedTimeout;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.v1.StatusReply;
import io.quorate.support.net.HostLookups;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Requests the status of the given nodes and of the members they list, within one timeout. The members behind an
 * application's admin port get a second one. A slow lookup of a name extends the round too, to two timeouts in all.
 */
final class StatusRound implements AutoCloseable {

    /**
     * If some nodes fail and collecting the statuses takes longer than this, the replies of the others may be stale, so
     * they are requested again. This is also the timeout of that second request.
     */
    private static final Duration FRESH = Duration.ofSeconds(1);

    private static final HostLookups LOOKUPS = HostLookups.ofClients();
    private static final Executor DIAGNOSES = BackgroundTasks.named("diagnose");

    private final KvClientConfig config;
    private boolean isRelayed = true;
    private final SharedTimeout time = new SharedTimeout();
    private final SharedTimeout extendedTime = new SharedTimeout();
    private volatile boolean isExtended;
    private final List<KvClient> clients = new CopyOnWriteArrayList<>();

    /** For each endpoint in the order of the calls, an action that adds its outcome to the result. */
    private final Map<String, CompletableFuture<Consumer<NodeReplies>>> outcomes = new LinkedHashMap<>();

    StatusRound(KvClientConfig config) {
        this.config = config;
    }

    /** Leaves out the members that only another member's admin port could ask. */
    StatusRound withoutRelays() {
        isRelayed = false;
        return this;
    }

    /** Does not wait again for members that have just failed, given with their reasons. */
    StatusRound without(Map<String, String> failures) {
        failures.forEach((endpoint, why) -> outcomes.put(
                endpoint,
                CompletableFuture.completedFuture(nodes -> nodes.failures().put(endpoint, why))));
        return this;
    }

    NodeReplies run() {
        long begin = System.nanoTime();
        Set<String> next = new TreeSet<>(config.endpoints());
        boolean isDone = false;
        boolean isRelayed = false;
        while (!next.isEmpty() || !isDone) {
            next.forEach(endpoint -> outcomes.put(endpoint, call(endpoint)));
            // Wait for the pending calls, for at most half of the remaining time, before calling
            // newly discovered members. Without a wait, a node whose reply is pending could be
            // called again under another address. With a full wait, a hanging node would leave no
            // time to call the new members.
            allDone()
                    .completeOnTimeout(null, left().toNanos() / 2, TimeUnit.NANOSECONDS)
                    .join();
            isDone = allDone().isDone();
            next = uncalled();
            if (!isRelayed
                    && next.stream()
                            .anyMatch(route -> NodeRoute.parse(route).behind().isPresent())) {
                // These members could not be asked until their admin port had answered.
                isRelayed = true;
                time.restart();
            }
        }
        NodeReplies nodes = known();
        Set<String> missed = nodes.missingMembers();
        missed.addAll(config.endpoints());
        nodes.failures().keySet().retainAll(missed);
        if (!nodes.failures().isEmpty() && System.nanoTime() - begin > FRESH.toNanos()) {
            nodes.renew(endpoint -> status(endpoint, () -> FRESH));
        }
        return nodes;
    }

    /** A slow name server must not make a healthy node look unreachable, nor hold up the others. */
    private CompletableFuture<StatusReply> statusAfterLookup(String route) {
        Duration extended = extendedLeft();
        Optional<String> name = HostPort.findLenient(NodeRoute.parse(route).endpoint())
                .map(HostPort::host)
                .filter(host ->
                        HostLookups.isName(host) && LOOKUPS.addresses(host).isEmpty());
        if (name.isEmpty()) {
            return status(route, this::left);
        }
        long begin = System.nanoTime();
        CompletableFuture<Void> ended = new CompletableFuture<>();
        LOOKUPS.lookUp(name.get(), () -> ended.complete(null));
        return ended.completeOnTimeout(null, extended.toNanos() / 2, TimeUnit.NANOSECONDS)
                .thenComposeAsync(
                        over -> {
                            if (System.nanoTime() - begin
                                    > Math.min(FRESH.toNanos(), config.timeout().toNanos() / 2)) {
                                isExtended = true;
                            }
                            return status(route, this::left);
                        },
                        DIAGNOSES);
    }

    private Duration extendedLeft() {
        return extendedTime.left(config.timeout().multipliedBy(2));
    }

    private Duration left() {
        return isExtended ? Collections.min(List.of(config.timeout(), extendedLeft())) : time.left(config.timeout());
    }

    private CompletableFuture<Consumer<NodeReplies>> call(String endpoint) {
        return statusAfterLookup(endpoint)
                .<Consumer<NodeReplies>>thenApply(reply -> nodes -> nodes.add(endpoint, reply))
                .exceptionallyAsync(failure -> NodeReplies.diagnosed(config, endpoint, failure), DIAGNOSES);
    }

    private CompletableFuture<StatusReply> status(String endpoint, Supplier<Duration> timeout) {
        try {
            KvClient client = KvClient.create(NodeRoute.parse(endpoint).in(config), timeout);
            clients.add(client);
            return client.status(false);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<Void> allDone() {
        return CompletableFuture.allOf(outcomes.values().toArray(new CompletableFuture<?>[0]));
    }

    private Set<String> uncalled() {
        Set<String> missing = known().missingMembers();
        missing.removeAll(outcomes.keySet());
        missing.removeIf(route -> !isRelayed && NodeRoute.parse(route).behind().isPresent());
        return missing;
    }

    private NodeReplies known() {
        NodeReplies nodes = new NodeReplies(new TreeMap<>(), new TreeMap<>());
        for (CompletableFuture<Consumer<NodeReplies>> outcome : outcomes.values()) {
            if (outcome.isDone()) {
                outcome.join().accept(nodes);
            }
        }
        return nodes;
    }

    @Override
    public void close() {
        clients.forEach(KvClient::close);
    }
}
