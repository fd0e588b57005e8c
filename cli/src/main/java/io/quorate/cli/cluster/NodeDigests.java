package io.quorate.cli.cluster;

import static java.util.Objects.requireNonNull;

import io.quorate.cli.command.BackgroundTasks;
import io.quorate.cli.command.NodeProgress;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.LongOperations;
import io.quorate.kv.v1.StatusReply;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Asks nodes that have given their status for their digests, all at once. */
final class NodeDigests implements AutoCloseable {

    private static final Executor THREADS = BackgroundTasks.named("digest-call");

    private final KvClientConfig config;
    private final NodeProgress progress;

    /** By route. They stay connected, so that a request arrives before its position. */
    private final Map<String, KvAdmin> clients = new HashMap<>();

    /** @param progress is closed with this */
    NodeDigests(KvClientConfig config, NodeProgress progress) {
        this.config = config;
        this.progress = progress;
    }

    /**
     * The statuses with digests.
     *
     * @param position one that is still to come; 0 for the present one
     */
    NodeReplies at(long position, NodeReplies nodes) {
        return ask(nodes, node -> node.digest(position));
    }

    /** Calls each node that has replied. The result also has the earlier failures. */
    NodeReplies ask(NodeReplies nodes, Function<LongOperations, StatusReply> call) {
        Map<String, CompletableFuture<StatusReply>> calls = new TreeMap<>();
        nodes.replies().forEach((route, status) -> {
            LongOperations node = callsTo(route);
            calls.put(
                    route,
                    CompletableFuture.supplyAsync(() -> call.apply(node), THREADS)
                            .whenComplete((reply, failure) -> progress.onDone(status.getNode())));
        });
        NodeReplies later = nodes.onlyFailures();
        nodes.replies().forEach((route, before) -> add(later, route, before, requireNonNull(calls.get(route))));
        return later;
    }

    private void add(NodeReplies nodes, String route, StatusReply before, CompletableFuture<StatusReply> call) {
        try {
            StatusReply reply = call.join();
            if (reply.getNode() == before.getNode()) {
                nodes.add(route, reply);
            } else {
                nodes.failures().put(route, NodeReplies.NO_REPLICA);
            }
        } catch (CompletionException e) {
            NodeReplies.diagnosed(config, route, e).accept(nodes);
        }
    }

    private LongOperations callsTo(String text) {
        NodeRoute route = NodeRoute.parse(text);
        return clients.computeIfAbsent(text, any -> UsageException.ifInvalid(() -> KvAdmin.create(route.in(config))))
                .longOperations(route.endpoint(), progress.patience());
    }

    @Override
    public void close() {
        progress.close();
        clients.values().forEach(KvAdmin::close);
    }
}
