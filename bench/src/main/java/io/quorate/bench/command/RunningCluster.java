package io.quorate.bench.command;

import io.quorate.bench.engine.EngineReport;
import io.quorate.bench.engine.EngineReport.Conclusion;
import io.quorate.bench.engine.RisingLoad;
import io.quorate.bench.engine.ServerOptions;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.v1.StatusReply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Measures a running cluster, which may have other clients.
 *
 * @param config how to reach it
 * @param again the options that name it in another command
 * @param options what is measured; the parts of the cluster are found out
 * @param progress receives messages about the progress, a line at a time
 */
record RunningCluster(
        KvClientConfig config, String again, ServerOptions options, Consumer<String> progress) {

    /** Measures it, and leaves it as it was. */
    EngineReport measure() throws InterruptedException {
        List<Conclusion> conclusions = new ArrayList<>();
        RunningServers servers = new RunningServers(config, again, progress);
        EngineReport report;
        try (ServedCluster cluster =
                new ServedCluster(
                        servers, new KeyTarget(config, servers.columnFamily(), options.keys()))) {
            List<StatusReply> nodes = servers.statuses();
            // Before the load, which makes everything slower.
            double networkMicros = servers.networkMicros();
            RisingLoad.Result result = new RisingLoad(optionsFor(nodes), cluster, progress).run();
            report = result.report();
            Verdict verdict =
                    new Verdict(result.climbs(), nodes.size(), networkMicros, options.latencyMax());
            conclusions.addAll(verdict.conclusions());
        }
        servers.leftOver().ifPresent(text -> conclusions.add(new Conclusion(false, text)));
        return report.concluding(conclusions);
    }

    private ServerOptions optionsFor(List<StatusReply> nodes) {
        StatusReply any =
                nodes.stream().filter(StatusReply::getLeading).findFirst().orElse(nodes.get(0));
        // A node on its own has only a store.
        return any.getEngine().isEmpty()
                ? options.ofCluster(any.getMode(), "none", any.getStore(), 1)
                : options.ofCluster(
                        any.getEngine(), any.getTransport(), any.getStore(), nodes.size());
    }
}
