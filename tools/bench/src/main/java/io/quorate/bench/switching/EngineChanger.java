package io.quorate.bench.switching;

import io.quorate.bench.cluster.Cluster;
import io.quorate.bench.cluster.ServerNode;
import io.quorate.bench.load.Threads;
import io.quorate.cli.command.CommandRunner;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.v1.StatusReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** Requests an engine change as an operator would, and with {@code --kill} kills a node meanwhile. */
final class EngineChanger {

    private static final int ATTEMPTS_MAX = 5;

    /** The response to a request: why it failed, if it did, and when it arrived. */
    private record Response(Optional<String> failure, long nanos) {}

    private final Cluster<ServerNode> cluster;
    private final KvAdmin admin;
    private final SwitchOptions options;
    private final Random random;
    private KillWindow window;

    EngineChanger(Cluster<ServerNode> cluster, KvAdmin admin, SwitchOptions options) {
        this.cluster = cluster;
        this.admin = admin;
        this.options = options;
        this.random = new Random(options.seed);
        this.window = new KillWindow(options.killWithin.toNanos());
    }

    /**
     * Changes the cluster's engine to the one planned for {@code generation}. Returns when all nodes are running and
     * have completed the change.
     *
     * @throws IllegalStateException if the request fails although no node was killed, or fails too often after a node
     *     was killed
     */
    Change change(int generation) throws IOException, InterruptedException {
        String engine = options.engine(generation);
        ServerNode leader = cluster.awaitLeader();
        long requested = System.nanoTime();
        Future<Response> request = request(engine);
        try {
            ChangeSample.Kill kill = options.kill ? killAndRestart(generation, leader, requested, request) : null;
            List<String> failures = new ArrayList<>();
            while (request.get().failure().isPresent()) {
                String failure = request.get().failure().orElseThrow();
                failures.add(failure);
                if (kill == null || failures.size() == ATTEMPTS_MAX) {
                    throw new IllegalStateException("change " + generation + " failed: " + failure);
                }
                request = request(engine);
            }
            for (ServerNode node : cluster.nodes()) {
                cluster.await(
                        "node " + node.id() + " to complete change " + generation + ", to " + engine,
                        () -> hasCompleted(node, generation));
            }
            return new Change(generation, engine, requested, request.get().nanos(), System.nanoTime(), failures, kill);
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot request a change: " + e.getMessage(), e);
        } finally {
            request.cancel(true);
        }
    }

    /** Sends the blocking request on another thread, so that this one can kill a node meanwhile. */
    private Future<Response> request(String engine) {
        FutureTask<Response> request = new FutureTask<>(() -> new Response(changeEngine(engine), System.nanoTime()));
        Threads.start("bench-engine-change", request);
        return request;
    }

    private Optional<String> changeEngine(String engine) {
        try {
            admin.changeEngine(engine, Map.of(), Set.of());
            return Optional.empty();
        } catch (KvClientException | OutcomeUnknownException e) {
            return Optional.of(CommandRunner.message(e));
        }
    }

    /** Whether a node has finished the engine change that leads to {@code generation}. */
    private boolean hasCompleted(ServerNode node, int generation) {
        if (!node.jvm().checkRunning()) {
            return false;
        }
        try {
            StatusReply status = node.client().status(false).join();
            return status.getGeneration() == generation
                    && status.getEngine().equals(options.engine(generation))
                    && status.getEngineChange().isEmpty();
        } catch (CompletionException e) {
            return false;
        }
    }

    private ChangeSample.Kill killAndRestart(
            int generation, ServerNode leader, long requestedNanos, Future<Response> request)
            throws IOException, InterruptedException {
        ServerNode victim = cluster.nodes().get(random.nextInt(cluster.nodes().size()));
        TimeUnit.NANOSECONDS.sleep(requestedNanos + window.draw(random) - System.nanoTime());
        ChangeSample.Phase phase = phase(generation, request);
        double atMillis = (System.nanoTime() - requestedNanos) / 1e6;
        victim.kill();
        window = window.after(phase);
        cluster.restart(victim);
        return new ChangeSample.Kill(victim.id().value(), victim.equals(leader), atMillis, phase);
    }

    private ChangeSample.Phase phase(int generation, Future<Response> request) {
        if (!request.isDone()) {
            return ChangeSample.Phase.UNANSWERED;
        }
        boolean over = cluster.nodes().stream().allMatch(node -> hasCompleted(node, generation));
        return over ? ChangeSample.Phase.OVER : ChangeSample.Phase.COMPLETING;
    }
}
