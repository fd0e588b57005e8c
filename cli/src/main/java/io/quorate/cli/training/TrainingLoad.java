package io.quorate.cli.training;

import com.google.common.io.Closer;
import io.quorate.api.HostPort;
import io.quorate.cli.command.BackgroundTasks;
import io.quorate.cli.command.CommandRunner;
import io.quorate.kv.protocol.traffic.Traffic;
import io.quorate.kv.protocol.traffic.TrafficPlan;
import io.quorate.kv.protocol.traffic.TrafficProvider;
import io.quorate.server.config.ClientProtocols;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends the common requests of all client protocols to all nodes of a cluster. The protocols run together, and light
 * and heavy phases alternate, because the JVM stops profiling a method once it has optimized it.
 */
public final class TrainingLoad {

    /** The clients of each protocol in the successive phases, which last equally long. */
    private static final List<Integer> CLIENTS = List.of(3, 16, 1, 8, 3, 32, 3, 8);

    /** With three clients, this many steps each send every kind of request of any protocol. */
    private static final int STEPS_OF_PASS = 6;

    private static final int VALUE_BYTES = 500;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Map<String, Traffic> protocols = new TreeMap<>();
    private final Set<String> failures = ConcurrentHashMap.newKeySet();

    private final Set<String> served = ConcurrentHashMap.newKeySet();

    private TrainingLoad() {}

    /**
     * Sends each kind of request once, and then continues for {@code length}.
     *
     * @param addresses the nodes' addresses, by client protocol
     * @return the reasons of the requests that failed, as some may on a busy machine
     * @throws IOException also if all requests of a protocol have failed
     */
    public static Set<String> run(Map<String, List<HostPort>> addresses, Duration length) throws IOException {
        TrainingLoad load = new TrainingLoad();
        try (Closer closer = Closer.create()) {
            for (Map.Entry<String, List<HostPort>> protocol : addresses.entrySet()) {
                load.open(protocol.getKey(), protocol.getValue(), closer);
            }
            load.phase(CLIENTS.get(0), STEPS_OF_PASS, System.nanoTime());
            long end = System.nanoTime();
            for (int clients : CLIENTS) {
                end += length.toNanos() / CLIENTS.size();
                load.phase(clients, 0, end);
            }
        } catch (CompletionException e) {
            load.failures.add(CommandRunner.message(e));
        }
        if (!load.served.containsAll(load.protocols.keySet()) || load.served.isEmpty()) {
            throw new IOException("the training has not reached every protocol: " + load.failures);
        }
        return load.failures;
    }

    private void open(String protocol, List<HostPort> nodes, Closer closer) throws IOException {
        TrafficPlan plan = new TrafficPlan(nodes, "/training/", VALUE_BYTES, TIMEOUT);
        Optional<TrafficProvider> provider = TrafficProvider.all().find(protocol);
        if (provider.isPresent() || protocol.equals(ClientProtocols.MAIN)) {
            Traffic traffic = provider.isPresent() ? provider.get().open(plan) : new NativeTraffic(plan);
            closer.register(traffic::close);
            protocols.put(protocol, traffic);
        }
    }

    private void phase(int clients, int stepsMin, long endNanos) {
        List<CompletableFuture<?>> running = new ArrayList<>();
        protocols.forEach((name, traffic) -> {
            for (int i = 0; i < clients && (stepsMin > 0 || isBefore(endNanos)); i++) {
                int client = i;
                Runnable steps = () -> drive(name, traffic, client, stepsMin, endNanos);
                running.add(CompletableFuture.runAsync(steps, BackgroundTasks.named("training")));
            }
        });
        running.forEach(CompletableFuture::join);
    }

    private void drive(String name, Traffic traffic, int client, int stepsMin, long endNanos) {
        for (int step = 0; step < stepsMin || isBefore(endNanos); step++) {
            try {
                traffic.step(client).join();
                served.add(name);
            } catch (CompletionException e) {
                failures.add(name + ": " + CommandRunner.message(e));
                return;
            }
        }
    }

    private static boolean isBefore(long nanos) {
        return System.nanoTime() - nanos < 0;
    }
}
