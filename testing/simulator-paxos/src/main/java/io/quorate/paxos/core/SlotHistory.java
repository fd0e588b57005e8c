package io.quorate.paxos.core;

import io.quorate.api.NodeId;
import io.quorate.runtime.Invariant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The history of one slot across all nodes and ballots. Checks that at most one value is chosen. */
final class SlotHistory {

    /** A value that was proposed in a ballot, and the nodes that have it. */
    private record Proposal(long ballot, long digest, long era, Set<NodeId> writers, Set<NodeId> synced) {}

    private final long slot;
    private final List<Proposal> proposals = new ArrayList<>(1);

    /** The proposal of the lowest ballot that an accept quorum has on disk. */
    private @Nullable Proposal settled;

    private @Nullable Long chosen;

    SlotHistory(long slot) {
        this.slot = slot;
    }

    /** Records that {@code node} has written {@code item} to its log. */
    void written(Item item, NodeId node) {
        Proposal proposal = proposal(item);
        long digest = item.value().digest();
        Invariant.check(
                proposal.digest() == digest, "one value per ballot: two in slot %d in ballot %d", slot, item.ballot());
        Invariant.check(
                settled == null
                        || settled.ballot() > item.ballot()
                        || settled.era() > item.era()
                        || settled.digest() == digest,
                "slot %d gets another value in ballot %d than is chosen",
                slot,
                item.ballot());
        proposal.writers().add(node);
    }

    /**
     * Records that {@code item} has become durable on {@code node}, and checks that the slot is not chosen with two
     * values.
     */
    void durable(Item item, NodeId node, Configuration governing) {
        Proposal proposal = proposal(item);
        proposal.synced().add(node);
        if (!governing.quorums().canAccept(governing.mask(proposal.synced()))) {
            return;
        }
        if (settled == null || settled.ballot() > item.ballot()) {
            settled = proposal;
        }
        Invariant.check(
                settled.digest() == item.value().digest(),
                "slot %d is chosen twice, the second time in ballot %d",
                slot,
                item.ballot());
    }

    /** Records that a node counts a value as chosen. */
    void chosen(Slot at, LongFunction<Configuration> configurations) {
        if (chosen == null) {
            chosen = at.digest;
            Invariant.check(
                    isWritten(at.digest, configurations),
                    "slot %d is taken for chosen in ballot %d, and no quorum has it",
                    slot,
                    at.ballot);
        }
        Invariant.check(
                chosen == at.digest, "chosen values stay: two in slot %d, the second of ballot %d", slot, at.ballot);
    }

    private boolean isWritten(long digest, LongFunction<Configuration> configurations) {
        for (Proposal proposal : proposals) {
            if (proposal.digest() == digest) {
                Configuration governing = configurations.apply(proposal.era());
                if (governing.quorums().canAccept(governing.mask(proposal.writers()))) {
                    return true;
                }
            }
        }
        return false;
    }

    private Proposal proposal(Item item) {
        for (Proposal proposal : proposals) {
            if (proposal.ballot() == item.ballot()) {
                return proposal;
            }
        }
        Proposal first =
                new Proposal(item.ballot(), item.value().digest(), item.era(), new HashSet<>(), new HashSet<>());
        proposals.add(first);
        return first;
    }
}
