package io.quorate.testgroup;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.VersionedStateMachine;
import io.quorate.api.internal.DurableFiles;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.session.ManualClock;
import io.quorate.support.OpenParts;
import io.quorate.transport.inmemory.InMemoryNetwork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The nodes of a group on a network of their own, and the waits for them. Any thread may read and wait. */
final class Nodes<C, R, S extends AbstractTypedStateMachine<C, R>> {

    private final InMemoryNetwork network;
    private final List<Node<C, R, S>> all = new ArrayList<>();

    /** The state machines of all boots, compared by identity. */
    private final List<S> states = new CopyOnWriteArrayList<>();

    /** @param parts gets all that must be released */
    Nodes(Plan plan, ManualClock clock, TestGroup.Factory<? extends S> factory, OpenParts parts) {
        Path folder = newFolder();
        parts.add(() -> DurableFiles.deleteTree(folder));
        String name = "test-group-" + UUID.randomUUID();
        this.network = InMemoryNetwork.named(name);
        parts.add(network::discard);
        List<Member> members = IntStream.rangeClosed(1, plan.size())
                .mapToObj(number -> Member.voter(NodeId.of(number), name + "/" + number))
                .toList();
        for (Member member : members) {
            all.add(parts.add(
                    new Node<>(member.id(), members, folder.resolve("node-" + member.id()), plan, clock, factory)));
        }
    }

    private static Path newFolder() {
        try {
            return Files.createTempDirectory("quorate-test-group-");
        } catch (IOException e) {
            throw new UncheckedIOException("the test group cannot create its temporary folder", e);
        }
    }

    List<Node<C, R, S>> all() {
        return all;
    }

    Node<C, R, S> get(NodeId id) {
        if (id.value() > all.size()) {
            throw new IllegalArgumentException(
                    "the test group has the nodes 1 to " + all.size() + ", and no node " + id);
        }
        return all.get(id.value() - 1);
    }

    Boot<C, R, S> running(NodeId id) {
        return get(id).boot()
                .orElseThrow(() -> new IllegalStateException("node " + id + " is stopped; restart it first"));
    }

    // Two empty state machines may be equal.
    @SuppressWarnings("ReferenceEquality")
    Boot<C, R, S> start(Node<C, R, S> node) {
        S state = node.newState();
        if (states.stream().anyMatch(earlier -> earlier == state)) {
            throw new IllegalStateException(
                    "the factory has returned one state machine twice; each start of a replica needs a new one, as from Shop::new");
        }
        states.add(state);
        // Peers that had no majority since it stopped may still take it for their leader.
        network.reportDown(node.id());
        return node.start(state);
    }

    /** The latest state machine of the highest version, whose codecs know all commands and results. */
    S newestState() {
        return Collections.max(states.reversed(), Comparator.comparingInt(VersionedStateMachine::stateMachineVersion));
    }

    void isolate(Node<C, R, S> node) {
        node.setIsolated(true);
        network.unplug(node.id());
    }

    void heal() {
        network.heal();
        for (Node<C, R, S> node : all) {
            node.setIsolated(false);
        }
    }

    List<Boot<C, R, S>> reachable() {
        return all.stream().flatMap(node -> node.reachable().stream()).toList();
    }

    boolean isReachable(Boot<C, R, ?> boot) {
        return get(boot.id())
                .reachable()
                .filter(present -> present.replica().equals(boot.replica()))
                .isPresent();
    }

    /**
     * The reachable voters if they are a majority, and otherwise none. A test may change the members, so the newest
     * membership that a reachable replica knows counts.
     */
    List<Boot<C, R, S>> majority() {
        List<Boot<C, R, S>> reachable = reachable();
        List<NodeId> voters = reachable.stream()
                .map(boot -> boot.status().membership())
                .max(Comparator.comparingLong(Membership::version))
                .map(Membership::voters)
                .orElse(List.of());
        List<Boot<C, R, S>> present =
                reachable.stream().filter(boot -> voters.contains(boot.id())).toList();
        return 2 * present.size() > voters.size() ? present : List.of();
    }

    boolean hasMajority() {
        return !majority().isEmpty();
    }

    /**
     * The reachable replica that leads, if a majority is reachable. Replicas that still follow an unreachable one are
     * told so, and elect another at once. They are not told earlier, since they try that only for a moment.
     */
    Optional<Boot<C, R, S>> findLeader() {
        if (!hasMajority()) {
            return Optional.empty();
        }
        List<Boot<C, R, S>> reachable = reachable();
        Boot<C, R, S> leader = null;
        long epoch = Long.MIN_VALUE;
        for (Boot<C, R, S> boot : reachable) {
            EngineStatus status = boot.status();
            status.leader()
                    .filter(followed ->
                            reachable.stream().noneMatch(each -> each.id().equals(followed)))
                    .ifPresent(network::reportDown);
            if (status.leading() && status.epoch() > epoch) {
                leader = boot;
                epoch = status.epoch();
            }
        }
        return Optional.ofNullable(leader);
    }

    /** The status of all nodes, each on a new line. */
    String describe() {
        return all.stream().map(node -> "\n  " + node.describe()).collect(Collectors.joining());
    }

    /** A new bounded wait. */
    Wait waitFor(String awaited) {
        return new Wait(awaited);
    }

    /** A wait of the test's thread, which fails the test once its patience is over. */
    final class Wait {
        private final Patience patience = new Patience();
        private final String awaited;

        private Wait(String awaited) {
            this.awaited = awaited;
        }

        /** Counts the time that has passed, for a caller that goes on without a pause. */
        void check() {
            if (Thread.currentThread().isInterrupted()) {
                throw new AssertionError("the test was interrupted while it waited for " + awaited + describe());
            }
            if (patience.isOver()) {
                throw new AssertionError("the test group has waited %s s for %s%s"
                        .formatted(Patience.LIMIT.toSeconds(), awaited, describe()));
            }
        }

        void pause() {
            check();
            Patience.pause();
        }

        /** Waits until the stage is complete, and returns it as a future. */
        <T extends @Nullable Object> CompletableFuture<T> until(CompletionStage<T> stage) {
            CompletableFuture<T> future = stage.toCompletableFuture();
            while (!future.isDone()) {
                check();
                Patience.pause(future);
            }
            return future;
        }

        /** Returns the stage's result, or throws its failure. */
        <T extends @Nullable Object> T join(CompletionStage<T> stage) {
            try {
                return until(stage).join();
            } catch (CompletionException e) {
                throw FutureFailure.unchecked(e);
            }
        }
    }
}
