package io.quorate.simulation.namespaces;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import io.quorate.support.ReservedGroups;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A sequence of an operator's acts on a namespace with one replica, which needs no peer to decide. It runs after the
 * faults, since it is safe only if the peers know what has happened.
 */
final class Mishap {
    /** The sequences. */
    enum Kind {
        /** The namespace is deleted and created again, under its clients. */
        CREATED_AGAIN,
        /** The same by force, while its node is down. That returns, at first without its peers. */
        FORCED_OUT,
        /** It grows to three replicas. Its first node goes back to an older copy, at first without its peers. */
        ROLLED_BACK
    }

    private static final long ALONE_MILLIS = 2_500;
    private static final int WRITES = 5;

    private final NamespaceWorld world;
    private final CatalogCommands commands;
    private final String name;

    /** Each is repeated at the nodes in turn, until it returns true. */
    private final Deque<Predicate<HostingNode>> steps = new ArrayDeque<>();

    private CompletableFuture<?> changing = CompletableFuture.allOf();
    private Namespace first = Namespace.getDefaultInstance();
    private int writesBefore;
    private long stepMillis;
    private boolean isDown;
    private boolean isCutOff;
    private boolean isLagging;

    Mishap(NamespaceWorld world, CatalogCommands commands, Kind kind) {
        this.world = world;
        this.commands = commands;
        this.name = kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
        create();
        once(at -> first = entry().orElseThrow());
        switch (kind) {
            case CREATED_AGAIN -> {
                delete(false);
                create();
            }
            case FORCED_OUT -> {
                restart(at -> {
                    isDown = true;
                    isCutOff = true;
                    at.restart();
                });
                delete(true);
                create();
                returnAlone(HostingNode::restart);
            }
            case ROLLED_BACK -> {
                restart(at -> world.operator.stopFor(at, NodeFolder.Act.COPY));
                change(
                        catalog -> commands.resize(catalog, first, 3),
                        () -> entry().orElseThrow().getNodesCount() == 3);
                awaitWrites();
                steps.add(at -> isVictim(at.host.id()) && at.isKnownToPeers());
                returnAlone(at -> world.operator.stopFor(at, NodeFolder.Act.PUT_ALL_BACK));
            }
        }
    }

    private void create() {
        change(catalog -> commands.create(catalog, name, 1), () -> entry().isPresent());
        awaitWrites();
    }

    private void delete(boolean force) {
        change(catalog -> commands.delete(catalog, first, force), () -> entry().isEmpty());
    }

    private void awaitWrites() {
        steps.add(at -> entry().orElseThrow().getPhase() == Namespace.Phase.SETTLED);
        once(at -> writesBefore = writes());
        steps.add(at -> writes() >= writesBefore + WRITES);
    }

    private int writes() {
        return world.clients(name).acknowledgedIn(entry().orElseThrow().getGroup());
    }

    private void returnAlone(Consumer<HostingNode> stop) {
        restart(at -> {
            isDown = false;
            isLagging = true;
            isCutOff = true;
            stop.accept(at);
        });
        steps.add(at -> at.host.worldMillis() - stepMillis > ALONE_MILLIS);
        once(at -> isCutOff = false);
        steps.add(at -> at.host.worldMillis() - stepMillis > ALONE_MILLIS);
        once(at -> isLagging = false);
    }

    /** Stops the first replica's node, and waits until it is back. */
    private void restart(Consumer<HostingNode> stop) {
        steps.add(at -> {
            if (isVictim(at.host.id())) {
                stop.accept(at);
            }
            return isVictim(at.host.id());
        });
        steps.add(at -> isVictim(at.host.id()));
    }

    private void change(Consumer<NamespaceCatalog.Builder> edit, BooleanSupplier isDone) {
        steps.add(at -> {
            if (changing.isDone() && !isDone.getAsBoolean() && !keepsDown(at.host.id())) {
                changing = at.catalog().change(edit).toCompletableFuture();
            }
            return changing.isDone() && isDone.getAsBoolean();
        });
    }

    private void once(Consumer<HostingNode> act) {
        steps.add(at -> {
            act.accept(at);
            return true;
        });
    }

    private Optional<Namespace> entry() {
        return world.catalog().getNamespacesList().stream()
                .filter(each -> each.getName().equals(name))
                .findFirst();
    }

    private boolean isVictim(NodeId node) {
        return node.value() == first.getFounder();
    }

    /** Returns whether the sequence is over. */
    boolean advance(HostingNode at) {
        if (steps.element().test(at)) {
            steps.remove();
            stepMillis = at.host.worldMillis();
        }
        return steps.isEmpty();
    }

    int stepsLeft() {
        return steps.size();
    }

    boolean involves(int group) {
        return group == first.getGroup()
                || entry().filter(each -> each.getGroup() == group).isPresent();
    }

    boolean keepsDown(NodeId node) {
        return isDown && isVictim(node);
    }

    boolean cutsOff(Envelope envelope) { // The catalog reaches the node last.
        return (isCutOff
                        || (isLagging && (envelope.group() == 0 || envelope.group() == ReservedGroups.FORWARDED_CALLS)))
                && (isVictim(envelope.from()) || isVictim(envelope.to()));
    }
}
