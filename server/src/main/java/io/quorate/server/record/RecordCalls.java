package io.quorate.server.record;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.batch.CallLoop;
import io.quorate.kv.protocol.batch.ProgramCalls;
import io.quorate.kv.v1.ProgramCall;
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

/** The calls of a {@link RecordProgram} that a node makes for itself. Thread-safe. */
public final class RecordCalls {

    private static final long PEER_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final QueryRequest query;
    private final NodeId self;
    private final KvGroup group;
    private final KvService own;
    private final CallLoop loop;
    private final ProgramCalls retrying;

    public RecordCalls(String program, KvGroup group, Supplier<Optional<String>> whyNobodyLeads) {
        this.query = QueryRequest.newBuilder()
                .setProgramCall(ProgramCall.newBuilder().setProgram(program))
                .build();
        this.self = group.node().config().self();
        this.group = group;
        this.own = group.forwardingFor(new MethodTable(new Failures(member -> "", whyNobodyLeads)), member -> "");
        this.loop = new SchedulerLoop(group.node().scheduler());
        this.retrying = new ProgramCalls(new LeaderFirst(), loop);
    }

    public boolean knowsLeader() {
        EngineStatus status = group.engine().status();
        return status.leading() || status.leader().isPresent();
    }

    /** One linearizable read of this node's own state. */
    public CompletionStage<StoredRecord> readHere() {
        return own.call(KvMethod.QUERY, query).thenApply(reply -> decode(reply.getReply()));
    }

    /** One linearizable read. */
    public CompletionStage<StoredRecord> readOnce() {
        return query().thenApply(reply -> decode(reply.getReply()));
    }

    /** A linearizable read, with retries. */
    public CompletionStage<StoredRecord> read() {
        return onLoop(() -> retrying.query(query.getProgramCall())).thenApply(RecordCalls::decode);
    }

    /**
     * Replaces the record of a revision, and returns the new one; empty if another change came first. Only one write
     * may run at a time.
     */
    public CompletionStage<OptionalLong> write(long revision, Message body) {
        ProgramCall call = query.getProgramCall().toBuilder()
                .addArguments(
                        ByteString.copyFrom(RecordProgram.revision(revision).asByteBuffer()))
                .addArguments(body.toByteString())
                .build();
        return onLoop(() -> retrying.write(call))
                .thenApply(reply -> reply.isEmpty()
                        ? OptionalLong.empty()
                        : OptionalLong.of(reply.asReadOnlyByteBuffer().getLong()));
    }

    /** Completes once each member has applied all earlier changes, or has failed to answer. */
    public CompletableFuture<Void> awaitMembers() {
        return CompletableFuture.allOf(group.engine().status().membership().members().stream()
                .map(Member::id)
                .filter(this::isPeer)
                .map(peer -> queryAt(peer).handle((reply, failure) -> peer))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Asks the leader first, so that a node that lags need not catch up before it serves. */
    private CompletionStage<QueryReply> query() {
        Optional<NodeId> leader = group.engine().status().leader().filter(this::isPeer);
        return leader.isPresent()
                ? queryAt(leader.get()).exceptionallyCompose(failure -> own.call(KvMethod.QUERY, query))
                : own.call(KvMethod.QUERY, query);
    }

    private boolean isPeer(NodeId node) {
        return !node.equals(self);
    }

    private CompletableFuture<QueryReply> queryAt(NodeId peer) {
        return group.peerForwarding().call(peer, KvMethod.QUERY, query, PEER_TIMEOUT_NANOS);
    }

    private <T> CompletionStage<T> onLoop(Supplier<CompletionStage<T>> call) {
        return CompletableFuture.supplyAsync(call, loop).thenCompose(Function.identity());
    }

    private static StoredRecord decode(ByteString record) {
        return StoredRecord.decode(record.asReadOnlyByteBuffer());
    }

    private final class LeaderFirst implements KvService {

        // The cast is safe: the only query is that of the record.
        @SuppressWarnings("unchecked")
        @Override
        public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
            return method == KvMethod.QUERY ? (CompletionStage<A>) query() : own.call(method, request);
        }

        @Override
        public <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink) {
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
