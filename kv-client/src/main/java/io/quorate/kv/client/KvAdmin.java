package io.quorate.kv.client;

import io.quorate.admin.v1.BackupPart;
import io.quorate.admin.v1.BackupRequest;
import io.quorate.admin.v1.ChangeEngineRequest;
import io.quorate.admin.v1.ChangeMembersRequest;
import io.quorate.admin.v1.MembersReply;
import io.quorate.admin.v1.MembersRequest;
import io.quorate.admin.v1.TakeSnapshotReply;
import io.quorate.admin.v1.TakeSnapshotRequest;
import io.quorate.admin.v1.TransferLeadershipReply;
import io.quorate.admin.v1.TransferLeadershipRequest;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Administers a cluster. Every method blocks, and is for one thread at a time.
 *
 * <p>If a node refuses a call, it ends with a {@link KvClientException}, whose code is {@code
 * ADMIN_CLOSED} if the node's config does not allow administration from here. A call that may have
 * had an effect, and whose outcome cannot be found out, ends with an {@link
 * OutcomeUnknownException}.
 */
public final class KvAdmin implements AutoCloseable {

    private static final Set<String> RETRIABLE =
            Set.of(KvErrorCode.STALE_MEMBERSHIP, KvErrorCode.NOT_LEADER, KvErrorCode.UNAVAILABLE);

    private final AdminCalls calls;

    private KvAdmin(AdminCalls calls) {
        this.calls = calls;
    }

    /** Makes a client. Connections are made when they are needed. */
    public static KvAdmin create(KvClientConfig config) {
        return new KvAdmin(new AdminCalls(new Calls(config)));
    }

    /**
     * The same for work that has one deadline for several calls.
     *
     * @param timeLeft asked when a call begins; the call ends within that time, if it is less than
     *     the timeout
     */
    public static KvAdmin create(KvClientConfig config, Supplier<Duration> timeLeft) {
        return new KvAdmin(new AdminCalls(new Calls(config, timeLeft)));
    }

    /** The members of the cluster, as its leader sees them. */
    public ClusterMembers members() {
        return members(calls.deadline());
    }

    private ClusterMembers members(long deadline) {
        MembersReply reply =
                calls.read(KvMethod.MEMBERS, MembersRequest.getDefaultInstance(), deadline);
        return ClusterMembers.of(reply);
    }

    /** The members of the cluster, as one node sees them, also without a leader. */
    public ClusterMembers membersAt(String endpoint) {
        MembersRequest request = MembersRequest.newBuilder().setLocal(true).build();
        return ClusterMembers.of(calls.callNode(endpoint, KvMethod.MEMBERS, request));
    }

    /**
     * Adds a member; best as a learner, which is promoted when it has caught up.
     *
     * @param ifVersion only if the membership is at this version; absent for any
     * @return the members after the change; unchanged if it is one already
     * @throws IllegalArgumentException if the number or the address belongs to another member
     */
    public ClusterMembers add(Member member, OptionalLong ifVersion) {
        return change(
                ifVersion,
                false,
                members -> {
                    for (Member known : members) {
                        if (known.id().equals(member.id())) {
                            requireSame(known, member);
                            return members;
                        }
                    }
                    List<Member> more = new ArrayList<>(members);
                    more.add(member);
                    return more;
                });
    }

    private static void requireSame(Member known, Member added) {
        boolean same =
                known.address().equals(added.address())
                        && known.clientAddress().equals(added.clientAddress());
        if (!same) {
            throw new IllegalArgumentException(
                    "node "
                            + known.id()
                            + " is a member already, at "
                            + known.address()
                            + " and "
                            + known.clientAddress());
        }
    }

    /**
     * Makes a member a voter. The engine first lets it catch up, for a limited time; if it is far
     * behind, wait for it before this call.
     *
     * @throws IllegalArgumentException if there is no such member
     */
    public ClusterMembers promote(NodeId node, OptionalLong ifVersion) {
        return change(ifVersion, false, members -> withRole(members, node, Member.Role.VOTER));
    }

    /** Makes a voter a learner again: it stays a member, and still gets every decision. */
    public ClusterMembers demote(NodeId node, OptionalLong ifVersion) {
        return demote(node, ifVersion, false);
    }

    /**
     * Makes a voter a learner again.
     *
     * @param forced whether to do so even if too many of the other voters are down to go on without
     *     it; otherwise this is refused
     */
    public ClusterMembers demote(NodeId node, OptionalLong ifVersion, boolean forced) {
        return change(ifVersion, forced, members -> withRole(members, node, Member.Role.LEARNER));
    }

    /** Removes a member; does nothing if the node is not a member. */
    public ClusterMembers remove(NodeId node, OptionalLong ifVersion) {
        return remove(node, ifVersion, false);
    }

    /**
     * Removes a member; does nothing if the node is not a member.
     *
     * @param forced whether to do so even if too many of the other voters are down to go on without
     *     it; otherwise this is refused
     */
    public ClusterMembers remove(NodeId node, OptionalLong ifVersion, boolean forced) {
        return change(
                ifVersion,
                forced,
                members -> {
                    List<Member> left = new ArrayList<>(members);
                    left.removeIf(member -> member.id().equals(node));
                    return left;
                });
    }

    /**
     * Changes the addresses of a member, on all nodes.
     *
     * @param address where its transport listens; absent if that stays
     * @param clientAddress where it serves clients; absent if that stays
     * @throws IllegalArgumentException if there is no such member
     */
    public ClusterMembers move(
            NodeId node,
            Optional<String> address,
            Optional<String> clientAddress,
            OptionalLong ifVersion) {
        return change(
                ifVersion,
                false,
                members ->
                        with(
                                members,
                                node,
                                member ->
                                        new Member(
                                                node,
                                                address.orElse(member.address()),
                                                clientAddress.orElse(member.clientAddress()),
                                                member.role())));
    }

    private static List<Member> withRole(List<Member> members, NodeId node, Member.Role role) {
        return with(
                members,
                node,
                member -> new Member(node, member.address(), member.clientAddress(), role));
    }

    private static List<Member> with(
            List<Member> members, NodeId node, UnaryOperator<Member> edit) {
        List<Member> changed = new ArrayList<>();
        boolean found = false;
        for (Member member : members) {
            boolean meant = member.id().equals(node);
            found |= meant;
            changed.add(meant ? edit.apply(member) : member);
        }
        if (!found) {
            throw new IllegalArgumentException("node " + node + " is not a member");
        }
        return changed;
    }

    /**
     * Changes the members until they are as requested. Each attempt starts from the current members
     * and takes effect only if they are still the same. So it never undoes another operator's
     * change, and it can be repeated when the outcome of an attempt is unknown.
     */
    private ClusterMembers change(
            OptionalLong ifVersion, boolean forced, UnaryOperator<List<Member>> edit) {
        long deadline = calls.deadline();
        boolean mayBeDone = false;
        for (int attempt = 1; ; attempt++) {
            ClusterMembers now = members(deadline, mayBeDone);
            List<Member> wanted = edit.apply(now.membership().members());
            if (wanted.equals(now.membership().members())) {
                return now;
            }
            requireVersion(now.membership().version(), ifVersion);
            try {
                ChangeMembersRequest request = request(now, wanted, forced);
                calls.write(KvMethod.CHANGE_MEMBERS, request, deadline);
            } catch (KvClientException e) {
                if (!RETRIABLE.contains(e.code()) || !calls.awaitRetry(attempt, deadline)) {
                    throw inDoubt(e, mayBeDone);
                }
                continue;
            } catch (OutcomeUnknownException e) {
                mayBeDone = true;
                if (!calls.awaitRetry(attempt, deadline)) {
                    throw e;
                }
                continue;
            }
            return members(calls.deadline(), true);
        }
    }

    /**
     * The members.
     *
     * @param mayBeDone whether a change of them was sent, so that a failure leaves its outcome open
     */
    private ClusterMembers members(long deadline, boolean mayBeDone) {
        try {
            return members(deadline);
        } catch (KvClientException e) {
            throw inDoubt(e, mayBeDone);
        }
    }

    private static RuntimeException inDoubt(KvClientException failure, boolean mayBeDone) {
        return mayBeDone
                ? new OutcomeUnknownException(String.valueOf(failure.getMessage()))
                : failure;
    }

    private static void requireVersion(long version, OptionalLong ifVersion) {
        if (ifVersion.isPresent() && ifVersion.getAsLong() != version) {
            throw new KvClientException(
                    KvErrorCode.STALE_MEMBERSHIP,
                    "the membership is at version "
                            + version
                            + ", not "
                            + ifVersion.getAsLong()
                            + "; look at it again and repeat");
        }
    }

    private static ChangeMembersRequest request(
            ClusterMembers now, List<Member> wanted, boolean forced) {
        ChangeMembersRequest.Builder request =
                ChangeMembersRequest.newBuilder()
                        .setExpectedVersion(now.membership().version())
                        .setForced(forced);
        for (Member member : wanted) {
            request.addMembers(
                    io.quorate.admin.v1.Member.newBuilder()
                            .setNode(member.id().value())
                            .setAddress(member.address())
                            .setClientAddress(member.clientAddress())
                            .setVotes(member.isVoter()));
        }
        return request.build();
    }

    /**
     * Hands leadership over.
     *
     * @param target the voter to lead; absent for the most up-to-date one
     * @return the new leader, if it is known
     */
    public Optional<NodeId> transferLeadership(Optional<NodeId> target) {
        TransferLeadershipRequest request =
                TransferLeadershipRequest.newBuilder()
                        .setTarget(target.map(NodeId::value).orElse(0))
                        .build();
        TransferLeadershipReply reply =
                calls.write(KvMethod.TRANSFER_LEADERSHIP, request, calls.deadline());
        return reply.getLeader() == 0
                ? Optional.empty()
                : Optional.of(NodeId.of(reply.getLeader()));
    }

    /** The engine of the cluster, as its leader sees it. */
    public ClusterEngine engine() {
        return new EngineCalls(calls).present(calls.deadline());
    }

    /**
     * Changes the engine of the running cluster; does nothing if it runs this engine with these
     * settings. Returns when the engine has started on the node that led. The leader waits 5 s for
     * members that do not answer, so the client's timeout should be longer.
     *
     * @param settings settings of the engine for all nodes; each takes the others from its config
     * @param without members that are down, and are not asked
     * @throws KvClientException if the engine stays; the message names the node and the reason
     */
    public ClusterEngine changeEngine(
            String engine, Map<String, String> settings, Set<NodeId> without) {
        ChangeEngineRequest.Builder request =
                ChangeEngineRequest.newBuilder().setEngine(engine).putAllSettings(settings);
        without.forEach(node -> request.addWithout(node.value()));
        return new EngineCalls(calls).change(request);
    }

    /** Lets the node at an endpoint take a snapshot of its state, and returns its position. */
    public long snapshotAt(String endpoint) {
        TakeSnapshotReply reply =
                calls.callNode(
                        endpoint, KvMethod.TAKE_SNAPSHOT, TakeSnapshotRequest.getDefaultInstance());
        return reply.getPosition();
    }

    /** Takes the parts of a backup, in their order. */
    public interface BackupReceiver {
        /**
         * @throws IOException ends the transfer, and {@link #backup} with it
         */
        void onPart(BackupPart part) throws IOException;
    }

    /**
     * Lets a node send its whole state. The received data is complete only when this method
     * returns. A node may take long to begin; the client waits as long as the node answers other
     * calls within the timeout.
     *
     * @param local true for the state that the node has; false for one with at least everything
     *     that was acknowledged before this call
     * @throws IOException if the receiver throws it
     * @throws KvClientException if the node refuses, or the transfer breaks off
     */
    public void backup(String endpoint, boolean local, BackupReceiver receiver) throws IOException {
        BackupRequest request = BackupRequest.newBuilder().setLocal(local).build();
        BackupParts parts = new BackupParts();
        KvStream stream =
                calls.connection(endpoint)
                        .open(KvMethod.BACKUP, request, BackupParts.PARTS_MAX, parts);
        try {
            // Fails if the node hangs.
            Runnable requireAnswer = () -> membersAt(endpoint);
            Optional<BackupPart> part = parts.next(calls.timeout(), requireAnswer);
            while (part.isPresent()) {
                receiver.onPart(part.get());
                stream.wake();
                part = parts.next(calls.timeout(), requireAnswer);
            }
        } catch (KvFailure failure) {
            throw AdminCalls.exception(endpoint, request, failure);
        } finally {
            stream.cancel();
        }
    }

    @Override
    public void close() {
        calls.close();
    }
}
