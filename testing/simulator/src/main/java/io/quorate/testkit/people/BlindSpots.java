package io.quorate.testkit.people;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.NodeId;
import io.quorate.support.QuorumRule;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * The mistakes that no node can detect. The operator makes them all the same, but is lucky: the one message, or start,
 * that would do the harm does not happen. The section "Mistakes of operators" of the manual's guarantees lists the same
 * cases.
 */
final class BlindSpots {

    private final PeopleWorld world;

    BlindSpots(PeopleWorld world) {
        this.world = world;
    }

    /**
     * Whether a voter that is a quorum by itself has started from an old copy of its folder. It decides without any
     * message, so no peer can stop it in time.
     */
    boolean isAloneAndOutdated(NodeReplica process) {
        ConsensusEngine engine = process.engine();
        List<NodeId> voters = engine.status().membership().voters();
        Set<NodeId> alone = Set.of(process.id());
        QuorumRule rule = QuorumRule.orMajority(engine.quorum(), voters);
        if (process.waitsAlone() || !rule.canElect(alone) || !rule.canDecide(alone)) {
            return false;
        }
        if (process.node().isIntact()) {
            process.admitTo(process.lineage());
        }
        return !process.node().isIntact();
    }

    /**
     * Whether a message must not arrive: its sender is not the node that the receiver's history has under that ID, and
     * nothing on the receiver's disk says so.
     *
     * @param isWithoutHistory whether the message is the hello of a node without a history
     */
    boolean keepsApart(NodeReplica sender, NodeReplica receiver, boolean isWithoutHistory, int generation) {
        if (sender.lineage().isCloneOf(receiver.lineage())) {
            // A replacement stands in for every earlier storage of its node, also a clone's.
            return sender.folder().isReplacement()
                    || !knowsRival(receiver.node().records(), sender);
        }
        boolean isOutdated = !isCurrent(sender, sender.lineage())
                || (!isWithoutHistory && !isCurrent(sender, receiver.lineage()) && shareFounder(sender, receiver));
        return isOutdated
                && !knowsRival(
                        generation == 1
                                ? receiver.node().bootsOfNextGeneration()
                                : receiver.node().records(),
                        sender);
    }

    /** Whether a boot, which may have ended, was or is the rightful one of its node. */
    private static boolean isCurrent(NodeReplica process, Lineage in) {
        return process.folder().isCurrent(process.id(), in)
                || (process.isDead()
                        && in.latestBoots(process.id()).stream().allMatch(latest -> latest.continues(process.boot())));
    }

    /** Whether records have a boot of the sender's ID that the sender's folder never had. */
    private boolean knowsRival(Bytes records, NodeReplica sender) {
        return world.bootsOf(sender.id()).stream()
                .anyMatch(boot -> !sender.folder().remembers(boot) && boot.isNamedIn(records));
    }

    private static boolean shareFounder(NodeReplica one, NodeReplica other) {
        return knowsHistoryOf(one, other) || knowsHistoryOf(other, one);
    }

    private static boolean knowsHistoryOf(NodeReplica witness, NodeReplica other) {
        return other.gate()
                .status()
                .id()
                .filter(id ->
                        Boot.timesNamed(UUID.fromString(id), witness.node().records()) > 0)
                .isPresent();
    }

    // ---- who has taken part ----

    /** Notes the other founders that a process names in its first hello with a history. */
    void onHistory(NodeReplica process, Bytes hello) {
        world.boots().stream()
                .filter(boot -> !boot.node().equals(process.id()) && boot.isNamedIn(hello))
                .forEach(process.lineage()::admit);
    }

    /** Notes a hello with a history, from which the receiver may learn of a founder's storage. */
    void onHello(NodeReplica sender, NodeReplica receiver, Bytes hello) {
        if (receiver.lineage().latestBoots(sender.id()).isEmpty()
                && isFounder(sender, hello)
                && shareFounder(sender, receiver)) {
            onContact(sender, receiver);
        }
    }

    /** A hello names its sender's storage, and once more if that is part of the history. */
    private boolean isFounder(NodeReplica sender, Bytes hello) {
        return world.bootsOf(sender.id()).stream().anyMatch(boot -> Boot.timesNamed(boot.id(), hello) > 1);
    }

    /** Notes that the receiver may store the sender's boot. */
    void onContact(NodeReplica sender, NodeReplica receiver) {
        Lineage lineage = receiver.lineage();
        if (!sender.lineage().isCloneOf(lineage) && sender.folder().isCurrent(sender.id(), lineage)) {
            sender.admitTo(lineage);
        }
    }
}
