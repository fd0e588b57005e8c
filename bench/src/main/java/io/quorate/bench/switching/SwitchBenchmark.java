package io.quorate.bench.switching;

import io.quorate.bench.failover.Combination;
import io.quorate.bench.report.Machine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Changes the engine of clusters of processes back and forth under load, one cluster at a time. */
public final class SwitchBenchmark {

    private final SwitchOptions options;
    private final SwitchCluster.Factory factory;
    private final Consumer<String> progress;

    /**
     * Makes a benchmark.
     *
     * @param progress receives messages about the progress, a line at a time
     */
    public SwitchBenchmark(
            SwitchOptions options, SwitchCluster.Factory factory, Consumer<String> progress) {
        this.options = options;
        this.factory = factory;
        this.progress = progress;
    }

    /**
     * Runs it. However it ends, no process is left behind.
     *
     * @throws IllegalStateException if a cluster does not serve or change, or a node does not come
     *     back
     */
    public SwitchReport run() throws IOException, InterruptedException {
        Machine machine = Machine.now();
        machine.warning().ifPresent(progress);
        List<SwitchRun> runs = new ArrayList<>();
        for (String transport : options.transports()) {
            Combination first = new Combination(options.engine(0), transport);
            progress.accept("starting " + first);
            try (SwitchCluster cluster = factory.make(first)) {
                runs.add(new SwitchRounds(transport, cluster, options, progress).run());
            }
        }
        return new SwitchReport(machine, options, List.copyOf(runs));
    }
}
