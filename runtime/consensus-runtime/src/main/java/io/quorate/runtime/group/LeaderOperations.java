package io.quorate.runtime.group;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.generation.Generations;
import io.quorate.runtime.poll.Polls;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link Operations} of this replica. They fail with {@link ConsensusError.NotLeader} unless it leads. */
public final class LeaderOperations implements Operations {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderOperations.class);

    /** How long a leader searches for a successor. This is shorter than its callers' timeouts. */
    private static final Duration SUCCESSOR_TIMEOUT = Duration.ofSeconds(5);

    private final ConsensusEngine engine;
    private final Generations generations;
    private final Polls polls;
    private final Function<String, Optional<String>> addressProblem;
    private final List<Function<Member, CompletionStage<?>>> newcomerChecks = new CopyOnWriteArrayList<>();

    private final List<BiFunction<NodeId, MembershipChange, CompletionStage<?>>> leaverChecks =
            new CopyOnWriteArrayList<>();

    LeaderOperations(
            ConsensusEngine engine,
            Generations generations,
            Polls polls,
            Function<String, Optional<String>> addressProblem) {
        this.engine = engine;
        this.generations = generations;
        this.polls = polls;
        this.addressProblem = addressProblem;
    }

    /** Adds a check of each node that a change adds. If its stage fails, the change is refused. */
    public void checkNewcomers(Function<Member, CompletionStage<?>> check) {
        newcomerChecks.add(check);
    }

    /** As {@link #checkNewcomers}, for each node that a change removes. */
    public void checkLeavers(BiFunction<NodeId, MembershipChange, CompletionStage<?>> check) {
        leaverChecks.add(check);
    }

    private <T> CompletionStage<T> whileLeading(Supplier<CompletionStage<T>> operation) {
        EngineStatus status = engine.status();
        return status.leading()
                ? operation.get()
                : CompletableFuture.failedStage(
                        new ConsensusError.NotLeader(status.leader().flatMap(status.membership()::member))
                                .asException());
    }

    @Override
    public CompletionStage<GroupView> view() {
        return whileLeading(() -> CompletableFuture.completedStage(GroupView.of(engine, generations)));
    }

    @Override
    public CompletionStage<Membership> changeMembers(MembershipChange change) {
        for (Member member : change.members()) {
            // An invalid address would be committed to the membership of all nodes.
            Optional<String> problem = addressProblem.apply(member.address());
            if (problem.isPresent()) {
                return CompletableFuture.failedStage(
                        invalid("the address of node " + member.id() + ": " + problem.get()));
            }
        }
        LOG.info(
                "node {} is asked to change the members from version {} to {}",
                engine.status().node(),
                change.expectedVersion(),
                change.members());
        return runNewcomerChecks(change)
                .thenCompose(checked -> runLeaverChecks(change))
                .thenCompose(checked -> engine.changeMembership(change));
    }

    /** They run at any replica, since it may have become the leader when the change is made. */
    private CompletionStage<Void> runLeaverChecks(MembershipChange change) {
        Membership present = engine.status().membership();
        Set<NodeId> staying = change.members().stream().map(Member::id).collect(Collectors.toSet());
        boolean isChecked = change.expectedVersion() == present.version();
        return CompletableFuture.allOf(present.members().stream()
                .map(Member::id)
                .filter(node -> isChecked && !staying.contains(node))
                .flatMap(node -> leaverChecks.stream()
                        .map(check -> check.apply(node, change).toCompletableFuture()))
                .toArray(CompletableFuture<?>[]::new));
    }

    private CompletionStage<Void> runNewcomerChecks(MembershipChange change) {
        Membership present = engine.status().membership();
        return CompletableFuture.allOf(change.members().stream()
                .filter(member -> !present.contains(member.id()))
                .flatMap(member ->
                        newcomerChecks.stream().map(check -> check.apply(member).toCompletableFuture()))
                .toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public CompletionStage<Optional<NodeId>> transferLeadership(Optional<NodeId> target) {
        return whileLeading(
                () -> transfer(target).thenApply(done -> engine.status().leader()));
    }

    private CompletionStage<?> transfer(Optional<NodeId> target) {
        LOG.info(
                "node {} is asked to hand leadership over{}",
                engine.status().node(),
                target.map(node -> " to node " + node).orElse(""));
        // A new leader has no responses from its followers yet, and so knows no successor.
        return target.isPresent()
                ? engine.transferLeadership(target.get())
                : polls.until(
                        SUCCESSOR_TIMEOUT,
                        () -> engine.handOver().thenApply(this::afterHandOver),
                        LeaderOperations::noSuccessor);
    }

    private Optional<Boolean> afterHandOver(boolean isDone) {
        EngineStatus status = engine.status();
        if (isDone
                || status.leader()
                        .filter(leader -> !leader.equals(status.node()))
                        .isPresent()) {
            return Optional.of(true);
        }
        if (status.membership().voters().size() <= 1) {
            throw noSuccessor();
        }
        return Optional.empty();
    }

    private static ConsensusException noSuccessor() {
        return invalid("leadership was not handed over: no other voter is reachable and up to date");
    }

    @Override
    public CompletionStage<Generation> changeEngine(EngineChange change) {
        return whileLeading(() -> {
            LOG.info(
                    "node {} is asked to change the engine to {}",
                    engine.status().node(),
                    change.engine());
            return generations.changeEngine(change);
        });
    }

    private static ConsensusException invalid(String problem) {
        return new ConsensusError.Invalid(problem).asException();
    }
}
