package io.quorate.bench.server;

import io.quorate.admin.status.CommandOptions;
import io.quorate.admin.v1.CreateNamespaceRequest;
import io.quorate.admin.v1.MovePlan;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.TypedName;
import io.quorate.cli.namespace.NamespaceClient;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.client.KvClientException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** Namespaces of a running cluster that exist for one benchmark, all on the same nodes. */
final class ScratchNamespaces {

    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);
    private static final String NAMES = "bench-[0-9a-z]{8,9}-\\d+";

    private final NamespaceClient client;
    private final CommandOptions clusterOptions;
    private final Consumer<String> progress;
    private final String prefix = "bench-" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX) + "-";

    /** All that may exist: one is added before it is asked for. */
    private final List<Namespace> requested = new ArrayList<>();

    private List<Integer> nodes = List.of();

    /** @param clusterOptions the command-line options that select this cluster, for advice */
    ScratchNamespaces(NamespaceClient client, CommandOptions clusterOptions, Consumer<String> progress) {
        this.client = client;
        this.clusterOptions = clusterOptions;
        this.progress = progress;
        for (NamespaceStatus each : client.overview().getNamespacesList()) {
            String name = each.getEntry().getName();
            if (name.matches(NAMES)) {
                progress.accept("another benchmark runs, or was killed and has left its data: " + removalHint(name));
            }
        }
    }

    /** The nodes that have the replicas; empty before the first namespace. */
    List<Integer> nodes() {
        return nodes;
    }

    /**
     * Creates a namespace, waits until it serves on the nodes of the first, and returns its name.
     *
     * @param replicas 0 for the cluster's default
     */
    String create(String engine, Map<String, String> settings, int replicas) throws InterruptedException {
        Namespace wanted = Namespace.newBuilder()
                .setName(prefix + (requested.size() + 1))
                .setId(new SecureRandom().nextLong(1, Long.MAX_VALUE))
                .setEngine(engine)
                .putAllSettings(settings)
                .build();
        String name = wanted.getName();
        // This process may be killed at any time.
        progress.accept("creates the namespace %s, and deletes it in the end; if that fails, %s"
                .formatted(name, removalHint(name)));
        requested.add(wanted);
        createUninterruptibly(CreateNamespaceRequest.newBuilder()
                .setNamespace(wanted)
                .setReplicas(replicas)
                .build());
        NamespaceOverview overview = awaitReady(name);
        List<Integer> placed = NamespaceClient.find(overview, name).getEntry().getNodesList();
        if (nodes.isEmpty()) {
            nodes = placed;
        } else if (!placed.equals(nodes)) {
            move(name, placed);
        }
        return name;
    }

    /** A call that an interrupt has abandoned could create the namespace after the clean-up. */
    private void createUninterruptibly(CreateNamespaceRequest request) {
        try {
            CompletableFuture.runAsync(() -> client.calls().create(request)).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private void move(String name, List<Integer> placed) throws InterruptedException {
        NamespaceOverview overview = client.overview();
        client.calls()
                .startMoves(MovePlan.newBuilder()
                        .setRevision(overview.getRevision())
                        .addAllDrained(overview.getDrainedList())
                        .addMoves(MovePlan.Move.newBuilder()
                                .setName(name)
                                .addAllBefore(placed)
                                .addAllAfter(nodes))
                        .build());
        awaitReady(name);
    }

    private NamespaceOverview awaitReady(String name) throws InterruptedException {
        return client.await(
                READY_TIMEOUT,
                overview -> {
                    String state = NamespaceClient.find(overview, name).getState();
                    return state.equals("ready") ? List.of() : List.of(name + " is " + state);
                },
                "a comparison needs all its nodes up");
    }

    /** Deletes all, also on an interrupted thread. Returns a sentence for each that may be left. */
    List<String> deleteAll() {
        boolean wasInterrupted = Thread.interrupted();
        List<String> left = new ArrayList<>();
        for (Namespace namespace : requested) {
            try {
                if (client.overview().getNamespacesList().stream()
                        .anyMatch(each -> each.getEntry().getId() == namespace.getId())) {
                    client.calls().delete(namespace);
                    progress.accept("has deleted the namespace " + namespace.getName());
                }
            } catch (KvClientException | OutcomeUnknownException e) {
                String name = namespace.getName();
                left.add("the namespace %s may still be there, %s: %s"
                        .formatted(name, removalHint(name), CommandRunner.message(e)));
            }
        }
        left.forEach(progress);
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
        return left;
    }

    private String removalHint(String name) {
        return TypedName.in("'" + clusterOptions.complete("quorate namespace delete " + name) + "' removes it");
    }
}
