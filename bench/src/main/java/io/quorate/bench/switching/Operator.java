package io.quorate.bench.switching;

import io.quorate.api.NodeId;
import io.quorate.bench.failover.ClusterWaits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** Changes the engine of a cluster, and kills a node meanwhile if the options say so. */
final class Operator {

    private static final int REQUESTS_MAX = 5;

    private record Answer(Optional<String> problem, long nanos) {}

    private final SwitchCluster cluster;
    private final ClusterWaits waits;
    private final SwitchOptions options;
    private final Random random;
    private KillWindow window;

    Operator(SwitchCluster cluster, ClusterWaits waits, SwitchOptions options) {
        this.cluster = cluster;
        this.waits = waits;
        this.options = options;
        this.random = new Random(options.seed());
        this.window = new KillWindow(options.killWithin().toNanos());
    }

    /**
     * Returns when all nodes run, and have completed the change.
     *
     * @throws IllegalStateException if it fails, and no kill explains that
     */
    Change change(int generation) throws IOException, InterruptedException {
        String engine = options.engine(generation);
        NodeId leader = waits.awaitLeader();
        long asked = System.nanoTime();
        Future<Answer> request = ask(engine);
        try {
            ChangeSample.Kill kill =
                    options.kill() ? killAndRestart(generation, leader, asked, request) : null;
            List<String> problems = new ArrayList<>();
            Answer answer = answer(request);
            while (answer.problem().isPresent()) {
                problems.add(answer.problem().get());
                if (kill == null || problems.size() == REQUESTS_MAX) {
                    throw new IllegalStateException(
                            "change " + generation + " failed: " + answer.problem().get());
                }
                request = ask(engine);
                answer = answer(request);
            }
            awaitCompletion(engine, generation);
            return new Change(
                    generation, engine, asked, answer.nanos(), System.nanoTime(), problems, kill);
        } finally {
            request.cancel(true);
        }
    }

    private void awaitCompletion(String engine, int generation) throws InterruptedException {
        for (NodeId node : cluster.servers().nodes()) {
            waits.await(
                    "node " + node + " to complete change " + generation + ", to " + engine,
                    () -> cluster.hasCompleted(node, engine, generation));
        }
    }

    private Future<Answer> ask(String engine) {
        FutureTask<Answer> request =
                new FutureTask<>(() -> new Answer(cluster.changeEngine(engine), System.nanoTime()));
        Thread thread = new Thread(request, "operator");
        thread.setDaemon(true);
        thread.start();
        return request;
    }

    private static Answer answer(Future<Answer> request) throws InterruptedException {
        try {
            return request.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot ask for a change: " + e.getMessage(), e);
        }
    }

    private ChangeSample.Kill killAndRestart(
            int generation, NodeId leader, long askedNanos, Future<Answer> request)
            throws IOException, InterruptedException {
        List<NodeId> nodes = cluster.servers().nodes();
        NodeId victim = nodes.get(random.nextInt(nodes.size()));
        long moment = askedNanos + window.draw(random);
        TimeUnit.NANOSECONDS.sleep(moment - System.nanoTime());
        ChangeSample.Phase phase = phase(generation, request);
        double atMillis = (System.nanoTime() - askedNanos) / 1e6;
        cluster.servers().kill(victim);
        window = window.after(phase);
        waits.restart(victim);
        return new ChangeSample.Kill(victim.value(), victim.equals(leader), atMillis, phase);
    }

    private ChangeSample.Phase phase(int generation, Future<Answer> request) {
        if (!request.isDone()) {
            return ChangeSample.Phase.UNANSWERED;
        }
        String engine = options.engine(generation);
        boolean over =
                cluster.servers().nodes().stream()
                        .allMatch(node -> cluster.hasCompleted(node, engine, generation));
        return over ? ChangeSample.Phase.OVER : ChangeSample.Phase.COMPLETING;
    }
}
