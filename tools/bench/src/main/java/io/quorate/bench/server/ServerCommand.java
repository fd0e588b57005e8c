package io.quorate.bench.server;

import com.google.common.io.Closer;
import io.quorate.bench.cluster.Cluster;
import io.quorate.bench.cluster.ServerCluster;
import io.quorate.bench.cluster.ServerNode;
import io.quorate.bench.command.BenchmarkRun;
import io.quorate.bench.throughput.ClusterBenchmark;
import io.quorate.bench.throughput.ClusterReport;
import io.quorate.bench.throughput.ClusterReportText;
import io.quorate.bench.throughput.Combination;
import io.quorate.bench.throughput.Subject;
import io.quorate.cli.command.Endpoints;
import io.quorate.kv.KvStore;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.protocol.KvProtocol;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorate bench server}. */
@Command(
        name = "server",
        description = {
            "Measures what clients of the key-value server get: puts, gets, both mixed, and"
                    + " transactions of a get and a put.",
            "Starts clusters of server processes on this machine and compares them, or measures"
                    + " the running cluster that --endpoints or --dir names (variables are"
                    + " ignored), and reports its capacity and its bottleneck. There it writes to a"
                    + " column family of its own, removes it in the end, begins with one operation"
                    + " at a time, and raises the load only while the cluster keeps up.",
            "With --engines, it compares them on the running cluster instead: in paired rounds, in"
                    + " scratch namespaces on the same nodes and with the same leader, which it"
                    + " deletes in the end. That needs the right to administer."
        },
        exitCodeList = {
            "0:measured",
            "1:an operation or a cluster failed, or a running one did not keep up with --rates",
            "2:wrong usage",
            "6:the running cluster did not answer"
        },
        footer = {
            "  quorate bench server",
            "  quorate bench server --engines raft,paxos --stores rocksdb,memory --report out.html",
            "  quorate bench server --operations put --sizes 100,10000 --connections 1,50",
            "  quorate bench server --operations mixed --keys 2000000 --distribution zipfian",
            "  quorate bench server --endpoints db1:50051,db2:50051,db3:50051",
            "  quorate bench server --endpoints db1:50051 --engines raft,paxos --report ab.html",
            "  quorate bench server --dir my-cluster --operations put --rates 1000 --within 20",
            "  quorate bench server --kubernetes",
            "  quorate bench server --kubernetes --etcd-endpoints localhost:2379 --pids 4711"
        })
public final class ServerCommand implements Callable<Integer>, Endpoints.AskedByNameOnly {

    /** The options that do not apply to a running cluster. */
    private static final String[] OWN_CLUSTER_OPTIONS = {"--transports", "--stores", "--data"};

    /** The options that apply to a running cluster only in a comparison. */
    private static final String[] COMPARISON_OPTIONS = {"--nodes", "--rounds", "--warm-up", "--confidence"};

    @Mixin
    private ServerOptions options = new ServerOptions();

    @Mixin
    private KubernetesOptions kubernetes = new KubernetesOptions();

    @Mixin
    private Endpoints endpoints = new Endpoints();

    @Mixin
    private BenchmarkRun run = new BenchmarkRun();

    @Override
    public Integer call() throws IOException {
        if (kubernetes.isSelected()) {
            return run.call(null, this::checkKubernetes, this::measureKubernetes, KubernetesReport::print);
        }
        return run.call("engines", this::check, this::measure, ClusterReportText::print);
    }

    private void checkKubernetes() {
        kubernetes.check(run.given());
        options.checkKubernetes(run.given());
        // Throws if --timeout is invalid.
        endpoints.timeout();
    }

    private KubernetesReport measureKubernetes(Consumer<String> progress) throws IOException, InterruptedException {
        KubernetesBenchmark benchmark = new KubernetesBenchmark(options, endpoints.timeout(), progress);
        return kubernetes.endpoints().isEmpty()
                ? benchmark.onNewCluster()
                : benchmark.onRunningCluster(kubernetes.endpoints(), kubernetes.pids);
    }

    private void check() {
        kubernetes.check(run.given());
        if (!endpoints.nameCluster()) {
            String why = "is for a running cluster, which --endpoints or --dir names";
            run.given().refuse(why, "--namespace", "--tls", "--tls-trust", "--tls-certificate", "--tls-key");
            run.given().ignore("on a cluster that this command starts", "--within", "--token-file", "--plain-token");
            options.check(List.of());
            KvProtocol.all().named(endpoints.protocol());
            // Throws if --timeout is invalid.
            endpoints.timeout();
            return;
        }
        run.given().refuse("is for a cluster that this command starts, not for a running one", OWN_CLUSTER_OPTIONS);
        if (comparesEngines()) {
            run.given().refuse("does not go with a comparison", "--namespace", "--within");
            options.checkComparison(endpoints.config().endpoints(), run.given());
        } else {
            run.given().refuse("needs --engines to compare on a running cluster", COMPARISON_OPTIONS);
            options.check(endpoints.config().endpoints());
        }
    }

    private boolean comparesEngines() {
        return Stream.of("--engines", "--set", "--vary").anyMatch(run.given()::has);
    }

    private ClusterReport measure(Consumer<String> progress) throws IOException, InterruptedException {
        options.describeKeys(progress);
        if (!endpoints.nameCluster()) {
            return new ClusterBenchmark(options, this::start, progress).run();
        }
        KvClientConfig config = endpoints.config();
        try (KvClient client = Endpoints.create(config)) {
            endpoints.requireSameCluster(client);
        }
        if (comparesEngines()) {
            return new NamespaceComparison(endpoints, options, progress).measure(run.err());
        }
        return new RunningCluster(config, endpoints.commandOptions(), options, progress).measure();
    }

    private Subject start(Combination parts, Closer closer) throws IOException, InterruptedException {
        ServerCluster servers = options.startCluster(parts, closer);
        Cluster<ServerNode> cluster = servers.cluster();
        KvClientConfig config = servers.clientConfig(endpoints.protocol(), endpoints.timeout());
        return Subject.of(
                cluster,
                new KeyValueTargets(
                        cluster,
                        config,
                        KvStore.DEFAULT_COLUMN_FAMILY,
                        options.keys,
                        parts.variant().readMode(),
                        closer)::prepare);
    }
}
