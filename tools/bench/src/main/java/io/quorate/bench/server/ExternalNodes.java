package io.quorate.bench.server;

import com.google.common.io.Closer;
import io.quorate.admin.status.CommandOptions;
import io.quorate.api.NodeId;
import io.quorate.bench.cluster.Cluster;
import io.quorate.bench.cluster.ClusterNode;
import io.quorate.bench.cluster.ReportedStatus;
import io.quorate.cli.cluster.NodeReplies;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.Failure;
import io.quorate.cli.command.TypedName;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.v1.StatusReply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;

/**
 * The nodes of a running cluster that respond.
 *
 * @param statuses what each has reported, by its address
 */
record ExternalNodes(Map<String, StatusReply> statuses) {

    /** The timeout of status requests and of a clean-up; short, because Ctrl-C waits for them. */
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(4);

    private record Node(NodeId id, KvClient client) implements ClusterNode {
        @Override
        public CompletableFuture<ReportedStatus> status() {
            return client.status(false).thenApply(ReportedStatus::of);
        }

        @Override
        public boolean isExternal() {
            return true;
        }
    }

    /**
     * @param clusterOptions the command-line options that select this cluster, for advice
     * @throws io.quorate.kv.client.KvClientException if no node responds
     * @throws IllegalStateException if no node takes part in the cluster
     */
    static ExternalNodes find(KvClientConfig config, CommandOptions clusterOptions) {
        NodeReplies found = NodeReplies.ask(config);
        if (found.replies().isEmpty()) {
            throw Failure.nobodyAnswers();
        }
        if (!found.isAnyUp()) {
            throw new IllegalStateException(
                    TypedName.in("no node takes part: see '" + clusterOptions.complete("quorate status") + "'"));
        }
        return new ExternalNodes(found.replies());
    }

    static KvClientConfig withShortTimeout(KvClientConfig config) {
        return Endpoints.withTimeout(config, Collections.min(List.of(config.timeout(), SHORT_TIMEOUT)));
    }

    static KvClient connect(KvClientConfig config, Closer closer) {
        KvClient client = Endpoints.create(config);
        closer.register(client::close);
        return client;
    }

    /** The status of the leader, or else of any node. */
    StatusReply foremost() {
        return statuses.values().stream()
                .max(Comparator.comparing(StatusReply::getLeading))
                .orElseThrow();
    }

    /** The nodes with these numbers, as the namespace of {@code config} sees them. */
    Cluster<?> cluster(KvClientConfig config, IntPredicate numbers, Closer closer) {
        List<Node> nodes = new ArrayList<>();
        statuses.forEach((address, status) -> {
            if (numbers.test(status.getNode())) {
                nodes.add(new Node(
                        NodeId.of(Math.max(1, status.getNode())),
                        connect(withShortTimeout(config).onlyAt(address), closer)));
            }
        });
        return new Cluster<>("the running cluster", nodes, config.timeout());
    }
}
