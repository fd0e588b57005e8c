package io.quorate.cli.cluster;

import io.quorate.cli.command.DaemonThreads;
import io.quorate.cli.command.Failure;
import io.quorate.cli.command.SharedTimeout;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.v1.StatusReply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Asks the given nodes for their status, and the members that these name, within one timeout. */
final class StatusRound implements AutoCloseable {

    /** Replies that are older when the last node is given up are renewed, within as long again. */
    private static final Duration FRESH = Duration.ofSeconds(1);

    private static final Executor DIAGNOSES = DaemonThreads.named("diagnose");

    private final KvClientConfig config;
    private final boolean digest;
    private final SharedTimeout time = new SharedTimeout();
    private final List<KvClient> clients = new ArrayList<>();

    /** What each endpoint adds to the replies, in the order in which they were asked. */
    private final Map<String, CompletableFuture<Consumer<NodeReplies>>> asked =
            new LinkedHashMap<>();

    StatusRound(KvClientConfig config, boolean digest) {
        this.config = config;
        this.digest = digest;
    }

    NodeReplies run() {
        long begin = System.nanoTime();
        Set<String> next = new TreeSet<>(config.endpoints());
        boolean isEnded = false;
        while (!next.isEmpty() || !isEnded) {
            next.forEach(endpoint -> asked.put(endpoint, ask(endpoint)));
            // Not at the first reply: the other nodes would be asked twice, under two names. Nor at
            // the last: a node that hangs would leave no time for the further members.
            allEnded().completeOnTimeout(null, left().toNanos() / 2, TimeUnit.NANOSECONDS).join();
            isEnded = allEnded().isDone();
            next = unasked();
        }
        NodeReplies nodes = known();
        Set<String> missed = nodes.missingMembers();
        missed.addAll(config.endpoints());
        nodes.failures().keySet().retainAll(missed);
        if (!digest && !nodes.failures().isEmpty() && System.nanoTime() - begin > FRESH.toNanos()) {
            nodes.renew(endpoint -> status(endpoint, () -> FRESH));
        }
        return nodes;
    }

    private Duration left() {
        return time.left(config.timeout());
    }

    private CompletableFuture<Consumer<NodeReplies>> ask(String endpoint) {
        return status(endpoint, this::left)
                .<Consumer<NodeReplies>>thenApply(reply -> nodes -> nodes.add(endpoint, reply))
                .exceptionallyAsync(failure -> explained(endpoint, failure), DIAGNOSES);
    }

    private CompletableFuture<StatusReply> status(String endpoint, Supplier<Duration> timeout) {
        try {
            KvClient client = KvClient.create(config.onlyAt(endpoint), timeout);
            clients.add(client);
            return client.status(digest);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Blocks while it looks at the port of a silent node. */
    private Consumer<NodeReplies> explained(String endpoint, Throwable failure) {
        String reason = Failure.of(failure).reason(config, endpoint);
        return nodes -> nodes.failures().put(endpoint, reason);
    }

    private CompletableFuture<Void> allEnded() {
        return CompletableFuture.allOf(asked.values().toArray(new CompletableFuture<?>[0]));
    }

    private Set<String> unasked() {
        Set<String> further = known().missingMembers();
        further.removeAll(asked.keySet());
        return further;
    }

    private NodeReplies known() {
        NodeReplies nodes = new NodeReplies(new TreeMap<>(), new TreeMap<>());
        for (CompletableFuture<Consumer<NodeReplies>> outcome : asked.values()) {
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
