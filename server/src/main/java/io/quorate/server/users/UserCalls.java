package io.quorate.server.users;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.admin.v1.UserTable;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.batch.CallLoop;
import io.quorate.kv.protocol.batch.ProgramCalls;
import io.quorate.kv.v1.QueryReply;
import io.quorate.kv.v1.QueryRequest;
import io.quorate.server.group.KvGroup;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.thread.Scheduler;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** The calls of {@link UsersProgram} that a node makes for itself. Thread-safe. */
final class UserCalls {

    private static final long PEER_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final QueryRequest QUERY =
            QueryRequest.newBuilder().setProgramCall(UserRecords.READ).build();

    private final NodeId self;
    private final KvGroup group;
    private final KvService own;
    private final CallLoop loop;
    private final ProgramCalls retrying;

    UserCalls(KvGroup group, Supplier<Optional<String>> whyNobodyLeads) {
        this.self = group.node().config().self();
        this.group = group;
        this.own =
                group.forwardingFor(
                        new MethodTable(new Failures(member -> "", whyNobodyLeads)),
                        member -> "",
                        member -> "");
        this.loop = new SchedulerLoop(group.node().scheduler());
        this.retrying = new ProgramCalls(new LeaderFirst(), loop);
    }

    boolean knowsLeader() {
        EngineStatus status = group.engine().status();
        return status.leading() || status.leader().isPresent();
    }

    /** One linearizable read of this node's own state. */
    CompletionStage<UserTable> readHere() {
        return own.call(KvMethod.QUERY, QUERY).thenApply(reply -> table(reply.getReply()));
    }

    /** One linearizable read. */
    CompletionStage<UserTable> readOnce() {
        return query().thenApply(reply -> table(reply.getReply()));
    }

    /** A linearizable read, with retries. */
    CompletionStage<UserTable> read() {
        return onLoop(() -> retrying.query(UserRecords.READ)).thenApply(UserCalls::table);
    }

    /**
     * Stores a table, and returns its new revision; empty if another change came first. Only one
     * write may run at a time.
     */
    CompletionStage<OptionalLong> write(UserTable table) {
        return onLoop(() -> retrying.write(UserRecords.write(table)))
                .thenApply(
                        reply ->
                                reply.isEmpty()
                                        ? OptionalLong.empty()
                                        : OptionalLong.of(reply.asReadOnlyByteBuffer().getLong()));
    }

    /** Completes once each member has applied all earlier changes, or has failed to answer. */
    CompletableFuture<Void> awaitMembers() {
        return CompletableFuture.allOf(
                group.engine().status().membership().members().stream()
                        .map(Member::id)
                        .filter(this::isReachablePeer)
                        .map(peer -> queryAt(peer).handle((reply, failure) -> peer))
                        .toArray(CompletableFuture<?>[]::new));
    }

    /** Asks the leader first, so that a node that lags need not catch up before it serves. */
    private CompletionStage<QueryReply> query() {
        Optional<NodeId> leader = group.engine().status().leader().filter(this::isReachablePeer);
        return leader.isPresent()
                ? queryAt(leader.get())
                        .exceptionallyCompose(failure -> own.call(KvMethod.QUERY, QUERY))
                : own.call(KvMethod.QUERY, QUERY);
    }

    private boolean isReachablePeer(NodeId node) {
        return !node.equals(self) && group.peerForwarding().reaches(node);
    }

    private CompletableFuture<QueryReply> queryAt(NodeId peer) {
        return group.peerForwarding().call(peer, KvMethod.QUERY, QUERY, PEER_TIMEOUT_NANOS);
    }

    private <T> CompletionStage<T> onLoop(Supplier<CompletionStage<T>> call) {
        return CompletableFuture.supplyAsync(call, loop).thenCompose(Function.identity());
    }

    private static UserTable table(ByteString record) {
        return UserRecords.table(record.asReadOnlyByteBuffer());
    }

    private final class LeaderFirst implements KvService {

        // The cast is safe: the only query is QUERY.
        @SuppressWarnings("unchecked")
        @Override
        public <Q extends Message, A extends Message> CompletionStage<A> call(
                KvMethod<Q, A> method, Q request) {
            return method == KvMethod.QUERY
                    ? (CompletionStage<A>) query()
                    : own.call(method, request);
        }

        @Override
        public <Q extends Message, A extends Message> KvStream open(
                KvMethod<Q, A> method, Q request, KvSink<A> sink) {
            return own.open(method, request, sink);
        }
    }

    private record SchedulerLoop(Scheduler scheduler) implements CallLoop {

        @Override
        public void execute(Runnable task) {
            scheduler.after(0, task);
        }

        @Override
        public Future<?> schedule(Runnable task, long delay, TimeUnit unit) {
            FutureTask<Boolean> cancellable = new FutureTask<>(task, true);
            scheduler.after(unit.toMillis(delay), cancellable);
            return cancellable;
        }

        @Override
        public long nanoTime() {
            return scheduler.nanoTime();
        }
    }
}
