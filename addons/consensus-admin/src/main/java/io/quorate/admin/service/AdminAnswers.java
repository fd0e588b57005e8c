package io.quorate.admin.service;

import io.quorate.admin.v1.ChangeEngineRequest;
import io.quorate.admin.v1.ChangeMembersReply;
import io.quorate.admin.v1.ChangeMembersRequest;
import io.quorate.admin.v1.Engine;
import io.quorate.admin.v1.FoundReply;
import io.quorate.admin.v1.FoundRequest;
import io.quorate.admin.v1.MembersReply;
import io.quorate.admin.v1.MembersRequest;
import io.quorate.admin.v1.TakeSnapshotReply;
import io.quorate.admin.v1.TransferLeadershipReply;
import io.quorate.admin.v1.TransferLeadershipRequest;
import io.quorate.admin.wire.CallFailure;
import io.quorate.admin.wire.ErrorCode;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.group.GroupView;
import io.quorate.runtime.group.Operations;
import io.quorate.runtime.peer.Founder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * Answers the calls of {@code AdminService} for one group, of a server or of an application. It does no authorization.
 * Methods throw or fail with what {@link CallFailures} maps.
 */
public final class AdminAnswers {

    private final Group group;
    private final Operations leader;

    /**
     * Creates the answers.
     *
     * @param leader runs what only a leader can do: here, or wherever the leader is
     */
    public AdminAnswers(Group group, Operations leader) {
        this.group = group;
        this.leader = leader;
    }

    public CompletionStage<MembersReply> members(MembersRequest request) {
        CompletionStage<GroupView> view =
                request.getLocal() ? CompletableFuture.completedStage(group.view()) : leader.view();
        return view.thenApply(AdminAnswers::membersIn);
    }

    private static MembersReply membersIn(GroupView view) {
        MembersReply.Builder reply = MembersReply.newBuilder()
                .setVersion(view.membership().version())
                .setLeader(view.leader().map(NodeId::value).orElse(0))
                .setEpoch(view.epoch())
                .setDecided(view.decided())
                .setNode(view.node().value());
        view.membership().members().forEach(member -> reply.addMembers(member(member, view)));
        view.generation().map(AdminAnswers::engineOf).ifPresent(reply::setEngine);
        return reply.build();
    }

    private static io.quorate.admin.v1.Member member(Member member, GroupView view) {
        io.quorate.admin.v1.Member.Builder reply = io.quorate.admin.v1.Member.newBuilder()
                .setNode(member.id().value())
                .setAddress(member.address())
                .setClientAddress(member.clientAddress())
                .setVotes(member.isVoter());
        Optional<EngineStatus.Peer> peer = view.peer(member.id());
        peer.map(EngineStatus.Peer::matched).filter(known -> known >= 0).ifPresent(reply::setMatched);
        peer.map(EngineStatus.Peer::sinceContactMillis)
                .filter(known -> known >= 0)
                .ifPresent(reply::setSinceContactMillis);
        return reply.build();
    }

    public CompletionStage<ChangeMembersReply> changeMembers(ChangeMembersRequest request) {
        return leader.changeMembers(change(request))
                .thenApply(members -> ChangeMembersReply.newBuilder()
                        .setVersion(members.version())
                        .setLeft(!members.contains(group.context().self()))
                        .build())
                .exceptionallyCompose(AdminAnswers::changeFailed);
    }

    private static MembershipChange change(ChangeMembersRequest request) {
        try {
            List<Member> members = new ArrayList<>();
            for (io.quorate.admin.v1.Member member : request.getMembersList()) {
                members.add(new Member(
                        NodeId.of(member.getNode()),
                        member.getAddress(),
                        member.getClientAddress(),
                        member.getVotes() ? Member.Role.VOTER : Member.Role.LEARNER));
            }
            return new MembershipChange(request.getExpectedVersion(), members, request.getForced());
        } catch (IllegalArgumentException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Maps the failure of a change. After a timeout or a loss of leadership, the outcome is unknown: the change may
     * still take effect.
     */
    private static <A> CompletionStage<A> changeFailed(Throwable failure) {
        Throwable cause = FutureFailure.of(failure);
        if (cause instanceof ConsensusException refusal) {
            ConsensusError error = refusal.error();
            if (error instanceof ConsensusError.StaleMembership) {
                cause = new CallFailure(ErrorCode.STALE_MEMBERSHIP, error.message());
            } else if (error instanceof ConsensusError.LeadershipLost || error instanceof ConsensusError.Timeout) {
                cause = new CallFailure(ErrorCode.OUTCOME_UNKNOWN, error.message());
            }
        }
        return CompletableFuture.failedStage(cause);
    }

    public CompletionStage<TransferLeadershipReply> transferLeadership(TransferLeadershipRequest request) {
        Optional<NodeId> target =
                Optional.of(request.getTarget()).filter(id -> id != 0).map(AdminAnswers::node);
        return leader.transferLeadership(target)
                .thenApply(next -> TransferLeadershipReply.newBuilder()
                        .setLeader(next.map(NodeId::value).orElse(0))
                        .build());
    }

    private static NodeId node(int number) {
        try {
            return NodeId.of(number);
        } catch (IllegalArgumentException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    public CompletionStage<Engine> changeEngine(ChangeEngineRequest request) {
        Set<NodeId> without =
                request.getWithoutList().stream().map(AdminAnswers::node).collect(Collectors.toSet());
        return leader.changeEngine(EngineChange.to(request.getEngine())
                        .with(request.getSettingsMap())
                        .without(without)
                        .from(request.getExpectedGeneration()))
                .thenApply(AdminAnswers::engineOf)
                .exceptionallyCompose(AdminAnswers::changeFailed);
    }

    private static Engine engineOf(Generation generation) {
        return Engine.newBuilder()
                .setName(generation.engine())
                .setGeneration(generation.number())
                .putAllSettings(generation.settings())
                .setStart(generation.start())
                .build();
    }

    public CompletionStage<TakeSnapshotReply> takeSnapshot() {
        return group.snapshot()
                .thenApply(position -> TakeSnapshotReply.newBuilder()
                        .setNode(self())
                        .setPosition(position)
                        .build());
    }

    public CompletionStage<FoundReply> found(FoundRequest request) {
        if (request.getNode() != 0 && request.getNode() != self()) {
            throw invalid("this is node " + self() + ", and not node " + request.getNode());
        }
        if (!(group.context().transport() instanceof Founder founder)) {
            throw invalid("node " + self() + " runs alone, and has no cluster to bootstrap");
        }
        boolean hasHistory = founder.isFounded();
        if (!hasHistory
                && !group.context()
                        .initialMembers()
                        .voters()
                        .contains(group.context().self())) {
            throw invalid("node " + self() + " is not a voter; ask a voter");
        }
        founder.found();
        return CompletableFuture.completedStage(FoundReply.newBuilder()
                .setNode(self())
                .setHadHistory(hasHistory)
                .build());
    }

    private int self() {
        return group.context().self().value();
    }

    private static ConsensusException invalid(String problem) {
        return new ConsensusError.Invalid(problem).asException();
    }
}
