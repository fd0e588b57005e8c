package io.quorate.admin.service;

import io.quorate.admin.wire.CallFailure;
import io.quorate.admin.wire.ErrorCode;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.group.GroupView;
import io.quorate.runtime.group.Operations;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Forwards a group's operations to its leader, but refuses them if no leader answers promptly. So a caller with a short
 * timeout learns the reason, and that nothing has happened.
 */
final class PromptOperations implements Operations {

    /** This is shorter than the timeout of the command's single attempts. */
    private static final long LEADER_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(1_500);

    private final Group group;

    PromptOperations(Group group) {
        this.group = group;
    }

    @Override
    public CompletionStage<GroupView> view() {
        CompletableFuture<GroupView> view = group.operations().view().toCompletableFuture();
        group.lanes().loopAfter(LEADER_NANOS_MAX, () -> {
            if (!view.isDone()) {
                view.completeExceptionally(noLeader());
            }
        });
        return view;
    }

    private CallFailure noLeader() {
        String why = group.engine()
                .status()
                .leader()
                .map(leader -> "the leader, node " + leader + ", does not answer")
                .orElseGet(() -> "no leader is known: " + group.engine().explain());
        return new CallFailure(ErrorCode.NOT_LEADER, why);
    }

    @Override
    public CompletionStage<Membership> changeMembers(MembershipChange change) {
        return view().thenCompose(led -> group.operations().changeMembers(change));
    }

    @Override
    public CompletionStage<Optional<NodeId>> transferLeadership(Optional<NodeId> target) {
        return view().thenCompose(led -> group.operations().transferLeadership(target));
    }

    @Override
    public CompletionStage<Generation> changeEngine(EngineChange change) {
        return view().thenCompose(led -> group.operations().changeEngine(change));
    }
}
