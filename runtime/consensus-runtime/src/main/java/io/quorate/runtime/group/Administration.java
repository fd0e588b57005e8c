package io.quorate.runtime.group;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.GroupAdmin;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.OperationProgress;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.generation.ServingLane;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.poll.Polls;
import io.quorate.runtime.poll.Standstill;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The operations that every group has, each as a sequence of {@link Operations}. {@link GroupAdmin} describes them
 * under the same names.
 */
public final class Administration {

    /** How long a change of the members is repeated while other changes get in its way. */
    static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(30);

    private final Group group;
    private final Operations operations;
    private final Polls polls;
    private final Standstill standstill;

    Administration(Group group) {
        this.group = group;
        this.operations = group.operations();
        this.polls = group.polls();
        this.standstill = new Standstill(group.context().self(), group.lanes());
    }

    public CompletionStage<Membership> add(Member member) {
        CompletionStage<Membership> added = edit(present -> withNew(present, member));
        return member.isVoter() ? promoteAfter(added, member.id()) : added;
    }

    private static List<Member> withNew(Membership present, Member member) {
        Optional<Member> known = present.member(member.id());
        if (known.isEmpty()) {
            return with(present, as(member, Member.Role.LEARNER));
        }
        if (!known.get().address().equals(member.address())) {
            throw invalid("node " + member.id() + " is a member already, at "
                    + known.get().address());
        }
        return present.members();
    }

    public CompletionStage<Membership> promote(NodeId node) {
        return promoteAfter(operations.view(), node);
    }

    public CompletionStage<Membership> demote(NodeId node) {
        return setRole(node, Member.Role.LEARNER);
    }

    public CompletionStage<Membership> remove(NodeId node) {
        return edit(present -> without(present, node));
    }

    public CompletionStage<Membership> replace(NodeId node) {
        return promoteAfter(requireStopped(node).thenCompose(stopped -> setRole(node, Member.Role.LEARNER)), node);
    }

    /** Fails for a voter that answers its leader. A learner may be left from an earlier call. */
    private CompletionStage<GroupView> requireStopped(NodeId node) {
        ContactWatch contact = newWatch();
        return polls.until(
                CHANGE_TIMEOUT,
                () -> operations.view().thenApply(view -> {
                    if (!member(view.membership(), node).isVoter()) {
                        return Optional.of(view);
                    }
                    if (hasAnswered(contact, view, node)) {
                        throw invalid("node " + node + " runs and has its data; to replace it, stop it first");
                    }
                    return Optional.of(view).filter(any -> contact.isOverdue());
                }),
                () -> timeout(CHANGE_TIMEOUT, "the leader does not answer"));
    }

    /** Promotes a node after {@code before}. Cancelling the result ends the wait for the node. */
    private CompletionStage<Membership> promoteAfter(CompletionStage<?> before, NodeId node) {
        CompletableFuture<ContactWatch> contact =
                before.thenApply(done -> newWatch()).toCompletableFuture();
        AtomicLong progressNanos = new AtomicLong(polls.nanoTime());
        Supplier<CompletionStage<Boolean>> isReady =
                group.layer().readinessOf(node, () -> progressNanos.set(polls.nanoTime()));
        return polls.until(
                GroupAdmin.CATCH_UP_TIMEOUT,
                progressNanos::get,
                () -> contact.thenCompose(watch -> promoteIfCaughtUp(node, watch, isReady)),
                () -> timeout(
                        GroupAdmin.CATCH_UP_TIMEOUT,
                        "node " + node + " has not caught up, and stays a learner: is it running?"));
    }

    private CompletionStage<Optional<Membership>> promoteIfCaughtUp(
            NodeId node, ContactWatch contact, Supplier<CompletionStage<Boolean>> isReady) {
        return operations
                .view()
                .thenCompose(view -> {
                    boolean isVoter = member(view.membership(), node).isVoter();
                    return !isVoter && hasCaughtUp(view, node, contact)
                            ? isReady.get()
                            : CompletableFuture.completedStage(isVoter);
                })
                .thenCompose(mayVote -> mayVote
                        ? setRole(node, Member.Role.VOTER).thenApply(Optional::of)
                        : CompletableFuture.completedStage(Optional.empty()));
    }

    /** Earlier answers do not count: they may be those of a process that has lost its data since. */
    private static boolean hasCaughtUp(GroupView view, NodeId node, ContactWatch contact) {
        boolean isClose = view.peer(node)
                .filter(peer -> contact.hasCaughtUp(peer.sinceContactMillis(), peer.matched(), view.decided()))
                .isPresent();
        return hasAnswered(contact, view, node) && isClose;
    }

    private ContactWatch newWatch() {
        return new ContactWatch(polls::nanoTime, polls.pause());
    }

    private static boolean hasAnswered(ContactWatch contact, GroupView view, NodeId node) {
        return node.equals(view.node())
                || contact.isNew(view.peer(node)
                        .map(EngineStatus.Peer::sinceContactMillis)
                        .orElse(-1L));
    }

    private CompletionStage<Membership> setRole(NodeId node, Member.Role role) {
        return edit(present -> with(present, as(member(present, node), role)));
    }

    /**
     * Edits the members with compare-and-set. So it never undoes another operator's change, and is safe to repeat after
     * an unknown outcome.
     */
    private CompletionStage<Membership> edit(Function<Membership, List<Member>> edit) {
        return polls.until(
                CHANGE_TIMEOUT,
                () -> operations.view().thenCompose(view -> attempt(view, edit)),
                () -> timeout(CHANGE_TIMEOUT, "the change of the members is not decided yet"));
    }

    private CompletionStage<Optional<Membership>> attempt(GroupView view, Function<Membership, List<Member>> edit) {
        if (!view.isMembershipDecided()) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        Membership present = view.membership();
        MembershipChange change = new MembershipChange(present.version(), edit.apply(present));
        if (change.members().equals(present.members())) {
            return CompletableFuture.completedStage(Optional.of(present));
        }
        return operations.changeMembers(change).thenApply(Optional::of).exceptionally(Administration::retryIfUndecided);
    }

    private static <T> Optional<T> retryIfUndecided(Throwable failure) {
        ConsensusError error = PeerCalls.errorOf(failure);
        if (error instanceof ConsensusError.StaleMembership
                || error instanceof ConsensusError.LeadershipLost
                || error instanceof ConsensusError.Timeout) {
            return Optional.empty();
        }
        throw error.asException();
    }

    public CompletionStage<Void> transferLeadership() {
        return operations.transferLeadership(Optional.empty()).thenAccept(leader -> {});
    }

    public CompletionStage<Void> transferLeadership(NodeId target) {
        return operations.transferLeadership(Optional.of(target)).thenAccept(leader -> {});
    }

    public CompletionStage<Long> snapshot() {
        return snapshot(() -> ServingLane.snapshotOf(group.engine()));
    }

    /** Takes a snapshot, and fails if {@code progress} stands still. */
    CompletionStage<Long> snapshot(Supplier<Optional<OperationProgress>> progress) {
        CompletableFuture<Long> taken = group.snapshot().toCompletableFuture();
        standstill.watch(taken, progress);
        return taken;
    }

    Standstill standstill() {
        return standstill;
    }

    public CompletionStage<Void> changeEngine(String engine, Map<String, String> settings) {
        EngineChange change = EngineChange.to(engine).with(settings);
        return changeEngine(change)
                .exceptionallyCompose(failure -> PeerCalls.errorOf(failure) instanceof ConsensusError.LeadershipLost
                        ? resume(change)
                        : CompletableFuture.failedStage(failure));
    }

    /** Repeats a change whose leader was replaced, until it has an outcome. */
    private CompletionStage<Void> resume(EngineChange change) {
        return polls.until(
                        CHANGE_TIMEOUT,
                        () -> changeEngine(change).handle((done, failure) -> outcome(change, failure)),
                        () -> timeout(CHANGE_TIMEOUT, "the change of the engine has not ended yet"))
                .thenAccept(done -> {});
    }

    /** The change that came first may be the earlier attempt. */
    private static Optional<Boolean> outcome(EngineChange change, @Nullable Throwable failure) {
        if (failure == null) {
            return Optional.of(true);
        }
        return PeerCalls.errorOf(failure).message().contains(change.describeConflict())
                ? Optional.empty()
                : retryIfUndecided(failure);
    }

    private CompletionStage<Void> changeEngine(EngineChange change) {
        return operations.view().thenCompose(view -> {
            Optional<Generation> present = view.generation();
            if (present.filter(serving -> isServedBy(change, serving)).isPresent()) {
                return CompletableFuture.allOf();
            }
            return operations
                    .changeEngine(present.map(serving -> change.from(serving.number()))
                            .orElse(change))
                    .thenAccept(next -> {});
        });
    }

    private static boolean isServedBy(EngineChange change, Generation serving) {
        return serving.engine().equals(change.engine())
                && serving.settings().entrySet().containsAll(change.settings().entrySet());
    }

    private static Member member(Membership members, NodeId node) {
        return members.member(node).orElseThrow(() -> invalid("node " + node + " is not a member"));
    }

    private static Member as(Member member, Member.Role role) {
        return new Member(member.id(), member.address(), member.clientAddress(), role);
    }

    private static List<Member> with(Membership present, Member member) {
        return Stream.concat(without(present, member.id()).stream(), Stream.of(member))
                .toList();
    }

    private static List<Member> without(Membership present, NodeId node) {
        return present.members().stream()
                .filter(member -> !member.id().equals(node))
                .toList();
    }

    static ConsensusException timeout(Duration after, String cause) {
        return new ConsensusException(new ConsensusError.Timeout(after), new IllegalStateException(cause));
    }

    static ConsensusException invalid(String problem) {
        return new ConsensusError.Invalid(problem).asException();
    }
}
