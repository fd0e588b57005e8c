package io.quorate.testkit.sim;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.internal.FutureFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A simulated operator: changes the members and transfers leadership, mostly through the leader and sometimes through
 * any node. After the faults stop, it makes all nodes that still have a disk voters again.
 */
final class Operator {

    private static final long MEAN_INTERVAL_NANOS = 250_000_000;
    private static final long CLOSING_NANOS = 100_000_000;

    private final World world;
    private final SimCluster cluster;
    private final SimRandom random;
    private final boolean isActive;
    private boolean closing;
    private boolean allAreVoters;
    private int rounds;

    /** @param isActive whether the operator does anything */
    Operator(World world, SimCluster cluster, boolean isActive) {
        this.world = world;
        this.cluster = cluster;
        this.random = world.random.split("operator");
        this.isActive = isActive && random.chance(0.7);
    }

    void start() {
        if (isActive) {
            scheduleNext();
        }
    }

    /** Stops the random changes. From then on, the operator's only goal is to make every node a voter. */
    void close() {
        closing = true;
        allAreVoters = false;
        rounds++;
    }

    /** Whether the group has confirmed, since {@link #close}, that all nodes are voters. */
    boolean isDone() {
        return !isActive || allAreVoters;
    }

    private void scheduleNext() {
        long pause = closing ? CLOSING_NANOS : random.exponential(MEAN_INTERVAL_NANOS);
        world.timeline.after(pause, () -> {
            act();
            scheduleNext();
        });
    }

    private void act() {
        boolean asksAnybody = random.chance(0.15);
        int anybody = random.below(cluster.size());
        SimProcess at = asksAnybody ? cluster.node(anybody).process() : leader();
        if (at == null || at.engineInUse() == null || at.isPaused()) {
            return;
        }
        if (closing) {
            if (!allAreVoters) {
                change(at, intactNodes());
            }
        } else if (random.chance(0.4)) {
            transfer(at, NodeId.of(1 + random.below(cluster.size())));
        } else {
            change(at, drawMembers());
        }
    }

    private @Nullable SimProcess leader() {
        SimProcess leader = null;
        long epoch = -1;
        for (SimNode node : cluster.nodes()) {
            ConsensusEngine engine = node.engine();
            if (engine != null && engine.status().leading() && engine.status().epoch() > epoch) {
                epoch = engine.status().epoch();
                leader = node.process();
            }
        }
        return leader;
    }

    private List<Member> intactNodes() {
        List<Member> intact = new ArrayList<>();
        for (Member member : cluster.members().members()) {
            if (!cluster.node(member.id().value() - 1).isLost()) {
                intact.add(member);
            }
        }
        return intact;
    }

    /** Draws random members, with at least three voters if one node may lose its disk for good. */
    private List<Member> drawMembers() {
        boolean mayLoseDisk = world.swarm.has(Fault.BIT_ROT) || world.swarm.has(Fault.AMNESIA);
        int fewest = mayLoseDisk ? Math.min(3, cluster.size()) : 1;
        int voters = (int) random.between(fewest, cluster.size());
        List<Member> left = new ArrayList<>(cluster.members().members());
        List<Member> drawn = new ArrayList<>();
        while (!left.isEmpty()) {
            Member member = left.remove(random.below(left.size()));
            boolean learns = random.chance(0.5);
            if (drawn.size() < voters) {
                drawn.add(member);
            } else if (learns) {
                drawn.add(new Member(member.id(), member.address(), member.clientAddress(), Member.Role.LEARNER));
            }
        }
        return drawn;
    }

    private void change(SimProcess at, List<Member> members) {
        ConsensusEngine engine = at.engineInUse();
        if (engine == null) {
            return;
        }
        EngineStatus status = engine.status();
        boolean forced = !closing && random.chance(0.5);
        MembershipChange change = new MembershipChange(status.membership().version(), members, forced);
        at.log("is asked for new members, from version ", change.expectedVersion());
        int round = rounds;
        Consumer<Membership> onConfirmed = cluster.engines().onMembershipRequested(at.group());
        at.run(() -> engine.changeMembership(change).whenComplete((result, failure) -> {
            ended(Metric.MEMBERSHIP_CHANGES, at, failure);
            if (result != null) {
                onConfirmed.accept(result);
            }
            allAreVoters |= failure == null && closing && round == rounds;
        }));
    }

    private void transfer(SimProcess at, NodeId target) {
        ConsensusEngine engine = at.engineInUse();
        if (engine == null) {
            return;
        }
        at.log("is asked to hand leadership to n", target.value());
        at.run(() -> engine.transferLeadership(target)
                .whenComplete((result, failure) -> ended(Metric.TRANSFERS, at, failure)));
    }

    private void ended(Metric done, SimProcess at, @Nullable Throwable failure) {
        Throwable cause = failure == null ? null : FutureFailure.of(failure);
        if (cause == null) {
            world.stats.count(done);
        } else if (!(cause instanceof ConsensusException)) {
            world.fail("node " + at.id() + " failed a request with an unexpected exception", cause);
        }
    }
}
