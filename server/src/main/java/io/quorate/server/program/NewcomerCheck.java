package io.quorate.server.program;

import io.quorate.api.HostPort;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.kv.ProgramId;
import io.quorate.kv.ProgramMissingException;
import io.quorate.kv.program.Programs;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.state.ProgramUse;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.server.peer.Features;
import io.quorate.server.peer.PeerConnections;
import io.quorate.server.peer.PeerDirectory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Checks that a node can apply the log before it joins: an older build would skip the calls of programs. The node is
 * not a peer yet, so it is asked at its client port which features it supports.
 */
public final class NewcomerCheck {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final VersionedStore store;
    private final MemberPrograms members;
    private final PeerDirectory peers;
    private final PeerConnections connections;

    public NewcomerCheck(
            VersionedStore store, MemberPrograms members, PeerDirectory peers, PeerConnections connections) {
        this.store = store;
        this.members = members;
        this.peers = peers;
        this.connections = connections;
    }

    /**
     * Checks a joining node. If programs are in use, the node must be running and answer. If no program is in use, the
     * node may be down.
     *
     * @return completes exceptionally with {@link ProgramMissingException} if the node lacks a feature in use, or must
     *     answer and does not
     */
    public CompletionStage<Void> check(Member member) {
        if (store.programs().used().isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        if (HostPort.problem(member.clientAddress()).isPresent()) {
            return CompletableFuture.failedStage(noReport(member, "give its --client-address"));
        }
        return connections
                .call(member.clientAddress(), KvMethod.STATUS, StatusRequest.getDefaultInstance(), TIMEOUT_NANOS)
                .handle((status, failure) -> {
                    if (status != null && status.getNode() == member.id().value()) {
                        admit(member.id(), Features.of(status));
                    } else {
                        throw noReport(
                                member, "start it first, as a learner that answers at " + member.clientAddress());
                    }
                    return null;
                });
    }

    private static ProgramMissingException noReport(Member member, String advice) {
        return new ProgramMissingException("the cluster uses programs or deadlines, and node "
                + member.id()
                + " must report that it has them before it joins: "
                + advice);
    }

    private void admit(NodeId member, Features features) {
        boolean lacksForm = store.programs().used().values().stream()
                .map(ProgramUse::program)
                .anyMatch(used -> Programs.isReserved(used.name()) && !features.has(used));
        if (lacksForm) {
            throw new ProgramMissingException("node "
                    + member
                    + " cannot take the upgraded state of this cluster: start it with this"
                    + " build, and without kv.allow_downgrade");
        }
        List<ProgramId> needed = new ArrayList<>(members.inUse());
        needed.add(TimeToLive.ID);
        for (ProgramId program : needed) {
            if (!features.has(program)) {
                throw new ProgramMissingException(members.problem(member, Optional.of(features), program));
            }
        }
        peers.introduce(member, features);
    }
}
