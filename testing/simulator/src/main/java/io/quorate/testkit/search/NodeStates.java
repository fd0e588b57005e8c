package io.quorate.testkit.search;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.runtime.Input;
import io.quorate.runtime.ProtocolCore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All node states that the search has found, with the transitions between them. Each transition is computed once,
 * however many cluster states contain it. To compute it, the core is booted and its earlier events are replayed, which
 * must lead to exactly the same state.
 */
final class NodeStates<M, V> {

    /**
     * The event that stands for a node's first boot. It has the kind {@code CRASH}, since each later boot follows a
     * crash.
     */
    static final Action BOOT = new Action(Action.Kind.CRASH, 0, false);

    private final SearchedCluster<M, V> cluster;
    private final Packets<M> packets;
    private final Fingerprint fingerprint;
    private final List<NodeState<V>> states = new ArrayList<>();
    private final Map<Hash.Value, NodeState<V>> known = new HashMap<>();
    private long coreSteps;

    NodeStates(SearchedCluster<M, V> cluster, Packets<M> packets) {
        this.cluster = cluster;
        this.packets = packets;
        this.fingerprint = new Fingerprint(cluster.protocol()::isIgnored);
    }

    private static void unwatched(NodeId node, ProtocolCore<?> core) {}

    int count() {
        return states.size();
    }

    /** The number of steps that the cores have taken. */
    long coreSteps() {
        return coreSteps;
    }

    NodeState<V> get(int number) {
        return states.get(number);
    }

    /** Boots a node for the first time. */
    Transition<V> boot(NodeId self) {
        try {
            LiveNode<M, V> node = booted(self, List.of(), BOOT, NodeStates::unwatched);
            return transition(null, BOOT, List.of(), node, true);
        } catch (RuntimeException | AssertionError e) {
            return Transition.broken(rule(self, e));
        }
    }

    Transition<V> after(NodeState<V> state, Action action) {
        Transition<V> transition = state.transitions.get(action.code());
        if (transition == null) {
            transition = run(state, action);
            state.transitions.put(action.code(), transition);
        }
        return transition;
    }

    private Transition<V> run(NodeState<V> state, Action action) {
        try {
            if (action.kind() == Action.Kind.CRASH) {
                LiveNode<M, V> node = booted(state.self, state.disk, action, NodeStates::unwatched);
                return transition(null, action, state.disk, node, true);
            }
            LiveNode<M, V> node = rebuild(state);
            int written = node.disk().size() + node.unsyncedRecords();
            apply(node, action);
            boolean wrote = node.disk().size() + node.unsyncedRecords() > written;
            return transition(state, action, List.of(), node, wrote);
        } catch (RuntimeException | AssertionError e) {
            return Transition.broken(rule(state.self, e));
        }
    }

    private static String rule(NodeId self, Throwable failure) {
        return failure instanceof RuleBroken broken
                ? String.valueOf(broken.getMessage())
                : "the core of node " + self + " failed: " + failure;
    }

    private LiveNode<M, V> rebuild(NodeState<V> state) {
        List<Action> actions = new ArrayList<>();
        NodeState<V> at = state;
        while (at.before != null) {
            actions.add(at.last);
            at = at.before;
        }
        LiveNode<M, V> node = booted(at.self, at.bootDisk, at.last, NodeStates::unwatched);
        for (int i = actions.size() - 1; i >= 0; i--) {
            apply(node, actions.get(i));
        }
        node.takeOutgoing();
        node.takeDecisions();
        node.takeViews();
        node.takeReads();
        if (!state.isReproduced && !node.fingerprint(fingerprint).equals(state.fingerprint)) {
            throw new RuleBroken("node " + state.self + " is not deterministic: equal inputs led to another state");
        }
        state.isReproduced = true;
        return node;
    }

    /** Boots a node. With a slow disk, the records that it writes during the boot are not yet durable. */
    LiveNode<M, V> booted(NodeId self, List<Bytes> disk, Action boot, LiveNode.Watcher<M> watcher) {
        coreSteps++;
        LiveNode<M, V> node = new LiveNode<>(cluster, self, disk, watcher);
        if (!boot.slow()) {
            node.syncAll();
        }
        return node;
    }

    /** Runs an event other than a crash. */
    void apply(LiveNode<M, V> node, Action action) {
        coreSteps++;
        switch (action.kind()) {
            case DELIVERY -> {
                NodeId from = packets.get(action.number()).from();
                node.take(new Input.Received<>(from, packets.message(action.number())));
            }
            case ELECTION -> cluster.protocol().timeOut(node);
            case PULSE -> cluster.protocol().pulse(node);
            case PROPOSAL -> {
                // Any peer may be the one that waits for it.
                cluster.members().voters().forEach(node.core()::onForwardedBy);
                node.take(new Input.Proposed<>(action.number(), Bytes.utf8("c" + action.number())));
            }
            case READ -> node.take(new Input.ReadRequested<>(action.number(), ReadMode.LINEARIZABLE));
            case SYNC -> node.sync(action.number());
            case CRASH -> throw new IllegalArgumentException("a crash needs a new boot");
        }
        if (!action.slow()) {
            node.syncAll();
        }
    }

    private Transition<V> transition(
            @Nullable NodeState<V> before, Action action, List<Bytes> bootDisk, LiveNode<M, V> node, boolean wrote) {
        int[] sent = distinct(packets.numbers(node.self(), node.takeOutgoing()));
        NodeState<V> next = intern(before, action, bootDisk, node);
        long ledEpoch = next.leading ? node.status().epoch() : 0;
        long begunRead = action.kind() == Action.Kind.READ ? action.number() : 0;
        Transition.Seen<V> seen =
                new Transition.Seen<>(node.takeViews(), node.takeDecisions(), ledEpoch, begunRead, node.takeReads());
        return Transition.of(next.number, sent, wrote, seen);
    }

    private static int[] distinct(int[] sorted) {
        int count = 0;
        for (int number : sorted) {
            if (count == 0 || sorted[count - 1] != number) {
                sorted[count++] = number;
            }
        }
        return Arrays.copyOf(sorted, count);
    }

    private NodeState<V> intern(
            @Nullable NodeState<V> before, Action action, List<Bytes> bootDisk, LiveNode<M, V> node) {
        Hash.Value key = node.fingerprint(fingerprint);
        NodeState<V> found = known.get(key);
        if (found == null) {
            SearchedCluster.Recovered<V> recovered = cluster.recovered(node.self(), node.disk());
            found = new NodeState<>(states.size(), key, before, action, bootDisk, node, recovered);
            states.add(found);
            known.put(key, found);
        }
        return found;
    }
}
