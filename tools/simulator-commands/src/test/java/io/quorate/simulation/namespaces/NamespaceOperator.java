package io.quorate.simulation.namespaces;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.api.NodeId;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.server.replica.KvReplica;
import io.quorate.simulation.namespaces.NodeFolder.Act;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Changes the catalog and harms the nodes' folders while faults last, and tidies up afterwards. */
final class NamespaceOperator {

    private static final long PAUSE_MILLIS = 450;
    private static final long CUT_MILLIS = 800;

    /** The share of the losses that may cost a group its quorum. */
    private static final double RECKLESS_SHARE = 0.15;

    private static final double FOUNDER_HARM_CHANCE = 0.05;

    private record Move(int group, List<Integer> before, List<Integer> after) {}

    private final NamespaceWorld world;
    private final SimRandom random;
    final CatalogCommands commands;
    private final Map<NodeId, Act> due = new TreeMap<>();
    private CompletableFuture<?> changing = CompletableFuture.allOf();
    private @Nullable HostingNode changingAt;

    /** The last move at rest. */
    private @Nullable Move last;

    private long nextMillis;
    private long cutUntilMillis;

    NamespaceOperator(NamespaceWorld world, SimRandom random) {
        this.world = world;
        this.random = random;
        this.commands = new CatalogCommands(world, random);
    }

    boolean cutsCatalogOff(long nowMillis) {
        return nowMillis < cutUntilMillis;
    }

    /** Does the next thing at a node, if one is due. Some follow at once, at other nodes. */
    void act(HostingNode at) {
        long now = at.host.worldMillis();
        if (foundedAt(at).isPresent() && random.chance(FOUNDER_HARM_CHANCE)) {
            harmFounder(at);
        } else if (now >= nextMillis) {
            actAtRandom(at, now);
        }
    }

    private static Optional<Integer> foundedAt(HostingNode at) {
        return at.openReplicas().keySet().stream()
                .filter(group -> at.entry(group)
                        .filter(entry -> entry.getPhase() == Namespace.Phase.FOUNDING)
                        .isPresent())
                .findFirst();
    }

    private void harmFounder(HostingNode at) {
        int group = foundedAt(at).orElseThrow();
        NodeId node = at.host.id();
        if (world.folder(node).isOutdated()) {
            return;
        }
        world.count("harmed founders");
        if (random.chance(0.5)
                && world.groups().stream()
                        .allMatch(other -> other == group || world.rules(other).survivesLossOf(node))) {
            stopFor(at, random.chance(0.5) ? Act.WIPE : Act.WIPE_LOG);
        } else {
            at.diverge(group);
        }
    }

    private void actAtRandom(HostingNode at, long now) {
        nextMillis = now + (random.chance(0.2) ? 0 : random.exponential(PAUSE_MILLIS));
        int drawn = random.below(20);
        if (world.catalog().getNamespacesCount() < CatalogCommands.NAMESPACES_MAX) {
            change(at, "creations", commands::create);
        } else if (drawn < 1) {
            changeAny(at, "deletions", (catalog, entry) -> commands.delete(catalog, entry.build(), false));
        } else if (drawn < 3) {
            changeAny(at, "resizings", (catalog, entry) -> commands.resize(catalog, entry.build(), commands.anySize()));
        } else if (drawn < 9) {
            changeAny(at, "plans", (catalog, entry) -> commands.moveAnywhere(entry));
        } else if (drawn < 11) {
            change(at, "rebalancings", catalog -> commands.rebalance(catalog, at.host.id()));
        } else if (drawn < 14) {
            anyOf(List.copyOf(at.openReplicas().values())).ifPresent(this::changeEngine);
        } else if (drawn < 15) {
            cutUntilMillis = now + random.exponential(CUT_MILLIS);
        } else if (drawn < 16) {
            anyOf(List.copyOf(at.openReplicas().keySet()))
                    .filter(group -> world.rules(group).survivesLossOf(at.host.id())
                            && !world.folder(at.host.id()).isOutdated())
                    .ifPresent(group -> at.diverge(group));
        } else {
            harmFolder(at);
        }
    }

    private void changeEngine(KvReplica replica) {
        SwitchableEngine engine = replica.consensus().switchable().orElseThrow();
        engine.changeEngine(EngineChange.to(engine.name().equals("raft") ? "paxos" : "raft"))
                .thenRun(() -> world.count("engine changes"));
    }

    /** Changes some namespace; seldom one that is not ready, so that most get to serve. */
    private void changeAny(HostingNode at, String what, BiConsumer<NamespaceCatalog.Builder, Namespace.Builder> edit) {
        change(
                at,
                what,
                catalog -> anyOf(catalog.getNamespacesBuilderList())
                        .filter(entry -> entry.getReady() || random.chance(0.25))
                        .ifPresent(entry -> edit.accept(catalog, entry)));
    }

    private void change(HostingNode at, String what, Consumer<NamespaceCatalog.Builder> edit) {
        changingAt = at;
        changing = at.catalog()
                .change(edit)
                .thenAccept(stored -> {
                    world.count(what);
                    at.host.log("has stored " + what + ", in revision " + stored.getRevision());
                })
                .toCompletableFuture();
    }

    private void harmFolder(HostingNode at) {
        NodeId node = at.host.id();
        NodeFolder folder = world.folder(node);
        Act act = anyOf(List.of(Act.values())).orElseThrow();
        if (act == Act.PUT_BACK
                || act == Act.PUT_ALL_BACK
                || act == Act.COPY
                || (act == Act.GIVE_UP && world.nodes().stream().anyMatch(this::isGivenUp))) {
            act = !folder.hasCopy() ? Act.COPY : random.chance(0.5) ? Act.PUT_BACK : Act.PUT_ALL_BACK;
        }
        boolean isHarmless =
                world.groups().stream().allMatch(group -> world.rules(group).survivesLossOf(node));
        // A peer that has lost its own log would accept an old copy, so sole replicas are left to
        // Mishap.
        boolean isAllowed = switch (act) {
            case COPY -> isHarmless;
            case UNMOUNT -> true;
            case PUT_BACK, PUT_ALL_BACK -> isHarmless && at.isKnownToPeers();
            case WIPE, WIPE_LOG, GIVE_UP -> isHarmless || random.chance(RECKLESS_SHARE);
        };
        if (isAllowed && folder.isUsed() && !folder.isHarmed() && !folder.isUnmounted()) {
            stopFor(at, act);
        }
    }

    /** Restarts a node, and does something to its folder meanwhile. */
    void stopFor(HostingNode at, Act act) {
        due.put(at.host.id(), act);
        at.restart();
    }

    /** Does to a node's folder what it was stopped for. */
    void beforeBoot(SimHost host) throws IOException {
        world.folder(host.id()).mount(host);
        Act act = due.remove(host.id());
        if (act != null) {
            world.count(act.name());
            if (world.folder(host.id()).suffer(act, host)) {
                world.onLoss(host.id());
            }
        }
    }

    /**
     * Restarts the nodes of a sleeping namespace, and plans to move one of its replicas. The next call moves it back.
     */
    void moveAtRest() {
        anyOf(world.catalog().getNamespacesList().stream()
                        .filter(entry -> last == null || last.group() == entry.getGroup())
                        .toList())
                .ifPresent(entry -> {
                    List<Integer> nodes = entry.getNodesList();
                    List<Integer> next = last == null
                            ? commands.without(nodes, node -> node == nodes.get(0) || commands.isDead(node))
                            : last.before();
                    last = new Move(entry.getGroup(), nodes, next);
                    world.restart(node -> nodes.contains(node.value()));
                });
    }

    /** Takes dead nodes out of the plans, and deletes the namespaces that it has ruined. */
    void tidy(HostingNode at) {
        if (!isTidy() && (changing.isDone() || changingAt == null || !changingAt.isUp())) {
            change(at, "tidyings", catalog -> {
                catalog.build().getNamespacesList().stream()
                        .filter(this::isRuined)
                        .forEach(entry -> commands.delete(catalog, entry, true));
                catalog.getNamespacesBuilderList().forEach(entry -> commands.replan(entry, lastPlan(entry.build())));
            });
        }
    }

    boolean isTidy() {
        return world.catalog().getNamespacesList().stream()
                .allMatch(entry -> !isRuined(entry) && entry.getNodesList().equals(lastPlan(entry)));
    }

    private List<Integer> lastPlan(Namespace entry) {
        return last != null && last.group() == entry.getGroup()
                ? last.after()
                : commands.without(entry.getNodesList(), commands::isDead);
    }

    private boolean isRuined(Namespace entry) {
        return entry.getPhase() == Namespace.Phase.FOUNDING
                ? commands.isDead(entry.getFounder())
                : world.rules(entry.getGroup()).mayLackQuorum();
    }

    private boolean isGivenUp(NodeId node) {
        return world.folder(node).isGivenUp();
    }

    private <T> Optional<T> anyOf(List<T> all) {
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.below(all.size())));
    }
}
