package io.quorate.kv.protocol;

import com.google.protobuf.Message;
import io.quorate.admin.v1.BackupPart;
import io.quorate.admin.v1.BackupRequest;
import io.quorate.admin.v1.ChangeEngineRequest;
import io.quorate.admin.v1.ChangeMembersReply;
import io.quorate.admin.v1.ChangeMembersRequest;
import io.quorate.admin.v1.CreateNamespaceRequest;
import io.quorate.admin.v1.DeleteNamespaceReply;
import io.quorate.admin.v1.DeleteNamespaceRequest;
import io.quorate.admin.v1.Engine;
import io.quorate.admin.v1.FoundReply;
import io.quorate.admin.v1.FoundRequest;
import io.quorate.admin.v1.GetUsersRequest;
import io.quorate.admin.v1.ListNamespacesRequest;
import io.quorate.admin.v1.LoginReply;
import io.quorate.admin.v1.LoginRequest;
import io.quorate.admin.v1.MembersReply;
import io.quorate.admin.v1.MembersRequest;
import io.quorate.admin.v1.MovePlan;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.admin.v1.PlanMovesRequest;
import io.quorate.admin.v1.RejectCommandReply;
import io.quorate.admin.v1.RejectCommandRequest;
import io.quorate.admin.v1.SetUsersReply;
import io.quorate.admin.v1.StartMovesReply;
import io.quorate.admin.v1.TakeSnapshotReply;
import io.quorate.admin.v1.TakeSnapshotRequest;
import io.quorate.admin.v1.TransferLeadershipReply;
import io.quorate.admin.v1.TransferLeadershipRequest;
import io.quorate.admin.v1.UpdateNamespaceRequest;
import io.quorate.admin.v1.UploadBackupReply;
import io.quorate.admin.v1.UploadBackupRequest;
import io.quorate.admin.v1.UserTable;
import io.quorate.admin.wire.Role;
import io.quorate.kv.v1.ClusterHealthReply;
import io.quorate.kv.v1.ClusterHealthRequest;
import io.quorate.kv.v1.GetReply;
import io.quorate.kv.v1.GetRequest;
import io.quorate.kv.v1.ListColumnFamiliesReply;
import io.quorate.kv.v1.ListColumnFamiliesRequest;
import io.quorate.kv.v1.PingReply;
import io.quorate.kv.v1.PingRequest;
import io.quorate.kv.v1.QueryReply;
import io.quorate.kv.v1.QueryRequest;
import io.quorate.kv.v1.RangeReply;
import io.quorate.kv.v1.RangeRequest;
import io.quorate.kv.v1.ReadVersionReply;
import io.quorate.kv.v1.ReadVersionRequest;
import io.quorate.kv.v1.SetFaultReply;
import io.quorate.kv.v1.SetFaultRequest;
import io.quorate.kv.v1.StateReply;
import io.quorate.kv.v1.StateRequest;
import io.quorate.kv.v1.StatisticsReply;
import io.quorate.kv.v1.StatisticsRequest;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.kv.v1.TopReply;
import io.quorate.kv.v1.TopRequest;
import io.quorate.kv.v1.WatchReply;
import io.quorate.kv.v1.WatchRequest;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A method of the client protocol: one request, and either one reply or a stream of replies. The constants match
 * {@code quorate_kv.proto} and {@code quorate_admin.proto}.
 *
 * <p>A protocol without streams fetches one reply at a time, and builds each following request with {@link #next}.
 *
 * @param <Q> the request
 * @param <A> the reply
 */
public final class KvMethod<Q extends Message, A extends Message> {

    public static final KvMethod<WriteRequest, WriteReply> WRITE =
            call("Write", Role.WRITE, WriteRequest.getDefaultInstance(), WriteReply.getDefaultInstance());
    public static final KvMethod<ReadVersionRequest, ReadVersionReply> READ_VERSION = call(
            "ReadVersion", Role.READ, ReadVersionRequest.getDefaultInstance(), ReadVersionReply.getDefaultInstance());
    public static final KvMethod<GetRequest, GetReply> GET =
            call("Get", Role.READ, GetRequest.getDefaultInstance(), GetReply.getDefaultInstance());
    public static final KvMethod<RangeRequest, RangeReply> RANGE =
            call("Range", Role.READ, RangeRequest.getDefaultInstance(), RangeReply.getDefaultInstance());
    public static final KvMethod<RangeRequest, RangeReply> RANGE_STREAM = new KvMethod<>(
            "RangeStream",
            Role.READ,
            RangeRequest.getDefaultInstance(),
            RangeReply.getDefaultInstance(),
            RangePaging::after);
    public static final KvMethod<ListColumnFamiliesRequest, ListColumnFamiliesReply> LIST_COLUMN_FAMILIES = call(
            "ListColumnFamilies",
            Role.READ,
            ListColumnFamiliesRequest.getDefaultInstance(),
            ListColumnFamiliesReply.getDefaultInstance());
    public static final KvMethod<WatchRequest, WatchReply> WATCH = new KvMethod<>(
            "Watch",
            Role.READ,
            WatchRequest.getDefaultInstance(),
            WatchReply.getDefaultInstance(),
            (request, reply) -> Optional.of(request.toBuilder()
                    .setFromVersion(reply.getThroughVersion() + 1)
                    .build()));
    public static final KvMethod<StatusRequest, StatusReply> STATUS =
            call("Status", Role.MONITOR, StatusRequest.getDefaultInstance(), StatusReply.getDefaultInstance());
    public static final KvMethod<StatisticsRequest, StatisticsReply> STATISTICS = call(
            "Statistics", Role.MONITOR, StatisticsRequest.getDefaultInstance(), StatisticsReply.getDefaultInstance());
    public static final KvMethod<ClusterHealthRequest, ClusterHealthReply> CLUSTER_HEALTH = call(
            "ClusterHealth",
            Role.MONITOR,
            ClusterHealthRequest.getDefaultInstance(),
            ClusterHealthReply.getDefaultInstance());
    public static final KvMethod<PingRequest, PingReply> PING =
            call("Ping", Role.MONITOR, PingRequest.getDefaultInstance(), PingReply.getDefaultInstance());
    public static final KvMethod<SetFaultRequest, SetFaultReply> SET_FAULT =
            call("SetFault", Role.ADMIN, SetFaultRequest.getDefaultInstance(), SetFaultReply.getDefaultInstance());

    /**
     * Streams a node's state in chunks. The stream cannot be resumed by another call, so a protocol without streams
     * returns only the first chunk.
     */
    public static final KvMethod<StateRequest, StateReply> STATE = new KvMethod<>(
            "State",
            Role.NODE,
            StateRequest.getDefaultInstance(),
            StateReply.getDefaultInstance(),
            (request, reply) -> Optional.empty());

    public static final KvMethod<QueryRequest, QueryReply> QUERY =
            call("Query", Role.READ, QueryRequest.getDefaultInstance(), QueryReply.getDefaultInstance());

    public static final KvMethod<TopRequest, TopReply> TOP =
            call("Top", Role.MONITOR, TopRequest.getDefaultInstance(), TopReply.getDefaultInstance());

    // Administrative methods.
    public static final KvMethod<MembersRequest, MembersReply> MEMBERS =
            call("Members", Role.ADMIN, MembersRequest.getDefaultInstance(), MembersReply.getDefaultInstance());
    public static final KvMethod<ChangeMembersRequest, ChangeMembersReply> CHANGE_MEMBERS = call(
            "ChangeMembers",
            Role.ADMIN,
            ChangeMembersRequest.getDefaultInstance(),
            ChangeMembersReply.getDefaultInstance());
    public static final KvMethod<TransferLeadershipRequest, TransferLeadershipReply> TRANSFER_LEADERSHIP = call(
            "TransferLeadership",
            Role.ADMIN,
            TransferLeadershipRequest.getDefaultInstance(),
            TransferLeadershipReply.getDefaultInstance());
    public static final KvMethod<ChangeEngineRequest, Engine> CHANGE_ENGINE =
            call("ChangeEngine", Role.ADMIN, ChangeEngineRequest.getDefaultInstance(), Engine.getDefaultInstance());
    public static final KvMethod<TakeSnapshotRequest, TakeSnapshotReply> TAKE_SNAPSHOT = call(
            "TakeSnapshot",
            Role.ADMIN,
            TakeSnapshotRequest.getDefaultInstance(),
            TakeSnapshotReply.getDefaultInstance());
    public static final KvMethod<BackupRequest, BackupPart> BACKUP = new KvMethod<>(
            "Backup",
            Role.ADMIN,
            BackupRequest.getDefaultInstance(),
            BackupPart.getDefaultInstance(),
            (request, part) -> Optional.empty());

    public static final KvMethod<FoundRequest, FoundReply> FOUND =
            call("Found", Role.ADMIN, FoundRequest.getDefaultInstance(), FoundReply.getDefaultInstance());

    /** Only the admin port of an application serves this. */
    public static final KvMethod<RejectCommandRequest, RejectCommandReply> REJECT_COMMAND = call(
            "RejectCommand",
            Role.ADMIN,
            RejectCommandRequest.getDefaultInstance(),
            RejectCommandReply.getDefaultInstance());

    public static final KvMethod<GetUsersRequest, UserTable> GET_USERS =
            call("GetUsers", Role.ADMIN, GetUsersRequest.getDefaultInstance(), UserTable.getDefaultInstance());
    public static final KvMethod<UserTable, SetUsersReply> SET_USERS =
            call("SetUsers", Role.ADMIN, UserTable.getDefaultInstance(), SetUsersReply.getDefaultInstance());

    /** Turns a password into a token. Its caller needs no role. */
    public static final KvMethod<LoginRequest, LoginReply> LOGIN =
            call("Login", Role.MONITOR, LoginRequest.getDefaultInstance(), LoginReply.getDefaultInstance());

    public static final KvMethod<ListNamespacesRequest, NamespaceOverview> LIST_NAMESPACES = call(
            "ListNamespaces",
            Role.MONITOR,
            ListNamespacesRequest.getDefaultInstance(),
            NamespaceOverview.getDefaultInstance());
    public static final KvMethod<CreateNamespaceRequest, Namespace> CREATE_NAMESPACE = call(
            "CreateNamespace", Role.ADMIN, CreateNamespaceRequest.getDefaultInstance(), Namespace.getDefaultInstance());
    public static final KvMethod<UpdateNamespaceRequest, Namespace> UPDATE_NAMESPACE = call(
            "UpdateNamespace", Role.ADMIN, UpdateNamespaceRequest.getDefaultInstance(), Namespace.getDefaultInstance());
    public static final KvMethod<DeleteNamespaceRequest, DeleteNamespaceReply> DELETE_NAMESPACE = call(
            "DeleteNamespace",
            Role.ADMIN,
            DeleteNamespaceRequest.getDefaultInstance(),
            DeleteNamespaceReply.getDefaultInstance());
    public static final KvMethod<PlanMovesRequest, MovePlan> PLAN_MOVES =
            call("PlanMoves", Role.ADMIN, PlanMovesRequest.getDefaultInstance(), MovePlan.getDefaultInstance());
    public static final KvMethod<MovePlan, StartMovesReply> START_MOVES =
            call("StartMoves", Role.ADMIN, MovePlan.getDefaultInstance(), StartMovesReply.getDefaultInstance());
    public static final KvMethod<UploadBackupRequest, UploadBackupReply> UPLOAD_BACKUP = call(
            "UploadBackup",
            Role.ADMIN,
            UploadBackupRequest.getDefaultInstance(),
            UploadBackupReply.getDefaultInstance());

    private static final List<KvMethod<?, ?>> ALL = List.of(
            WRITE,
            READ_VERSION,
            GET,
            RANGE,
            RANGE_STREAM,
            LIST_COLUMN_FAMILIES,
            WATCH,
            STATUS,
            STATISTICS,
            CLUSTER_HEALTH,
            PING,
            SET_FAULT,
            STATE,
            QUERY,
            TOP);

    private static final List<KvMethod<?, ?>> ADMINISTRATION = List.of(
            MEMBERS,
            CHANGE_MEMBERS,
            TRANSFER_LEADERSHIP,
            CHANGE_ENGINE,
            TAKE_SNAPSHOT,
            BACKUP,
            FOUND,
            REJECT_COMMAND,
            GET_USERS,
            SET_USERS,
            LOGIN,
            LIST_NAMESPACES,
            CREATE_NAMESPACE,
            UPDATE_NAMESPACE,
            DELETE_NAMESPACE,
            PLAN_MOVES,
            START_MOVES,
            UPLOAD_BACKUP);

    private final String name;
    private final Role needs;
    private final Q request;
    private final A reply;
    private final @Nullable BiFunction<Q, A, Optional<Q>> next;

    private KvMethod(String name, Role needs, Q request, A reply, @Nullable BiFunction<Q, A, Optional<Q>> next) {
        this.name = name;
        this.needs = needs;
        this.request = request;
        this.reply = reply;
        this.next = next;
    }

    private static <Q extends Message, A extends Message> KvMethod<Q, A> call(
            String name, Role needs, Q request, A reply) {
        return new KvMethod<>(name, needs, request, reply, null);
    }

    /** The methods of {@code KvService}, in the order of {@code quorate_kv.proto}. */
    public static List<KvMethod<?, ?>> all() {
        return ALL;
    }

    /** The methods of {@code AdminService} in {@code quorate_admin.proto}. Not every protocol carries them. */
    public static List<KvMethod<?, ?>> administration() {
        return ADMINISTRATION;
    }

    /** The name in the protocol, such as {@code Write}. */
    public String name() {
        return name;
    }

    /** The role that callers of this method need, if nodes authenticate their callers. */
    public Role needs() {
        return needs;
    }

    /**
     * Whether the method reads or writes data. Internal.
     *
     * @hidden
     */
    public boolean isAboutData() {
        return needs == Role.READ || needs == Role.WRITE;
    }

    /** The default instance of the request type. */
    public Q request() {
        return request;
    }

    /** The default instance of the reply type. */
    public A reply() {
        return reply;
    }

    /** Whether the method returns a stream of replies. */
    public boolean isStream() {
        return next != null;
    }

    /**
     * The request that continues a stream after the given reply; empty if that reply was the last.
     *
     * @throws IllegalStateException if the method does not return a stream
     */
    public Optional<Q> next(Q previous, A lastReply) {
        if (next == null) {
            throw new IllegalStateException(name + " has one reply");
        }
        return next.apply(previous, lastReply);
    }

    @Override
    public String toString() {
        return name;
    }
}
