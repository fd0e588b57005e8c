package io.quorate.server.placement.moves;

import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.runtime.node.NestedNode;
import io.quorate.runtime.node.NestedNode.Confirmed;
import io.quorate.server.placement.moves.Assignment.Phase;
import io.quorate.server.placement.moves.LocalReplicas.Holding;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongUnaryOperator;

/**
 * One step of a node towards the plan of one group. It reads the plan, asks the group for its members, and makes at
 * most one change. A step keeps nothing, so a crash at any point only costs its repetition.
 *
 * <p>Invariant: a node deletes a replica only if the group has confirmed that the node is no member, no other node has
 * ever joined, or an operator has deleted the group. That stays true, since only the node itself asks to become a
 * voter, and each change names the version of the members that it replaces.
 *
 * <p>A group ends by making its leader its only member, which then stops for good. So no quorum is left when the plan
 * says that it is deleted, whichever replicas were out of reach.
 */
final class MoveStep {

    /** What a step has done. */
    record Result(boolean hasChanged, boolean hasOpened) {}

    private static final Result UNCHANGED = new Result(false, false);
    private static final Result CHANGED = new Result(true, false);
    private static final Result OPENED = new Result(true, true);

    private final NestedNode node;
    private final NodeId self;
    private final Plan plan;
    private final LocalReplicas replicas;
    private final int group;
    private final LongUnaryOperator goals;

    /**
     * @param goals takes note of a decided position, and returns the one that a replica must have to count as caught up
     */
    MoveStep(NestedNode node, Plan plan, LocalReplicas replicas, int group, LongUnaryOperator goals) {
        this.node = node;
        this.self = node.self();
        this.plan = plan;
        this.replicas = replicas;
        this.group = group;
        this.goals = goals;
    }

    /** Opening needs no quorum of the plan, so a group serves without one. */
    CompletionStage<Result> run(Assignment known) {
        if (known.phase() == Phase.DELETED) {
            return changed(replicas.delete(group));
        }
        if (replicas.holding(group) != Holding.CLOSED) {
            return withCurrentPlan();
        }
        CompletionStage<Result> opened = replicas.open(group).thenApply(done -> OPENED);
        return known.involves(self) ? opened : opened.exceptionallyCompose(failure -> withCurrentPlan());
    }

    private CompletionStage<Result> withCurrentPlan() {
        Holding before = replicas.holding(group);
        return plan.read(group)
                .thenCompose(
                        current -> current.map(wanted -> follow(wanted, before)).orElseGet(MoveStep::unchanged));
    }

    private CompletionStage<Result> follow(Assignment wanted, Holding before) {
        return switch (wanted.phase()) {
            case DELETED -> changed(replicas.delete(group));
            case ENDING -> end(wanted);
            case FOUNDING -> wanted.founder().equals(Optional.of(self)) ? found(wanted, before) : unchanged();
            case MOVING, SETTLED ->
                node.confirmMembers(group, plan.nodes()).thenCompose(confirmed -> next(wanted, confirmed));
        };
    }

    /**
     * Others join only after the phase has advanced, so a founder that loses its replica may begin again.
     *
     * @param before what the node had before it read the phase; a replica that has stopped since may have been joined
     */
    private CompletionStage<Result> found(Assignment wanted, Holding before) {
        return switch (before) {
            case NOTHING -> changed(replicas.found(group));
            case REMAINS -> replicas.delete(group).thenCompose(deleted -> changed(replicas.found(group)));
            case CLOSED, ENDED -> unchanged();
            case OPEN -> changed(plan.advance(wanted, Phase.MOVING));
        };
    }

    private CompletionStage<Result> end(Assignment wanted) {
        if (replicas.holding(group) == Holding.ENDED) {
            return changed(plan.advance(wanted, Phase.DELETED));
        }
        if (replicas.holding(group) != Holding.OPEN) {
            throw new IllegalStateException("it has no replica that could confirm the deletion");
        }
        if (replicas.status(group).filter(EngineStatus::leading).isEmpty()) {
            return unchanged();
        }
        return node.confirmMembers(group, List.of(self)).thenCompose(confirmed -> changed(shrinkOrStop(confirmed)));
    }

    private CompletionStage<?> shrinkOrStop(Confirmed confirmed) {
        List<Member> alone = List.of(NestedNode.voter(self));
        return confirmed.members().members().equals(alone) ? replicas.end(group) : node.changeMembers(confirmed, alone);
    }

    private CompletionStage<Result> next(Assignment wanted, Confirmed confirmed) {
        Holding holding = replicas.holding(group);
        long goal = goals.applyAsLong(confirmed.position());
        Optional<Member> own = confirmed.members().member(self);
        if (own.isEmpty()) {
            if (holding != Holding.NOTHING) {
                return changed(replicas.delete(group));
            }
            return wanted.nodes().contains(self) ? join(confirmed) : unchanged();
        }
        if (holding == Holding.NOTHING || holding == Holding.REMAINS) {
            return leave(confirmed);
        }
        Optional<EngineStatus> status = replicas.status(group);
        if (!own.get().isVoter()
                && wanted.nodes().contains(self)
                && status.filter(replica -> replica.applied() >= goal).isPresent()) {
            return node.hasJoined(group).thenCompose(hasJoined -> hasJoined ? promote(wanted, confirmed) : unchanged());
        }
        return status.filter(EngineStatus::leading).isPresent() ? tidy(wanted, confirmed) : unchanged();
    }

    private CompletionStage<Result> join(Confirmed confirmed) {
        return changed(replicas.reserve(group).thenCompose(reserved -> node.join(confirmed)));
    }

    /** A member that has lost its log must not count in a quorum until it has joined again. */
    private CompletionStage<Result> leave(Confirmed confirmed) {
        List<Member> others = confirmed.members().members().stream()
                .filter(member -> !member.id().equals(self))
                .toList();
        return changed(node.changeMembers(confirmed, others));
    }

    /** Takes the place of a voter that the plan does not want, unless the group is to grow. */
    private CompletionStage<Result> promote(Assignment wanted, Confirmed confirmed) {
        List<NodeId> voters = confirmed.members().voters();
        Optional<NodeId> leaving = voters.stream()
                .filter(voter -> voters.size() >= wanted.nodes().size()
                        && !wanted.nodes().contains(voter))
                .min(Comparator.comparing(node::isUp));
        List<Member> after = confirmed.members().members().stream()
                .filter(member -> !leaving.equals(Optional.of(member.id())))
                .map(member -> member.id().equals(self) ? NestedNode.voter(self) : member)
                .toList();
        return changed(node.changeMembers(confirmed, after));
    }

    /** The leader removes the members that no planned node replaces, and records the outcome. */
    private CompletionStage<Result> tidy(Assignment wanted, Confirmed confirmed) {
        Membership members = confirmed.members();
        boolean isComplete = members.voters().containsAll(wanted.nodes());
        List<Member> kept = members.members().stream()
                .filter(member -> wanted.nodes().contains(member.id()) || (member.isVoter() && !isComplete))
                .toList();
        if (!kept.equals(members.members())) {
            return changed(node.changeMembers(confirmed, kept));
        }
        Phase phase = wanted.isMetBy(members) ? Phase.SETTLED : Phase.MOVING;
        return phase == wanted.phase() ? unchanged() : changed(plan.advance(wanted, phase));
    }

    private static CompletionStage<Result> changed(CompletionStage<?> change) {
        return change.thenApply(done -> CHANGED);
    }

    private static CompletionStage<Result> unchanged() {
        return CompletableFuture.completedFuture(UNCHANGED);
    }
}
