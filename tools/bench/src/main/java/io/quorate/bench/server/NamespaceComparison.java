package io.quorate.bench.server;

import com.google.common.io.Closer;
import io.quorate.api.NodeId;
import io.quorate.bench.cluster.Cluster;
import io.quorate.bench.load.Target;
import io.quorate.bench.report.Machine;
import io.quorate.bench.setup.Section;
import io.quorate.bench.throughput.ClusterBenchmark;
import io.quorate.bench.throughput.ClusterReport;
import io.quorate.bench.throughput.Combination;
import io.quorate.bench.throughput.Subject;
import io.quorate.bench.throughput.Workload;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.namespace.NamespaceClient;
import io.quorate.kv.KvStore;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.v1.StatusReply;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Compares engines on a running cluster, each in a scratch namespace. All have the same nodes, and one node leads
 * whichever is measured.
 */
final class NamespaceComparison {

    private final Endpoints endpoints;
    private final KvClientConfig config;
    private final ServerOptions options;
    private final Consumer<String> progress;
    private final Map<Combination, Scratch> scratches = new LinkedHashMap<>();
    private @Nullable NodeId leader;

    NamespaceComparison(Endpoints endpoints, ServerOptions options, Consumer<String> progress) {
        this.endpoints = endpoints;
        this.config = endpoints.config();
        this.options = options;
        this.progress = progress;
    }

    /** Runs the benchmark; call it once. However it ends, it deletes its namespaces. */
    ClusterReport measure(PrintWriter err) throws IOException, InterruptedException {
        ExternalNodes nodes = ExternalNodes.find(config, endpoints.commandOptions());
        StatusReply any = nodes.foremost();
        options.setTransportAndStore(any.getTransport(), any.getStore());
        Machine machine = Machine.now();
        ClusterReport.Observations seen;
        List<String> left = new ArrayList<>();
        try (Closer closer = Closer.create()) {
            NamespaceClient client = new NamespaceClient(endpoints, err);
            closer.register(client::close);
            ScratchNamespaces namespaces = new ScratchNamespaces(client, endpoints.commandOptions(), progress);
            closer.register(() -> left.addAll(namespaces.deleteAll()));
            for (Combination parts : options.combinations()) {
                scratches.put(parts, new Scratch(parts, namespaces, nodes, closer));
            }
            leader = scratches.values().iterator().next().leader();
            options.setPlace(namespaces.nodes(), leader);
            seen = new ClusterBenchmark(options, (parts, _) -> Objects.requireNonNull(scratches.get(parts)), progress)
                    .observe();
        } catch (KvClientException | OutcomeUnknownException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw e;
        }
        return ClusterReport.of(
                machine,
                null,
                options,
                seen,
                left.stream()
                        .map(text -> new ClusterReport.Conclusion(false, text))
                        .toList());
    }

    /** One namespace. It stays for all rounds. */
    private final class Scratch implements Subject, LeaderSwap.Leadership {
        private final Cluster<?> cluster;
        private final KvAdmin admin;
        private final KeyValueTargets targets;

        Scratch(Combination parts, ScratchNamespaces namespaces, ExternalNodes nodes, Closer closer)
                throws InterruptedException {
            KvClientConfig own = config.inNamespace(namespaces.create(
                    parts.engine(),
                    Section.ofEngine(parts.engine()).valuesOf(parts.variant().settings()),
                    options.replicas()));
            this.cluster = nodes.cluster(own, namespaces.nodes()::contains, closer);
            if (cluster.nodes().size() < namespaces.nodes().size()) {
                throw new IllegalStateException(
                        "a comparison must reach each of the nodes " + namespaces.nodes() + " at its client address");
            }
            this.admin = KvAdmin.create(own);
            closer.register(admin::close);
            this.targets = new KeyValueTargets(
                    cluster,
                    own,
                    KvStore.DEFAULT_COLUMN_FAMILY,
                    options.keys,
                    parts.variant().readMode(),
                    closer);
        }

        @Override
        public Cluster<?> cluster() {
            return cluster;
        }

        @Override
        public Target prepare(Workload workload) {
            return targets.prepare(workload);
        }

        @Override
        public void placeLeader() throws InterruptedException {
            LeaderSwap.place(this, Objects.requireNonNull(leader), scratches.values());
        }

        @Override
        public NodeId leader() throws InterruptedException {
            return cluster.awaitLeader().id();
        }

        @Override
        public void transferTo(NodeId node) {
            admin.transferLeadership(Optional.of(node));
        }
    }
}
