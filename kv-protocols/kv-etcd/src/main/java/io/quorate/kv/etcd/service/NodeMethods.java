package io.quorate.kv.etcd.service;

import io.quorate.admin.wire.Role;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.StoreHash;
import io.quorate.kv.etcd.v3.AlarmRequest;
import io.quorate.kv.etcd.v3.AlarmResponse;
import io.quorate.kv.etcd.v3.AlarmType;
import io.quorate.kv.etcd.v3.DefragmentRequest;
import io.quorate.kv.etcd.v3.DefragmentResponse;
import io.quorate.kv.etcd.v3.HashKVRequest;
import io.quorate.kv.etcd.v3.HashKVResponse;
import io.quorate.kv.etcd.v3.HashRequest;
import io.quorate.kv.etcd.v3.HashResponse;
import io.quorate.kv.etcd.v3.Member;
import io.quorate.kv.etcd.v3.MemberListRequest;
import io.quorate.kv.etcd.v3.MemberListResponse;
import io.quorate.kv.etcd.v3.ResponseHeader;
import io.quorate.kv.etcd.v3.StatusRequest;
import io.quorate.kv.etcd.v3.StatusResponse;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.WriteObstacle;
import io.quorate.kv.protocol.access.AuditEvent;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** The methods of etcd's services Cluster and Maintenance, which answer from the node's own status. */
final class NodeMethods {

    /** The smallest database size that is reported, since clients treat 0 as a missing value. */
    private static final long SIZE_BYTES_MIN = 4_096;

    private final KvNode node;
    private final EtcdStore store;

    private final String version;
    private final String scheme;

    NodeMethods(KvNode node, EtcdStore store, String version, boolean tls) {
        this.node = node;
        this.store = store;

        this.version = version;
        this.scheme = tls ? "https://" : "http://";
    }

    void addTo(ApiMethods table) {
        table.add("Cluster/MemberList", MemberListRequest.getDefaultInstance(), "cluster/member/list")
                .answersAnyone(
                        Route.STATUS,
                        (request, guard) -> CompletableFuture.completedFuture(
                                members(guard.rights().isKnown())));
        table.add("Maintenance/Status", StatusRequest.getDefaultInstance(), "maintenance/status")
                .serves(
                        Rule.role(Role.MONITOR),
                        Route.STATUS,
                        (request, guard) -> CompletableFuture.completedFuture(status()));
        table.add("Maintenance/Alarm", AlarmRequest.getDefaultInstance(), "maintenance/alarm")
                .serves(NodeMethods::lackForAlarms, Route.STATUS, this::alarms);
        table.add("Maintenance/Defragment", DefragmentRequest.getDefaultInstance(), "maintenance/defragment")
                .serves(Rule.role(Role.WRITE), Route.STATUS, this::defragment);
        table.add("Maintenance/Hash", HashRequest.getDefaultInstance(), "maintenance/hash")
                .serves(
                        KeyRules::readAll,
                        Route.STALE_READ,
                        (request, guard) -> store.hash(0).thenApply(this::hash));
        table.add("Maintenance/HashKV", HashKVRequest.getDefaultInstance(), "maintenance/hashkv")
                .serves(
                        KeyRules::readAll,
                        Route.STALE_READ,
                        (request, guard) -> store.hash(request.getRevision()).thenApply(this::hashOfKeys));
    }

    private static Optional<Lack> lackForAlarms(Rights rights, AlarmRequest request) {
        return Lack.ofMethodUnless(request.getAction() == AlarmRequest.AlarmAction.GET || rights.has(Role.READ));
    }

    private CompletableFuture<DefragmentResponse> defragment(DefragmentRequest request, CallGuard guard) {
        guard.record(AuditEvent.Kind.ADMIN, "", OptionalLong.empty(), null);
        // With space, the next write and compaction free the rest, and no revision is spent.
        CompletableFuture<Void> freed =
                lacksSpace() ? store.defragment(this::lacksSpace) : CompletableFuture.completedFuture(null);
        return freed.thenApply(done ->
                DefragmentResponse.newBuilder().setHeader(store.header()).build());
    }

    private boolean lacksSpace() {
        return lacksSpace(node.status(), node.writeObstacle().getNow(Optional.empty()));
    }

    private static boolean lacksSpace(StatusReply status, Optional<WriteObstacle> obstacle) {
        return status.getDiskFull()
                || (status.getQuotaBytes() > 0 && status.getNamespaceBytes() > status.getQuotaBytes())
                || obstacle.filter(found -> found.kind() == WriteObstacle.Kind.DISK_FULL)
                        .isPresent();
    }

    /**
     * Lists the members. Clients such as Patroni call this before they authenticate, so it is open to all, but an
     * unauthenticated caller gets no peer addresses.
     */
    private MemberListResponse members(boolean isKnown) {
        MemberListResponse.Builder list = MemberListResponse.newBuilder().setHeader(store.header());
        for (MemberStatus member : membersIn(node.status())) {
            Member.Builder listed = list.addMembersBuilder()
                    .setID(member.getNode())
                    .setName("node-" + member.getNode())
                    .setIsLearner(!member.getVotes());
            if (isKnown && !member.getAddress().isEmpty()) {
                listed.addPeerURLs(scheme + member.getAddress());
            }
            if (!member.getClientAddress().isEmpty()) {
                listed.addClientURLs(scheme + member.getClientAddress());
            }
        }
        return list.build();
    }

    /**
     * The members to list. A standalone node has none in its status, so it lists itself: clients need a member to
     * connect to.
     */
    private static List<MemberStatus> membersIn(StatusReply status) {
        if (status.getMembersCount() > 0) {
            return status.getMembersList();
        }
        return status.getFrontEndsList().stream()
                .filter(port -> port.getProtocol().equals(EtcdServices.PROTOCOL))
                .map(port -> MemberStatus.newBuilder()
                        .setNode(status.getNode())
                        .setVotes(true)
                        .setClientAddress(port.getAddress())
                        .build())
                .toList();
    }

    private StatusResponse status() {
        StatusReply status = node.status();
        ResponseHeader header = store.header();
        long bytes = Math.max(SIZE_BYTES_MIN, store.counts().bytes());
        StatusResponse.Builder response = StatusResponse.newBuilder()
                .setHeader(header)
                .setVersion(version)
                .setDbSize(bytes)
                .setDbSizeInUse(bytes)
                .setLeader(status.getLeader())
                .setRaftIndex(status.getDecided())
                .setRaftTerm(header.getRaftTerm())
                .setRaftAppliedIndex(status.getApplied())
                .setIsLearner(status.getMembersList().stream()
                        .anyMatch(member -> member.getNode() == status.getNode() && !member.getVotes()));
        if (status.getLeader() == 0) {
            response.addErrors(EtcdException.noLeader().getMessage());
        }
        if (status.getDiskFull()) {
            response.addErrors("memberID:" + status.getNode() + " alarm:" + AlarmType.NOSPACE);
        }
        node.writeObstacle().getNow(Optional.empty()).map(WriteObstacle::text).ifPresent(response::addErrors);
        return response.build();
    }

    /**
     * The alarms, which say that writes fail: NOSPACE for full disks, and one without a type for any other obstacle.
     * They clear by themselves, so disarming has no effect.
     */
    private CompletableFuture<AlarmResponse> alarms(AlarmRequest request, CallGuard guard) {
        if (request.getAction() == AlarmRequest.AlarmAction.ACTIVATE) {
            return CompletableFuture.failedFuture(UnofferedMethods.error(
                    "raise alarms on request", "'quorate status' shows the problems that it has found"));
        }
        if (request.getAction() == AlarmRequest.AlarmAction.DEACTIVATE) {
            guard.record(AuditEvent.Kind.ADMIN, "disarm", OptionalLong.empty(), null);
        }
        return node.writeObstacle().thenApply(obstacle -> alarms(request, obstacle));
    }

    private AlarmResponse alarms(AlarmRequest request, Optional<WriteObstacle> obstacle) {
        StatusReply status = node.status();
        AlarmResponse.Builder response = AlarmResponse.newBuilder().setHeader(store.header());
        boolean lacksSpace = lacksSpace(status, obstacle);
        AlarmType type = lacksSpace ? AlarmType.NOSPACE : AlarmType.NONE;
        if (request.getAction() == AlarmRequest.AlarmAction.GET
                && (lacksSpace || obstacle.isPresent())
                && (request.getAlarm() == AlarmType.NONE || request.getAlarm() == type)) {
            response.addAlarmsBuilder().setMemberID(status.getNode()).setAlarm(type);
        }
        return response.build();
    }

    private HashResponse hash(StoreHash hash) {
        return HashResponse.newBuilder()
                .setHeader(store.header())
                .setHash(hash.hash())
                .build();
    }

    private HashKVResponse hashOfKeys(StoreHash hash) {
        return HashKVResponse.newBuilder()
                .setHeader(store.header())
                .setHash(hash.hash())
                .setCompactRevision(hash.compactedRevision() == 0 ? -1 : hash.compactedRevision())
                .setHashRevision(hash.revision())
                .build();
    }
}
