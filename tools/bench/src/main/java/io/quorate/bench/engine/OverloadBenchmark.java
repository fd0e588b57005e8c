package io.quorate.bench.engine;

import com.google.common.io.Closer;
import io.quorate.bench.engine.OverloadReport.Step;
import io.quorate.bench.load.Load;
import io.quorate.bench.load.Measurement;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.load.Outcomes;
import io.quorate.bench.load.Target;
import io.quorate.bench.load.WarmUp;
import io.quorate.bench.report.Machine;
import io.quorate.bench.stats.Interleaving;
import io.quorate.bench.throughput.Combination;
import io.quorate.bench.throughput.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Raises an open loop in steps to ten times what the state machine can apply. The steps follow each other on one
 * cluster without a pause, so each inherits the backlog of the one before.
 */
final class OverloadBenchmark {

    static final int WARM_UP_OUTSTANDING = 8;

    private static final int WARM_UP_WINDOW = 4;
    private static final List<Double> MULTIPLES = List.of(0.5, 1.0, 2.0, 4.0, 7.0, 10.0);

    private final EngineOptions options;
    private final Duration applyCost;
    private final double capacity;
    private final Consumer<String> progress;
    private final List<Step> samples = new ArrayList<>();

    OverloadBenchmark(EngineOptions options, Duration applyCost, Consumer<String> progress) {
        this.options = options;
        this.applyCost = applyCost;
        this.capacity = 1e9 / applyCost.toNanos();
        this.progress = progress;
    }

    OverloadReport run() throws IOException, InterruptedException {
        Machine machine = Machine.now(progress);
        for (int round = 1; round <= options.rounds(); round++) {
            progress.accept("round " + round + " of " + options.rounds());
            for (Combination parts : Interleaving.of(options.combinations(), round)) {
                for (Workload workload : options.workloads()) {
                    measureCurve(parts, workload);
                }
            }
        }
        return new OverloadReport(machine, options, capacity, samples, Step.summaries(samples));
    }

    private void measureCurve(Combination parts, Workload workload) throws IOException, InterruptedException {
        String curve = parts + ", " + workload.size() + " B, " + workload.write();
        try (Closer closer = Closer.create()) {
            ReplicaCluster cluster = ReplicaCluster.start(options, parts, applyCost, closer);
            cluster.placeLeader();
            ReplicaTarget target = cluster.prepare(workload);
            WarmUp.run(Load.closed(target, workload.outstanding()), WARM_UP_WINDOW, options.warmUpMax());
            target.awaitReady();
            Callers callers = new Callers(target);
            for (double multiple : MULTIPLES) {
                progress.accept("  " + curve + ": " + multiple + " times the capacity");
                samples.add(measureStep(curve, multiple, callers));
            }
        }
    }

    private Step measureStep(String curve, double multiple, Callers callers) throws InterruptedException {
        try (Load load = Load.open(callers, (int) Math.round(multiple * capacity))) {
            TimeUnit.NANOSECONDS.sleep(Measurement.leadIn(options.stretch()).toNanos());
            callers.takeOutcomes();
            long offeredBefore = load.outcomes().done();
            long begin = System.nanoTime();
            TimeUnit.NANOSECONDS.sleep(options.stretch().toNanos());
            long offered = load.outcomes().done() - offeredBefore;
            double seconds = (System.nanoTime() - begin) / 1e9;
            Outcomes outcomes = callers.takeOutcomes();
            load.stop();
            return Step.of(curve, multiple, offered, outcomes, seconds);
        }
    }

    /**
     * Callers that do not wait for each other. For the load, a call is done once it is made, so its limit on calls in
     * flight does not shield the cluster.
     */
    private static final class Callers implements Target {
        private final ReplicaTarget target;
        private Outcomes outcomes = new Outcomes();

        Callers(ReplicaTarget target) {
            this.target = target;
        }

        @Override
        public Outcome begin(Load.Call call) {
            long begin = System.nanoTime();
            target.write().thenAccept(outcome -> count(outcome, System.nanoTime() - begin));
            return Outcome.DONE;
        }

        @Override
        public void flush() {
            target.flush();
        }

        private synchronized void count(Outcome outcome, long latencyNanos) {
            outcomes.add(outcome, latencyNanos);
        }

        /** The outcomes that have arrived since the last call of this method. */
        synchronized Outcomes takeOutcomes() {
            Outcomes taken = outcomes;
            outcomes = new Outcomes();
            outcomes.startRecording();
            return taken;
        }
    }
}
