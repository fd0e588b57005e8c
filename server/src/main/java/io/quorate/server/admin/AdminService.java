package io.quorate.server.admin;

import io.quorate.admin.v1.ChangeEngineRequest;
import io.quorate.admin.v1.ChangeMembersReply;
import io.quorate.admin.v1.ChangeMembersRequest;
import io.quorate.admin.v1.Engine;
import io.quorate.admin.v1.MembersReply;
import io.quorate.admin.v1.MembersRequest;
import io.quorate.admin.v1.TakeSnapshotReply;
import io.quorate.admin.v1.TransferLeadershipReply;
import io.quorate.admin.v1.TransferLeadershipRequest;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.program.NewcomerCheck;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the calls of operators at a node of a cluster. It does no authorization: the {@code Gate}
 * has done that before a call gets here.
 */
@Singleton
@Replicated
public final class AdminService {

    private static final Logger LOG = LoggerFactory.getLogger(AdminService.class);

    /** How long a leader searches for a successor. This is shorter than the client's timeout. */
    private static final Duration SUCCESSOR_TIMEOUT = Duration.ofSeconds(5);

    private final SwitchableEngine engine;
    private final Function<String, Optional<String>> addressProblem;
    private final NewcomerCheck newcomers;
    private final MethodTable table = new MethodTable(new Failures(Member::clientAddress));

    AdminService(
            NodeConfig config, SwitchableEngine engine, Backups backups, NewcomerCheck newcomers) {
        this.engine = engine;
        this.addressProblem = Providers.transports().named(config.transport())::addressProblem;
        this.newcomers = newcomers;
        table.onCall(KvMethod.MEMBERS, this::members);
        table.onCall(
                KvMethod.CHANGE_MEMBERS,
                request -> changeMembers(request).exceptionallyCompose(AdminService::changeFailed));
        table.onCall(KvMethod.TRANSFER_LEADERSHIP, this::transferLeadership);
        table.onCall(
                KvMethod.CHANGE_ENGINE,
                request -> changeEngine(request).exceptionallyCompose(AdminService::changeFailed));
        table.onCall(KvMethod.TAKE_SNAPSHOT, request -> takeSnapshot());
        table.onStream(
                KvMethod.BACKUP,
                (request, sink) -> backups.begin(request.getLocal(), sink, table.failures()));
    }

    public KvService calls() {
        return table;
    }

    /**
     * Maps the failure of a membership or engine change to an error for the client. After a timeout
     * or a loss of leadership, the outcome is unknown: the change may still take effect.
     */
    private static <A> CompletionStage<A> changeFailed(Throwable failure) {
        Throwable cause = Failures.unwrap(failure);
        if (cause instanceof ConsensusException refusal) {
            ConsensusError error = refusal.error();
            if (error instanceof ConsensusError.StaleMembership) {
                cause = KvFailure.answer(KvErrorCode.STALE_MEMBERSHIP, error.message(), false);
            } else if (error instanceof ConsensusError.LeadershipLost
                    || error instanceof ConsensusError.Timeout) {
                cause = KvFailure.answer(KvErrorCode.OUTCOME_UNKNOWN, error.message(), true);
            }
        }
        return CompletableFuture.failedStage(cause);
    }

    private CompletionStage<MembersReply> members(MembersRequest request) {
        EngineStatus status = engine.status();
        if (!request.getLocal()) {
            requireLeading(status);
        }
        MembersReply.Builder reply =
                MembersReply.newBuilder()
                        .setVersion(status.membership().version())
                        .setLeader(status.leader().map(NodeId::value).orElse(0))
                        .setEpoch(status.epoch())
                        .setDecided(status.decided())
                        .setNode(status.node().value());
        status.membership().members().forEach(member -> reply.addMembers(member(member, status)));
        engine.generation().map(AdminService::engineOf).ifPresent(reply::setEngine);
        return CompletableFuture.completedFuture(reply.build());
    }

    private static void requireLeading(EngineStatus status) {
        if (!status.leading()) {
            throw new ConsensusError.NotLeader(status.leader().flatMap(status.membership()::member))
                    .asException();
        }
    }

    private static io.quorate.admin.v1.Member member(Member member, EngineStatus status) {
        io.quorate.admin.v1.Member.Builder reply =
                io.quorate.admin.v1.Member.newBuilder()
                        .setNode(member.id().value())
                        .setAddress(member.address())
                        .setClientAddress(member.clientAddress())
                        .setVotes(member.isVoter());
        for (EngineStatus.Peer peer : status.peers()) {
            if (peer.id().equals(member.id())) {
                if (peer.matched() >= 0) {
                    reply.setMatched(peer.matched());
                }
                if (peer.sinceContactMillis() >= 0) {
                    reply.setSinceContactMillis(peer.sinceContactMillis());
                }
            }
        }
        return reply.build();
    }

    private CompletionStage<ChangeMembersReply> changeMembers(ChangeMembersRequest request) {
        MembershipChange change = change(request);
        LOG.info(
                "node {} is asked to change the members from version {} to {}",
                engine.status().node(),
                change.expectedVersion(),
                change.members());
        return checkNewcomers(change)
                .thenCompose(checked -> engine.changeMembership(change))
                .thenApply(
                        members ->
                                ChangeMembersReply.newBuilder()
                                        .setVersion(members.version())
                                        .build());
    }

    /**
     * Runs the {@link NewcomerCheck} for each node that {@code change} adds, to refuse a node that
     * is known to be unable to apply the log, or that must prove its ability and does not.
     */
    private CompletionStage<Void> checkNewcomers(MembershipChange change) {
        Membership present = engine.status().membership();
        return CompletableFuture.allOf(
                change.members().stream()
                        .filter(member -> present.member(member.id()).isEmpty())
                        .map(member -> newcomers.check(member).toCompletableFuture())
                        .toArray(CompletableFuture[]::new));
    }

    private MembershipChange change(ChangeMembersRequest request) {
        try {
            List<Member> members = new ArrayList<>();
            for (io.quorate.admin.v1.Member member : request.getMembersList()) {
                requireAddress(member);
                members.add(
                        new Member(
                                NodeId.of(member.getNode()),
                                member.getAddress(),
                                member.getClientAddress(),
                                member.getVotes() ? Member.Role.VOTER : Member.Role.LEARNER));
            }
            return new MembershipChange(request.getExpectedVersion(), members, request.getForced());
        } catch (IllegalArgumentException e) {
            throw new ConsensusError.Invalid(String.valueOf(e.getMessage())).asException();
        }
    }

    /** Refuses an invalid peer address before it is committed to the membership of all nodes. */
    private void requireAddress(io.quorate.admin.v1.Member member) {
        addressProblem
                .apply(member.getAddress())
                .ifPresent(
                        problem -> {
                            throw new IllegalArgumentException(
                                    "the address of node " + member.getNode() + ": " + problem);
                        });
    }

    private CompletionStage<TransferLeadershipReply> transferLeadership(
            TransferLeadershipRequest request) {
        EngineStatus status = engine.status();
        requireLeading(status);
        LOG.info(
                "node {} is asked to hand leadership over{}",
                status.node(),
                request.getTarget() == 0 ? "" : " to node " + request.getTarget());
        if (request.getTarget() == 0) {
            return new SuccessorSearch(engine, SUCCESSOR_TIMEOUT).run().thenApply(this::handedOver);
        }
        return engine.transferLeadership(node(request.getTarget())).thenApply(done -> leader());
    }

    private static NodeId node(int number) {
        try {
            return NodeId.of(number);
        } catch (IllegalArgumentException e) {
            throw new ConsensusError.Invalid(String.valueOf(e.getMessage())).asException();
        }
    }

    private TransferLeadershipReply handedOver(boolean done) {
        if (!done) {
            throw new ConsensusError.Invalid(
                            "leadership was not handed over: no other voter is reachable and up to date")
                    .asException();
        }
        return leader();
    }

    private TransferLeadershipReply leader() {
        return TransferLeadershipReply.newBuilder()
                .setLeader(engine.status().leader().map(NodeId::value).orElse(0))
                .build();
    }

    private CompletionStage<Engine> changeEngine(ChangeEngineRequest request) {
        Set<NodeId> without =
                request.getWithoutList().stream()
                        .map(AdminService::node)
                        .collect(Collectors.toSet());
        EngineStatus status = engine.status();
        requireLeading(status);
        LOG.info("node {} is asked to change the engine to {}", status.node(), request.getEngine());
        return engine.changeEngine(
                        EngineChange.to(request.getEngine())
                                .with(request.getSettingsMap())
                                .without(without)
                                .from(request.getExpectedGeneration()))
                .thenApply(AdminService::engineOf);
    }

    private static Engine engineOf(Generation generation) {
        return Engine.newBuilder()
                .setName(generation.engine())
                .setGeneration(generation.number())
                .putAllSettings(generation.settings())
                .setStart(generation.start())
                .build();
    }

    private CompletionStage<TakeSnapshotReply> takeSnapshot() {
        return engine.snapshot()
                .thenApply(
                        position ->
                                TakeSnapshotReply.newBuilder()
                                        .setNode(engine.status().node().value())
                                        .setPosition(position)
                                        .build());
    }
}
