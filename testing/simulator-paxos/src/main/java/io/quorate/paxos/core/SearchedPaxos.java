package io.quorate.paxos.core;

import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.Prepare;
import io.quorate.paxos.core.PaxosMessage.Probe;
import io.quorate.paxos.core.PaxosMessage.ProbeReply;
import io.quorate.paxos.core.PaxosMessage.Promise;
import io.quorate.paxos.core.PaxosMessage.Range;
import io.quorate.runtime.CoreFactory;
import io.quorate.runtime.CoreFactory.CoreContext;
import io.quorate.runtime.Input;
import io.quorate.runtime.MessageCodec;
import io.quorate.runtime.ProtocolCore;
import io.quorate.runtime.core.CatchUpLog;
import io.quorate.runtime.core.ElectionBackoff;
import io.quorate.runtime.core.Priority;
import io.quorate.testkit.search.Facts;
import io.quorate.testkit.search.RuleBroken;
import io.quorate.testkit.search.SearchedNode;
import io.quorate.testkit.search.SearchedProtocol;
import java.util.List;

/**
 * Multi-Paxos with majority quorums, for the exhaustive search. Every probe (the pre-vote of this engine) is granted,
 * so nodes may try to lead at any time.
 */
public final class SearchedPaxos implements SearchedProtocol<PaxosMessage, PaxosView> {

    /** The settings that the searched cores must have. */
    public static final PaxosConfig CONFIG = new PaxosConfig(
            1, 30, "majority", 16, 4_000, 400, 1 << 20, 1 << 20, 1_000, 10, CatchUpLog.BYTES_MAX, Priority.MAX, 0);

    /** How many ticks {@link #pulse} lets pass: as many as a node waits before it requests missing slots. */
    private static final int PULSE_TICKS = 3;

    private record ValueOf(long slot, String ballot) {}

    private record ChosenAt(long slot) {}

    private record LeaderOf(String ballot) {}

    private record PromiseOf(String ballot, NodeId node) {}

    /** A value that was accepted in a slot and a ballot. */
    private record Proposal(long slot, long ballot, long digest) {}

    private final CoreFactory<PaxosMessage> cores;
    private final MessageCodec<PaxosMessage> codec;

    public SearchedPaxos(CoreFactory<PaxosMessage> cores, MessageCodec<PaxosMessage> codec) {
        this.cores = cores;
        this.codec = codec;
    }

    @Override
    public ProtocolCore<PaxosMessage> create(CoreContext context) {
        return cores.create(context);
    }

    @Override
    public MessageCodec<PaxosMessage> codec() {
        return codec;
    }

    private static PaxosCore unwrapped(ProtocolCore<PaxosMessage> core) {
        return core instanceof WitnessedCore witnessed ? witnessed.core() : (PaxosCore) core;
    }

    @Override
    public PaxosView view(ProtocolCore<PaxosMessage> core) {
        return PaxosView.of(unwrapped(core));
    }

    @Override
    public Facts check(NodeId node, PaxosView view, Facts facts) {
        Facts now = facts;
        for (PaxosView.Accepted one : view.slots()) {
            ValueOf proposal = new ValueOf(one.slot(), Ballot.text(one.ballot()));
            now = now.with("one value per ballot", proposal, one.digest());
            if (one.chosen()) {
                now = now.with("chosen values stay", new ChosenAt(one.slot()), one.digest());
            }
        }
        if (view.promised() != Ballot.NONE) {
            now = now.withFirst(new PromiseOf(Ballot.text(view.promised()), node), true);
        }
        if (view.led() != Ballot.NONE) {
            now = now.with("a ballot has one leader", new LeaderOf(Ballot.text(view.led())), node);
            checkPromises(node, view, now);
        }
        return now;
    }

    private static void checkPromises(NodeId node, PaxosView view, Facts facts) {
        String led = Ballot.text(view.led());
        int[] promises = new int[1];
        facts.forEach(
                PromiseOf.class,
                Boolean.class,
                (promise, yes) -> promises[0] += promise.ballot().equals(led) ? 1 : 0);
        RuleBroken.unless(
                promises[0] >= 2,
                "prepared before proposing: node %s leads %s with %d promises",
                node,
                led,
                promises[0]);
    }

    @Override
    public void checkSent(NodeId from, NodeId to, PaxosMessage message, PaxosView recovered) {
        if (message instanceof Promise promise) {
            checkPromise(from, promise.ballot(), recovered);
        } else if (message instanceof Prepare prepare) {
            checkPromise(from, prepare.ballot(), recovered);
        } else if (message instanceof Accepted accepted && !accepted.ranges().isEmpty()) {
            checkPromise(from, accepted.ballot(), recovered);
            for (Range range : accepted.ranges()) {
                for (long slot = range.first(); slot <= range.last(); slot++) {
                    RuleBroken.unless(
                            recovered.accepted(slot, accepted.ballot()),
                            "only accepted slots are confirmed: node %s reports it accepted slot %d in"
                                    + " %s, and its disk has %s",
                            from,
                            slot,
                            Ballot.text(accepted.ballot()),
                            recovered.slots());
                }
            }
        }
    }

    private static void checkPromise(NodeId node, long ballot, PaxosView recovered) {
        RuleBroken.unless(
                recovered.promised() >= ballot,
                "durable before sent: others count on node %s for %s, and its disk promises %s",
                node,
                Ballot.text(ballot),
                Ballot.text(recovered.promised()));
    }

    @Override
    public void checkDurable(List<PaxosView> recovered, Facts facts) {
        int quorum = recovered.size() / 2 + 1;
        facts.forEach(ChosenAt.class, Long.class, (at, digest) -> {
            long having = recovered.stream()
                    .filter(one -> one.holds(at.slot(), digest))
                    .count();
            RuleBroken.unless(having >= quorum, "slot %d is taken for chosen, and %d disks have it", at.slot(), having);
        });
        for (PaxosView view : recovered) {
            view.slots().stream()
                    .map(one -> new Proposal(one.slot(), one.ballot(), one.digest()))
                    .filter(one -> disks(recovered, one) >= quorum)
                    .forEach(settled -> checkLater(settled, recovered));
        }
    }

    private static long disks(List<PaxosView> recovered, Proposal proposal) {
        return recovered.stream()
                .flatMap(view -> view.slots().stream())
                .filter(one -> one.slot() == proposal.slot() && one.ballot() == proposal.ballot())
                .count();
    }

    /**
     * Checks that once a quorum has accepted a value in one ballot, no higher ballot has another value in that slot.
     */
    private static void checkLater(Proposal settled, List<PaxosView> recovered) {
        for (PaxosView view : recovered) {
            for (PaxosView.Accepted one : view.slots()) {
                RuleBroken.unless(
                        one.slot() != settled.slot()
                                || one.ballot() <= settled.ballot()
                                || one.digest() == settled.digest(),
                        "slot %d is chosen in ballot %s, and has another value in ballot %s",
                        one.slot(),
                        Ballot.text(settled.ballot()),
                        Ballot.text(one.ballot()));
            }
        }
    }

    @Override
    public void timeOut(SearchedNode<PaxosMessage> node) {
        int ticksMax = 4 * ElectionBackoff.FACTOR_MAX * CONFIG.electionTicks();
        boolean hasProbed = false;
        for (int i = 0; i < ticksMax && !hasProbed; i++) {
            for (SearchedNode.Sent<PaxosMessage> sent : node.take(new Input.Tick<>())) {
                if (sent.message() instanceof Probe probe) {
                    ProbeReply granted = new ProbeReply(probe.ballot(), true, Ballot.NONE, 0);
                    hasProbed = true;
                    if (!node.take(new Input.Received<>(sent.to(), granted)).isEmpty()) {
                        return;
                    }
                }
            }
        }
    }

    @Override
    public void pulse(SearchedNode<PaxosMessage> node) {
        for (int i = 0; i < PULSE_TICKS; i++) {
            if (!node.take(new Input.Tick<>()).isEmpty()) {
                return;
            }
        }
    }

    @Override
    public boolean isBrought(PaxosMessage message) {
        return !(message instanceof Probe) && !(message instanceof ProbeReply);
    }

    /**
     * Ignores the field {@code witness}, which only serves checks, and the fields that hold times, which are recognized
     * by their names.
     */
    @Override
    public boolean isIgnored(String fieldName) {
        return fieldName.equals("now")
                || fieldName.equals("ticks")
                || fieldName.endsWith("At")
                || fieldName.endsWith("Tick")
                || fieldName.endsWith("Ticks")
                || fieldName.equals("backoff")
                || fieldName.equals("catchUpWatch")
                || fieldName.equals("linkQueue")
                || fieldName.equals("linkWindow")
                || fieldName.equals("watchedBallot")
                || fieldName.equals("successorGoal")
                || fieldName.equals("witness");
    }

    /** Nodes are not interchangeable, since a ballot contains the id of its node. */
    @Override
    public boolean isSymmetric() {
        return false;
    }
}
