package io.quorate.runtime.group;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.group.OperationCodec.Form;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.poll.Polls;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Runs {@link Operations} at the leader, which may be this replica, and serves those of its peers. An operation waits
 * for an election, and follows a leader that refuses it as outdated.
 */
final class ForwardedOperations implements Operations {

    /** How long an operation waits for a leader. */
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration VIEW_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(60);

    /** One kind of operation, with its topic in {@link PeerCalls}. */
    private record Method<Q, A>(String topic, Form<Q> request, Form<A> answer, Duration timeout) {}

    private static final Method<Bytes, GroupView> VIEW =
            new Method<>("view", OperationCodec.NOTHING, OperationCodec.VIEW, VIEW_TIMEOUT);
    private static final Method<MembershipChange, Membership> CHANGE_MEMBERS =
            new Method<>("change-members", OperationCodec.MEMBERSHIP_CHANGE, OperationCodec.MEMBERSHIP, CHANGE_TIMEOUT);
    private static final Method<Optional<NodeId>, Optional<NodeId>> TRANSFER =
            new Method<>("transfer", OperationCodec.NODE, OperationCodec.NODE, CHANGE_TIMEOUT);
    private static final Method<EngineChange, Generation> CHANGE_ENGINE =
            new Method<>("change-engine", OperationCodec.ENGINE_CHANGE, OperationCodec.GENERATION, CHANGE_TIMEOUT);

    private final ConsensusEngine engine;
    private final PeerCalls calls;
    private final Polls polls;

    /** @param awaitsVerdict whether this replica applies nothing, since a command has failed */
    ForwardedOperations(
            ConsensusEngine engine, Operations own, PeerCalls calls, Polls polls, BooleanSupplier awaitsVerdict) {
        this.engine = engine;
        this.calls = calls;
        this.polls = polls;
        // A read would wait for the verdict, and the verdict may wait for a change of the members.
        serve(VIEW, none -> awaitsVerdict.getAsBoolean() ? own.view() : confirmed(own));
        serve(CHANGE_MEMBERS, own::changeMembers);
        serve(TRANSFER, own::transferLeadership);
        serve(CHANGE_ENGINE, own::changeEngine);
    }

    /** The view of a leader that still has its quorum. The read also wakes a sleeping group. */
    private CompletionStage<GroupView> confirmed(Operations own) {
        return engine.read(ReadMode.LINEARIZABLE)
                .thenCompose(read -> read instanceof ReadResult.Ready
                        ? own.view()
                        : CompletableFuture.failedStage(new ConsensusError.NotLeader(Optional.empty()).asException()));
    }

    private <Q, A> void serve(Method<Q, A> method, Function<Q, CompletionStage<A>> operation) {
        calls.serve(
                method.topic,
                (from, request) ->
                        operation.apply(method.request.decode(request)).thenApply(method.answer::encode));
    }

    @Override
    public CompletionStage<GroupView> view() {
        return polls.until(ELECTION_TIMEOUT, this::askLeader, this::noLeader);
    }

    private CompletionStage<Optional<GroupView>> askLeader() {
        EngineStatus status = engine.status();
        if (status.failure().isPresent()) {
            throw status.failure().get().asException();
        }
        if (status.leader().isEmpty()) {
            // A sleeping group elects no leader until it is asked for something.
            return engine.read(ReadMode.LINEARIZABLE).thenApply(any -> Optional.empty());
        }
        return attempt(status.leader().get(), VIEW, Bytes.EMPTY, ConsensusError.Timeout.class);
    }

    @Override
    public CompletionStage<Membership> changeMembers(MembershipChange change) {
        return atLeader(CHANGE_MEMBERS, change);
    }

    @Override
    public CompletionStage<Optional<NodeId>> transferLeadership(Optional<NodeId> target) {
        return atLeader(TRANSFER, target);
    }

    @Override
    public CompletionStage<Generation> changeEngine(EngineChange change) {
        return atLeader(CHANGE_ENGINE, change);
    }

    /** Sends a change only to a leader that has just answered, so that a timeout is rare. */
    private <Q, A> CompletionStage<A> atLeader(Method<Q, A> method, Q request) {
        return polls.until(
                ELECTION_TIMEOUT,
                () -> view().thenCompose(
                                view -> attempt(view.node(), method, request, ConsensusError.Overloaded.class)),
                this::noLeader);
    }

    /** Completes with nothing if the node does not lead, or fails with an error of type {@code retried}. */
    private <Q, A> CompletionStage<Optional<A>> attempt(
            NodeId leader, Method<Q, A> method, Q request, Class<? extends ConsensusError> retried) {
        CompletableFuture<Bytes> call =
                calls.call(leader, method.topic, method.request.encode(request), method.timeout);
        if (method.topic.equals(CHANGE_MEMBERS.topic)) {
            giveUpOnceReplaced(leader, call);
        }
        return call.handle((answer, failure) -> {
            if (failure == null) {
                return Optional.of(method.answer.decode(answer));
            }
            ConsensusError error = PeerCalls.errorOf(failure);
            if (error instanceof ConsensusError.NotLeader || retried.isInstance(error)) {
                return Optional.empty();
            }
            throw error.asException();
        });
    }

    /** A leader that has handed over because of its disk may never learn the outcome. */
    private void giveUpOnceReplaced(NodeId leader, CompletableFuture<Bytes> call) {
        AtomicLong ledNanos = new AtomicLong();
        CompletableFuture<Boolean> replaced = polls.until(waitedNanos -> {
            if (engine.status().leader().orElse(leader).equals(leader)) {
                ledNanos.set(waitedNanos);
            }
            return Optional.of(true).filter(any -> waitedNanos - ledNanos.get() > VIEW_TIMEOUT.toNanos());
        });
        replaced.thenRun(() -> call.completeExceptionally(
                new ConsensusError.LeadershipLost("node " + leader + " no longer leads").asException()));
        call.whenComplete((answer, failure) -> replaced.cancel(false));
    }

    private ConsensusException noLeader() {
        String cause = engine.status()
                .leader()
                .map(leader -> "the leader, node " + leader + ", does not accept it")
                .orElseGet(engine::explain);
        return new ConsensusException(new ConsensusError.Timeout(ELECTION_TIMEOUT), new IllegalStateException(cause));
    }
}
