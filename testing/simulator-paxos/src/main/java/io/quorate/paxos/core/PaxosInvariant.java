package io.quorate.paxos.core;

import io.quorate.api.NodeId;
import io.quorate.runtime.Invariant;
import io.quorate.testkit.sim.ClusterInvariant;
import io.quorate.testkit.sim.ClusterView;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The safety properties of Multi-Paxos, across all nodes and all their restarts.
 *
 * <ul>
 *   <li>A slot has at most one value in each ballot, and its chosen value never changes.
 *   <li>Once an accept quorum has a value on disk in one ballot, every higher ballot proposes that value.
 *   <li>A value counts as chosen only if an accept quorum has written it in one ballot.
 *   <li>A promise that was sent survives a restart.
 *   <li>A leader has promises for its ballot from a prepare quorum.
 * </ul>
 */
public final class PaxosInvariant implements ClusterInvariant<PaxosMessage> {

    private record Led(long ballot, long era) {}

    /** What the check remembers about one node, across its restarts. */
    private static final class Seen {

        /** The highest ballot that this node has promised in a message that was actually sent. */
        private long bound;

        /** The newest ballot for which this node's promise has been added to {@code promises}. */
        private long counted = Ballot.NONE;

        private @Nullable WitnessedCore core;
        private @Nullable Leadership leadership;
        private long governing = -1;
    }

    private final Map<Long, SlotHistory> slots = new HashMap<>();
    private final Map<Long, Configuration> configurations = new HashMap<>();
    private final Set<Configuration> known = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Map<NodeId, Seen> nodes = new HashMap<>();
    private final Map<Long, Set<NodeId>> promises = new HashMap<>();
    private final Set<Led> leaders = new HashSet<>();

    /**
     * The one node whose disk may have flipped bits. It may drop its newest records as a torn write, so its promises
     * are not checked.
     */
    private NodeId mayBeDamaged = NodeId.of(NodeId.MAX);

    @Override
    public void check(NodeId stepped, ClusterView<PaxosMessage> cluster) {
        mayBeDamaged = cluster.nodes() > 2 ? NodeId.of(cluster.nodes()) : NodeId.of(NodeId.MAX);
        cluster.core(stepped).ifPresent(core -> check(stepped, (WitnessedCore) core));
    }

    // A restart makes another core.
    @SuppressWarnings("ReferenceEquality")
    private void check(NodeId node, WitnessedCore witnessed) {
        PaxosCore core = witnessed.core();
        Witness witness = witnessed.witness();
        see(core.configurations().current());
        core.leadership().ifPresent(leading -> see(leading.configuration()));
        witness.takeWritten().forEach(item -> history(item.slot()).written(item, node));
        Seen seen = nodes.computeIfAbsent(node, any -> new Seen());
        // A node that has lost its disk may accept a late message below its forgotten promise.
        // That chooses nothing, since its peers refuse its answers.
        List<Item> durable = witness.takeDurable();
        if (core.acceptor().promised() >= seen.bound) {
            durable.forEach(item -> durable(item, node, core));
        }
        checkPromises(node, core, witness, seen);
        long from = seen.core != witnessed ? 0 : core.learner().decided() - 2;
        seen.core = witnessed;
        for (Slot slot : core.acceptor().slots().from(from)) {
            check(slot, core);
        }
    }

    private void see(Configuration configuration) {
        if (!known.add(configuration)) {
            return;
        }
        Configuration same = configurations.putIfAbsent(configuration.version(), configuration);
        Invariant.check(
                same == null || configuration.version() == 0 || same.value().isSameAs(configuration.value()),
                "no members skipped: two sets of members of slot %d",
                configuration.version());
    }

    private Configuration configuration(long era, PaxosCore core) {
        Configuration own = core.configurations().after(era);
        if (own.version() == era) {
            return own;
        }
        Configuration other = configurations.get(era);
        Invariant.check(other != null, "members of slot %d are not in effect", era);
        return other == null ? own : other;
    }

    private SlotHistory history(long slot) {
        return slots.computeIfAbsent(slot, SlotHistory::new);
    }

    private void durable(Item item, NodeId node, PaxosCore core) {
        Configuration governing = configuration(item.era(), core);
        history(item.slot()).durable(item, node, governing);
    }

    private void checkPromises(NodeId node, PaxosCore core, Witness witness, Seen seen) {
        long promised = core.acceptor().promised();
        seen.bound = Math.max(seen.bound, witness.bound());
        Invariant.check(
                promised >= seen.bound || node.equals(mayBeDamaged),
                "durable before sent: others count on ballot %d, promised is %d",
                seen.bound,
                promised);
        if (seen.counted != promised && witness.promised(promised)) {
            seen.counted = promised;
            promises.computeIfAbsent(promised, ballot -> new HashSet<>()).add(node);
        }
        core.leadership().ifPresent(leading -> checkLeader(node, promised, leading, seen));
    }

    private void checkLeader(NodeId node, long promised, Leadership leading, Seen seen) {
        Configuration governing = leading.configuration();
        if (seen.leadership == leading && seen.governing == governing.version()) {
            return;
        }
        seen.leadership = leading;
        seen.governing = governing.version();
        if (leaders.add(new Led(promised, governing.version()))) {
            checkLeader(node, promised, governing);
        }
    }

    private void checkLeader(NodeId node, long ballot, Configuration governing) {
        Set<NodeId> promised = new HashSet<>(promises.getOrDefault(ballot, Set.of()));
        promised.add(node);
        Invariant.check(
                governing.quorums().canPrepare(governing.mask(promised)),
                "prepared before proposing: node %d leads ballot %d under the members of slot %d",
                node.value(),
                ballot,
                governing.version());
    }

    private void check(Slot slot, PaxosCore core) {
        if (slot.chosen) {
            history(slot.number).chosen(slot, era -> configuration(era, core));
        }
    }
}
