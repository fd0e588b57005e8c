package io.quorate.kv.client;

import com.google.protobuf.ByteString;
import io.quorate.admin.v1.BackupPart;
import io.quorate.admin.v1.ChangeEngineRequest;
import io.quorate.admin.v1.ChangeMembersReply;
import io.quorate.admin.v1.ChangeMembersRequest;
import io.quorate.admin.v1.FoundReply;
import io.quorate.admin.v1.FoundRequest;
import io.quorate.admin.v1.GetUsersRequest;
import io.quorate.admin.v1.LoginRequest;
import io.quorate.admin.v1.MembersReply;
import io.quorate.admin.v1.MembersRequest;
import io.quorate.admin.v1.RejectCommandRequest;
import io.quorate.admin.v1.TransferLeadershipReply;
import io.quorate.admin.v1.TransferLeadershipRequest;
import io.quorate.admin.v1.UserTable;
import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.internal.TypedText;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvToken;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Administers a cluster. Every method blocks. Not thread-safe.
 *
 * <p>A call that a node refuses throws a {@link KvClientException}; its code is {@code ADMIN_CLOSED} if the node does
 * not allow administration from this machine. A call that may have taken effect, and whose outcome cannot be
 * determined, throws an {@link OutcomeUnknownException}.
 */
public final class KvAdmin implements AutoCloseable {

    private static final Set<String> RETRIABLE =
            Set.of(KvErrorCode.STALE_MEMBERSHIP, KvErrorCode.NOT_LEADER, KvErrorCode.UNAVAILABLE);

    private final AdminCalls calls;

    private KvAdmin(AdminCalls calls) {
        this.calls = calls;
    }

    /** Creates a client. It connects when it is first used. */
    public static KvAdmin create(KvClientConfig config) {
        return new KvAdmin(new AdminCalls(new Calls(config)));
    }

    /**
     * Creates a client whose calls share one deadline.
     *
     * @param timeLeft evaluated when a call starts; the call uses this time if it is shorter than the configured
     *     timeout
     */
    public static KvAdmin create(KvClientConfig config, Supplier<Duration> timeLeft) {
        return new KvAdmin(new AdminCalls(new Calls(config, timeLeft)));
    }

    /** The members of the cluster, as its leader sees them. */
    public ClusterMembers members() {
        return members(calls.deadline());
    }

    private ClusterMembers members(long deadline) {
        MembersReply reply = calls.read(KvMethod.MEMBERS, MembersRequest.getDefaultInstance(), deadline);
        return ClusterMembers.of(reply);
    }

    /** The members of the cluster, as one node sees them. Works without a leader. */
    public ClusterMembers membersAt(String endpoint) {
        MembersRequest request = MembersRequest.newBuilder().setLocal(true).build();
        return ClusterMembers.of(calls.callNode(endpoint, KvMethod.MEMBERS, request));
    }

    /**
     * Adds a member. It is safest to add a learner, and to promote it once it has caught up.
     *
     * @param ifVersion makes the change only if the membership has this version; empty for any version
     * @return the members after the change; unchanged if the node is already a member
     * @throws IllegalArgumentException if the id or the address belongs to another member
     */
    public ClusterMembers add(Member member, OptionalLong ifVersion) {
        return change(ifVersion, false, members -> {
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
                known.address().equals(added.address()) && known.clientAddress().equals(added.clientAddress());
        if (!same) {
            throw new IllegalArgumentException("node "
                    + known.id()
                    + " is a member already, at "
                    + known.address()
                    + " and "
                    + known.clientAddress());
        }
    }

    /**
     * Promotes a member to a voter. The engine waits only a limited time for it to catch up, so if it is far behind,
     * wait for it before this call.
     *
     * @throws IllegalArgumentException if there is no such member
     */
    public ClusterMembers promote(NodeId node, OptionalLong ifVersion) {
        return change(ifVersion, false, members -> withRole(members, node, Member.Role.VOTER));
    }

    /** Demotes a voter to a learner. It remains a member, and still receives the log. */
    public ClusterMembers demote(NodeId node, OptionalLong ifVersion) {
        return demote(node, ifVersion, false);
    }

    /**
     * Demotes a voter to a learner.
     *
     * @param forced whether to proceed even if too few of the remaining voters are up to form a quorum; otherwise such
     *     a change is refused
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
     * @param forced whether to proceed even if too few of the remaining voters are up to form a quorum; otherwise such
     *     a change is refused
     */
    public ClusterMembers remove(NodeId node, OptionalLong ifVersion, boolean forced) {
        return change(ifVersion, forced, members -> {
            List<Member> left = new ArrayList<>(members);
            left.removeIf(member -> member.id().equals(node));
            return left;
        });
    }

    /**
     * Changes the addresses of a member, on all nodes.
     *
     * @param address the new address of its transport; empty to keep the old one
     * @param clientAddress the new address at which it serves clients; empty to keep the old one
     * @throws IllegalArgumentException if there is no such member
     */
    public ClusterMembers move(
            NodeId node, Optional<String> address, Optional<String> clientAddress, OptionalLong ifVersion) {
        return change(
                ifVersion,
                false,
                members -> with(
                        members,
                        node,
                        member -> new Member(
                                node,
                                address.orElse(member.address()),
                                clientAddress.orElse(member.clientAddress()),
                                member.role())));
    }

    private static List<Member> withRole(List<Member> members, NodeId node, Member.Role role) {
        return with(members, node, member -> new Member(node, member.address(), member.clientAddress(), role));
    }

    private static List<Member> with(List<Member> members, NodeId node, UnaryOperator<Member> edit) {
        List<Member> changed = new ArrayList<>();
        boolean found = false;
        for (Member member : members) {
            boolean matches = member.id().equals(node);
            found |= matches;
            changed.add(matches ? edit.apply(member) : member);
        }
        if (!found) {
            throw new IllegalArgumentException("node " + node + " is not a member");
        }
        return changed;
    }

    /**
     * Applies an edit to the membership with compare-and-set. Each attempt reads the current members, and takes effect
     * only if they are unchanged. So it never undoes another operator's change, and is safe to repeat after an unknown
     * outcome.
     */
    private ClusterMembers change(OptionalLong ifVersion, boolean forced, UnaryOperator<List<Member>> edit) {
        long deadline = calls.deadline();
        boolean mayHaveTakenEffect = false;
        for (int attempt = 1; ; attempt++) {
            ClusterMembers now = members(deadline, mayHaveTakenEffect);
            List<Member> wanted = edit.apply(now.membership().members());
            if (wanted.equals(now.membership().members())) {
                return now;
            }
            requireVersion(now.membership().version(), ifVersion);
            ChangeMembersReply reply;
            try {
                reply = calls.write(KvMethod.CHANGE_MEMBERS, request(now, wanted, forced), deadline);
            } catch (KvClientException e) {
                if (!RETRIABLE.contains(e.code()) || !calls.awaitRetry(attempt, deadline)) {
                    throw failureOfChange(e, mayHaveTakenEffect);
                }
                continue;
            } catch (OutcomeUnknownException e) {
                mayHaveTakenEffect = true;
                if (!calls.awaitRetry(attempt, deadline)) {
                    throw e;
                }
                continue;
            }
            Membership changed = new Membership(reply.getVersion(), wanted);
            return reply.getLeft() && hasOnlyEndpointLeft(changed)
                    ? now.after(changed)
                    : members(calls.deadline(), true);
        }
    }

    /**
     * Whether there is just one endpoint, and its node is gone and so cannot name the next leader. The node that has
     * answered a change may be another, to which that one redirected.
     */
    private boolean hasOnlyEndpointLeft(Membership members) {
        try {
            return calls.onlyEndpoint()
                    .filter(only -> !members.contains(membersAt(only).node()))
                    .isPresent();
        } catch (KvClientException e) {
            return true;
        }
    }

    /**
     * Reads the members during a change.
     *
     * @param mayHaveTakenEffect whether a change may have taken effect, so that a failure here means an unknown outcome
     */
    private ClusterMembers members(long deadline, boolean mayHaveTakenEffect) {
        try {
            return members(deadline);
        } catch (KvClientException e) {
            throw failureOfChange(e, mayHaveTakenEffect);
        }
    }

    private static RuntimeException failureOfChange(KvClientException failure, boolean mayHaveTakenEffect) {
        return mayHaveTakenEffect ? new OutcomeUnknownException(String.valueOf(failure.getMessage())) : failure;
    }

    private static void requireVersion(long version, OptionalLong ifVersion) {
        if (ifVersion.isPresent() && ifVersion.getAsLong() != version) {
            throw new KvClientException(
                    KvErrorCode.STALE_MEMBERSHIP,
                    "the membership is at version "
                            + version
                            + ", not "
                            + ifVersion.getAsLong()
                            + "; list the members again and retry");
        }
    }

    private static ChangeMembersRequest request(ClusterMembers now, List<Member> wanted, boolean forced) {
        ChangeMembersRequest.Builder request = ChangeMembersRequest.newBuilder()
                .setExpectedVersion(now.membership().version())
                .setForced(forced);
        for (Member member : wanted) {
            request.addMembers(io.quorate.admin.v1.Member.newBuilder()
                    .setNode(member.id().value())
                    .setAddress(member.address())
                    .setClientAddress(member.clientAddress())
                    .setVotes(member.isVoter()));
        }
        return request.build();
    }

    /**
     * Transfers leadership to another voter.
     *
     * @param target the voter that should lead; empty for the most up-to-date one
     * @return the new leader, if it is known
     */
    public Optional<NodeId> transferLeadership(Optional<NodeId> target) {
        TransferLeadershipRequest request = TransferLeadershipRequest.newBuilder()
                .setTarget(target.map(NodeId::value).orElse(0))
                .build();
        TransferLeadershipReply reply = calls.write(KvMethod.TRANSFER_LEADERSHIP, request, calls.deadline());
        return reply.getLeader() == 0 ? Optional.empty() : Optional.of(NodeId.of(reply.getLeader()));
    }

    /** The engine of the cluster, as its leader sees it. */
    public ClusterEngine engine() {
        return new EngineCalls(calls).current(calls.deadline());
    }

    /**
     * Changes the engine of the running cluster; does nothing if it already runs this engine with these settings.
     * Returns once the new engine has started on the former leader. The leader waits 5 s for members that do not
     * answer, so the client's timeout should be longer.
     *
     * @param settings engine settings for all nodes; each node takes the remaining settings from its config
     * @param without members that are down, whose consent is not required
     * @throws KvClientException if the engine was not changed; the message names the node and the reason
     */
    public ClusterEngine changeEngine(String engine, Map<String, String> settings, Set<NodeId> without) {
        ChangeEngineRequest.Builder request = ChangeEngineRequest.newBuilder()
                .setEngine(TypedText.word(engine))
                .putAllSettings(settings);
        without.forEach(node -> request.addWithout(node.value()));
        return new EngineCalls(calls).change(request);
    }

    /** The calls about namespaces. They end when this client is closed. */
    public KvNamespaces namespaces() {
        return new KvNamespaces(calls);
    }

    /** The users and policies that the cluster stores. */
    public UserTable users() {
        return calls.read(KvMethod.GET_USERS, GetUsersRequest.getDefaultInstance(), calls.deadline());
    }

    /**
     * Replaces the stored users and policies, and returns their new revision.
     *
     * @throws KvClientException with a {@linkplain KvClientException#isConflict conflict} if they have changed since
     *     the revision of {@code table}
     */
    public long setUsers(UserTable table) {
        return calls.write(KvMethod.SET_USERS, table, calls.deadline()).getRevision();
    }

    /**
     * Makes the node at an endpoint take a snapshot, and returns the snapshot's log position. It waits for as long as
     * the node makes progress, and gives up after a minute without any, or after the timeout if that is longer.
     */
    public long snapshotAt(String endpoint) {
        return longOperations(endpoint).snapshot();
    }

    private LongOperations longOperations(String endpoint) {
        Duration standstill = Collections.max(List.of(LongOperations.STANDSTILL, calls.timeout()));
        return longOperations(endpoint, new LongOperations.Patience(standstill, (node, operation) -> {}));
    }

    /**
     * The long calls to the node at an endpoint. They end when this client is closed. Internal.
     *
     * @hidden
     */
    public LongOperations longOperations(String endpoint, LongOperations.Patience patience) {
        return new LongOperations(calls, endpoint, patience);
    }

    /**
     * Lets the node at an endpoint begin a new, empty cluster as soon as a majority of the voters is up. Call it only
     * if the missing voters have no data.
     *
     * @param node the node that is meant, so that any other refuses; empty for whichever is there
     */
    public FoundReply foundAt(String endpoint, Optional<NodeId> node) {
        FoundRequest request = FoundRequest.newBuilder()
                .setNode(node.map(NodeId::value).orElse(0))
                .build();
        return calls.callNode(endpoint, KvMethod.FOUND, request);
    }

    /**
     * Has an application's replica {@linkplain io.quorate.api.GroupAdmin#rejectCommand reject the failed command} at
     * which it waits. <b>This may lose an acknowledged command.</b> The client's config should name only that replica.
     */
    public void rejectCommand(long position) {
        RejectCommandRequest request =
                RejectCommandRequest.newBuilder().setPosition(position).build();
        calls.write(KvMethod.REJECT_COMMAND, request, calls.deadline());
    }

    /**
     * Changes the stored users and policies, and returns them.
     *
     * @param change must keep the table's revision; it runs again after a concurrent change
     */
    public UserTable changeUsers(UnaryOperator<UserTable> change) {
        long deadline = calls.deadline();
        for (int attempt = 1; ; attempt++) {
            UserTable changed = change.apply(users());
            try {
                return changed.toBuilder().setRevision(setUsers(changed)).build();
            } catch (KvClientException e) {
                if (!e.isConflict() || !calls.awaitRetry(attempt, deadline)) {
                    throw e;
                }
            }
        }
    }

    /** The token for a stored user's password. It is valid as long as that password is. */
    public KvToken logIn(String user, Bytes password) {
        LoginRequest request = LoginRequest.newBuilder()
                .setUser(user)
                .setPassword(ByteString.copyFrom(password.asByteBuffer()))
                .build();
        return KvToken.shown(
                calls.write(KvMethod.LOGIN, request, calls.deadline()).getToken());
    }

    /** Receives the parts of a backup, in order. */
    public interface BackupReceiver {
        /** @throws IOException to abort the transfer; {@link #backup} rethrows it */
        void onPart(BackupPart part) throws IOException;
    }

    /**
     * Streams a node's complete state to a receiver. The data is complete only when this method returns. A node may
     * need a long time to start sending; the client waits while the node answers, unless the backup shows no progress
     * for {@link io.quorate.api.GroupAdmin#STANDSTILL_TIMEOUT}.
     *
     * @param local true for the state that the node currently has; false for a state that includes every write
     *     acknowledged before this call
     * @throws IOException if the receiver throws it
     * @throws KvClientException if the node refuses, or the transfer is interrupted
     */
    public void backup(String endpoint, boolean local, BackupReceiver receiver) throws IOException {
        longOperations(endpoint).backup(local, receiver);
    }

    @Override
    public void close() {
        calls.close();
    }
}
