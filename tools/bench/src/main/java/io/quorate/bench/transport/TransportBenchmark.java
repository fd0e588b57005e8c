package io.quorate.bench.transport;

import com.google.common.io.Closer;
import io.quorate.api.Providers;
import io.quorate.api.TransportProvider;
import io.quorate.bench.cluster.ChildJvm;
import io.quorate.bench.cluster.TemporaryFolder;
import io.quorate.bench.load.Load;
import io.quorate.bench.load.Measurement;
import io.quorate.bench.load.WarmUp;
import io.quorate.bench.report.Machine;
import io.quorate.bench.stats.Interleaving;
import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Measures transports and the Netty baselines between this process and a child JVM, with all cases interleaved in each
 * round. A transport that does not cross processes has both ends in this process.
 */
final class TransportBenchmark {

    /** How many throughput readings of 250 ms the warm-up compares. */
    private static final int WARM_UP_WINDOW = 4;

    private final TransportOptions options;
    private final Consumer<String> progress;
    private final Map<String, EchoLink> links = new HashMap<>();

    TransportBenchmark(TransportOptions options, Consumer<String> progress) {
        this.options = options;
        this.progress = progress;
    }

    /**
     * Runs the benchmark; call it once.
     *
     * @throws IllegalStateException if the child JVM does not start, or a transport does not connect or loses envelopes
     */
    TransportReport run() throws IOException, InterruptedException {
        Machine machine = Machine.now(progress);
        try (Closer closer = Closer.create()) {
            ChildJvm child = connect(closer);
            progress.accept("both processes are up, the second is " + child.pid());
            List<TransportReport.CaseWarmUp> warmUps = new ArrayList<>();
            for (TransportReport.Case each : options.cases()) {
                WarmUp warmUp = WarmUp.run(startLoad(each, child), WARM_UP_WINDOW, options.warmUpMax);
                progress.accept(each + (warmUp.flat() ? ": flat" : ": NOT flat") + " after " + warmUp.millis() + " ms");
                warmUps.add(new TransportReport.CaseWarmUp(each, warmUp.millis(), warmUp.flat()));
            }
            List<TransportReport.Sample> samples = new ArrayList<>();
            for (int round = 1; round <= options.rounds; round++) {
                progress.accept("round " + round + " of " + options.rounds);
                for (TransportReport.Case each : Interleaving.of(options.cases(), round)) {
                    samples.add(measure(each, round, child));
                }
            }
            return TransportReport.of(machine, options, warmUps, samples);
        }
    }

    /** Starts the child JVM and a link over each transport, and waits for an echo on each link. */
    private ChildJvm connect(Closer closer) throws IOException, InterruptedException {
        List<Integer> ports = UnusedPorts.find(NettyEcho.NAMES.size() + options.transports.size());
        List<String> arguments =
                new ArrayList<>(List.of(ports.get(0).toString(), ports.get(1).toString()));
        Map<TransportLink, String> echoAddresses = new LinkedHashMap<>();
        for (String name : options.transports) {
            TransportProvider provider = Providers.transports().named(name);
            TransportLink link = new TransportLink(provider, options.size, closer);
            links.put(name, link);
            String address;
            if (provider.crossesProcesses()) {
                address = "localhost:" + ports.get(NettyEcho.NAMES.size() + echoAddresses.size());
                arguments.addAll(List.of(name, address, link.address()));
            } else {
                address = "bench-" + UUID.randomUUID();
                TransportLink.startEcho(provider, address, link.address(), closer);
            }
            echoAddresses.put(link, address);
        }
        Path log = TemporaryFolder.create(TemporaryFolder.SYSTEM, closer).resolve("echo.log");
        ChildJvm child = new ChildJvm("the echoes", ChildJvm.java(EchoMain.class, List.of()), arguments, log, closer);
        child.start();
        links.put(NettyEcho.BYTES, new NettyLink(ports.get(0), options.size, false, child, closer));
        links.put(NettyEcho.FRAMES, new NettyLink(ports.get(1), options.size, true, child, closer));
        for (Map.Entry<TransportLink, String> echo : echoAddresses.entrySet()) {
            echo.getKey().connect(echo.getValue());
        }
        return child;
    }

    private Load startLoad(TransportReport.Case measured, ChildJvm child) {
        EchoLink link = Objects.requireNonNull(links.get(measured.transport()));
        return Load.closed(
                new EchoTarget(measured, link, child), measured.load().slots());
    }

    private TransportReport.Sample measure(TransportReport.Case measured, int round, ChildJvm child)
            throws InterruptedException {
        Measurement batches = Measurement.take(startLoad(measured, child), options.stretch, Measurement.StopRule.NEVER);
        int batch = measured.load().batch();
        return new TransportReport.Sample(
                measured,
                round,
                batches.opsPerSecond() * batch,
                batches.micros(50),
                batches.micros(99),
                batches.cpuMicrosPerOp() / batch);
    }
}
