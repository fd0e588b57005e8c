package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.Accept;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.Fetch;
import io.quorate.paxos.core.PaxosMessage.Nack;
import io.quorate.paxos.core.PaxosMessage.Prepare;
import io.quorate.paxos.core.PaxosMessage.Range;
import io.quorate.paxos.core.PaxosMessage.Values;
import io.quorate.paxos.core.PaxosMessage.Wanted;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.LeasePromise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Handles the requests of candidates and leaders to this node's acceptor, and sends the replies. */
final class Voting {

    private final NodeState node;
    private final Acceptor acceptor;
    private final Learner learner;
    private final Support support;
    private final LeasePromise leasePromise;
    private final ElectionTimer timer;
    private final Roles roles;
    private final long bootId;
    private long lastBallot;
    private long lastSeq;

    /** @param bootId a random number that distinguishes this boot of the node from others */
    Voting(NodeState node, Support support, LeasePromise leasePromise, ElectionTimer timer, Roles roles, long bootId) {
        this.bootId = bootId;
        this.node = node;
        this.acceptor = node.acceptor();
        this.learner = node.learner();
        this.support = support;
        this.leasePromise = leasePromise;
        this.timer = timer;
        this.roles = roles;
    }

    void onPrepare(NodeId from, Prepare prepare, Effects<PaxosMessage> effects) {
        long ballot = prepare.ballot();
        timer.observeBallot(ballot);
        if (ballot < acceptor.promised()) {
            effects.send(from, new Nack(ballot, acceptor.promised()));
            return;
        }
        if (ballot > acceptor.promised()) {
            if (!support.isAllowed(from, prepare.released())) {
                // This node has promised the current leader to support no other candidate during
                // that leader's lease. The candidate will resend its Prepare.
                return;
            }
            roles.follow(Optional.empty(), "promised ballot " + Ballot.text(ballot), effects);
            acceptor.promise(ballot, effects);
            timer.onElection();
        }
        timer.onPrepare();
        effects.sendWhenDurable(
                from,
                acceptor.report(
                        ballot,
                        prepare.from(),
                        learner.settled(),
                        node.configurations().current()));
    }

    /** Sends a candidate the values that it requests. This node's promise listed them without their payloads. */
    void onFetch(NodeId from, Fetch fetch, Effects<PaxosMessage> effects) {
        List<Item> items = new ArrayList<>();
        long bytes = 0;
        for (Wanted wanted : fetch.wanted()) {
            Slot slot = acceptor.slots().get(wanted.slot());
            if (slot == null || slot.value == null || slot.ballot != wanted.ballot()) {
                continue;
            }
            if (!items.isEmpty() && bytes + slot.size > node.config().batchBytes()) {
                break;
            }
            items.add(new Item(slot.number, slot.ballot, slot.era, slot.value));
            bytes += slot.size;
        }
        effects.send(from, new Values(fetch.ballot(), items));
    }

    void onAccept(NodeId from, Accept accept, Effects<PaxosMessage> effects) {
        long ballot = accept.ballot();
        timer.observeBallot(ballot);
        learner.committed(ballot, accept.base(), accept.committed());
        if (ballot < acceptor.promised()) {
            learner.advance(effects);
            effects.send(from, new Nack(ballot, acceptor.promised()));
            return;
        }
        boolean newPromise = ballot > acceptor.promised();
        if (accept.committed() > accept.base()) {
            timer.onLeaderWorks();
        }
        if (ballot != lastBallot || accept.seq() > lastSeq) {
            lastBallot = ballot;
            lastSeq = accept.seq();
            leasePromise.make(node.clock().now());
            roles.follow(Optional.of(from), "follows ballot " + Ballot.text(ballot), effects);
        }
        List<Long> accepted = acceptor.accept(ballot, wanted(accept.items()), effects);
        node.configurations().registerMembers(accept.items(), effects);
        for (long slot : accepted) {
            learner.accepted(slot, ballot);
        }
        learner.committedEarly(ballot, accept.early().positionFor(bootId));
        learner.advance(effects);
        if (newPromise || !accepted.isEmpty()) {
            effects.sendWhenDurable(from, reply(accept, accepted, leasePromise.millis()));
        } else {
            // This reply does not wait for the disk. So it promises the leader a lease only if this
            // voter's promise of the leader's ballot is already durable: after a restart, this
            // voter must still be bound to the same leader.
            long millis = acceptor.isPromiseDurable() ? leasePromise.millis() : 0;
            effects.send(from, reply(accept, accepted, millis));
        }
    }

    /** A node that leaves out slot 1 asks for it later, and is then offered a snapshot. */
    private List<Item> wanted(List<Item> items) {
        return node.configurations().lacksInitialData(node.self()) && learner.decided() == 0
                ? items.stream().filter(item -> item.slot() > 1).toList()
                : items;
    }

    private Accepted reply(Accept accept, List<Long> accepted, long promiseMillis) {
        check(
                accept.ballot() == acceptor.promised(),
                "only accepted slots are confirmed: replies to %d, promised %d",
                accept.ballot(),
                acceptor.promised());
        return new Accepted(
                accept.ballot(),
                accept.seq(),
                ranges(accepted),
                learner.decided(),
                promiseMillis,
                node.mayLead(),
                node.clock().isFarFromVoters() ? bootId : 0);
    }

    private static List<Range> ranges(List<Long> slots) {
        List<Range> ranges = new ArrayList<>();
        int next = 0;
        while (next < slots.size()) {
            long first = slots.get(next);
            long last = first;
            next++;
            while (next < slots.size() && slots.get(next) == last + 1) {
                last++;
                next++;
            }
            ranges.add(new Range(first, last));
        }
        return ranges;
    }
}
