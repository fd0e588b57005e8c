package io.quorate.simulation.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ReadMode;
import io.quorate.api.StateMachine;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.ProgramId;
import io.quorate.kv.SessionCall;
import io.quorate.kv.etcd.program.EtcdProgram;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.StoreLoops;
import io.quorate.kv.etcd.store.StoreSettings;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.ProgramListener;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvRole;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.batch.CallLoop;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.QueryReply;
import io.quorate.kv.v1.QueryRequest;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimServer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/** One boot of a node: the real store and database on the simulated engine, and its clients. */
final class EtcdNode implements SimServer.Instance, KvNode, KvService, CallLoop {

    private static final ProgramId PROGRAM = new ProgramId(EtcdProgram.NAME, 1);
    private static final Failures FAILURES = new Failures(member -> "");
    private static final long TICK_MILLIS = 20;
    private static final int CALLS_MAX = 6;

    /** So small that a stalled stream soon makes its watchers read from the store. */
    private static final int BUFFER_BYTES = 96 << 10;

    private final EtcdWorld world;
    private final SimHost host;
    private final SimRandom random;
    private final VersionedStore state;
    private ConsensusEngine engine;
    private ReplicatedDatabase database;
    private EtcdStore store;
    private CompletableFuture<?> wakeUp = CompletableFuture.completedFuture(null);
    private int calls;

    EtcdNode(EtcdWorld world, SimHost host) {
        this.world = world;
        this.host = host;
        this.random = host.random("etcd");
        this.state = world.newStore();
    }

    SimHost host() {
        return host;
    }

    EtcdStore store() {
        return store;
    }

    @Override
    public StateMachine machine() {
        return new KvStateMachine(state);
    }

    @Override
    public void start(ConsensusEngine started) {
        engine = started;
        database =
                new ReplicatedDatabase(
                        engine, state, limits(), this::soon, this::soon, this::nowMillis);
        store =
                EtcdStore.start(
                        this,
                        new BufferLimit(BUFFER_BYTES, this::nanoTime),
                        new StoreSettings(Duration.ZERO, 0, Duration.ofMillis(300)),
                        new StoreLoops(this, this, this, () -> {}));
        tick();
    }

    private long nowMillis() {
        return EtcdWorld.START_MILLIS + host.worldMillis();
    }

    /** Hands a task to another thread or node, which is sometimes slow. */
    private void soon(Runnable task) {
        host.after(random.exponential(random.chance(0.05) ? 30_000_000 : 300_000), task);
    }

    private void tick() {
        host.after(TimeUnit.MILLISECONDS.toNanos(TICK_MILLIS), this::tick);
        long wakeMillis =
                state.programs().wakeTimes().getOrDefault(EtcdProgram.NAME, Long.MAX_VALUE);
        if (wakeMillis <= nowMillis() && wakeUp.isDone() && engine.status().leading()) {
            KvCommand.Run command =
                    LimitedCall.wakeUp(run(List.of()), ProgramContext.CHANGED_BYTES_MAX);
            wakeUp = database.execute(command, Optional.empty()).toCompletableFuture();
        }
        world.watchClients.forEach(client -> client.tick(this));
        if (!host.haveFaultsStopped()) {
            for (int i = random.chance(0.3) ? random.below(4) : 0;
                    i > 0 && calls < CALLS_MAX;
                    i--) {
                Request request = world.requests.next();
                if (request instanceof Request.Range range && random.chance(0.3)) {
                    readSerializably(range);
                } else {
                    call(request, false);
                }
            }
        } else if (calls == 0
                && world.model.compacted() < world.model.revision()
                && engine.status().leading()) {
            call(new Request.Compact(world.model.revision()), false);
        }
    }

    /** Often reads at the revision that another node has just returned, as Go's STM does. */
    private void readSerializably(Request.Range range) {
        call(
                random.chance(0.4)
                        ? new Request.Range(range.selection(), world.acknowledged())
                        : range,
                true);
    }

    private void call(Request request, boolean isSerializable) {
        calls++;
        world.call(this, request, isSerializable).whenComplete((nothing, failure) -> calls--);
    }

    private KvCommand.Run run(List<Bytes> arguments) {
        return new KvCommand.Run(PROGRAM, arguments, limits(), List.of());
    }

    /** Forwards a write to the node that it takes for the leader, beside the simulated network. */
    @Override
    public <Q extends Message, A extends Message> CompletionStage<A> call(
            KvMethod<Q, A> method, Q request) {
        CompletableFuture<A> answer = new CompletableFuture<>();
        EtcdNode server =
                engine.status()
                        .leader()
                        .filter(leader -> request instanceof WriteRequest)
                        .map(world.nodes::get)
                        .filter(node -> node.store != null)
                        .orElse(this);
        server.soon(
                () ->
                        server.serve(request)
                                .whenComplete(
                                        (reply, failure) ->
                                                soon(() -> complete(answer, reply, failure))));
        return answer;
    }

    // The reply has the type that belongs to the request.
    @SuppressWarnings("unchecked")
    private static <A> void complete(CompletableFuture<A> answer, Object reply, Throwable failure) {
        if (failure == null) {
            answer.complete((A) reply);
        } else {
            answer.completeExceptionally(FAILURES.of(failure));
        }
    }

    private CompletionStage<?> serve(Message request) {
        if (request instanceof QueryRequest query) {
            return database.query(
                            new ProgramCall(
                                    EtcdProgram.NAME,
                                    argumentsOf(query.getProgramCall().getArgumentsList())),
                            ReadMode.LINEARIZABLE)
                    .thenApply(reply -> QueryReply.newBuilder().setReply(Protos.of(reply)).build());
        }
        WriteRequest write = (WriteRequest) request;
        if (write.hasOpenSession()) {
            return database.execute(
                            new KvCommand.OpenSession(write.getOpenSession().getLeaseMillis()),
                            Optional.empty())
                    .thenApply(version -> WriteReply.newBuilder().setVersion(version).build());
        }
        SessionCall session =
                new SessionCall(
                        write.getSession().getSession(),
                        write.getSession().getSequence(),
                        write.getSession().getAcknowledged());
        return database.run(
                        LimitedCall.of(run(argumentsOf(write.getProgramCall().getArgumentsList()))),
                        Optional.of(session))
                .thenApply(
                        done -> WriteReply.newBuilder().setReply(Protos.of(done.reply())).build());
    }

    private static List<Bytes> argumentsOf(List<ByteString> arguments) {
        return arguments.stream().map(argument -> Bytes.wrap(argument.toByteArray())).toList();
    }

    @Override
    public <Q extends Message, A extends Message> KvStream open(
            KvMethod<Q, A> method, Q request, KvSink<A> sink) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Bytes> queryLocally(ProgramCall call, QueryPool pool) {
        return database.queryLocally(call, pool == QueryPool.WATCHES)
                .thenApplyAsync(Function.identity(), this::soon);
    }

    @Override
    public Runnable listen(String program, ProgramListener listener) {
        return state.programs().listen(program, listener);
    }

    @Override
    public KvService service() {
        return this;
    }

    @Override
    public Optional<KvFailure> refusal(KvCaller caller, KvRole needed, String what) {
        return Optional.empty();
    }

    @Override
    public KvLimits limits() {
        return KvLimits.DEFAULT;
    }

    @Override
    public StatusReply status() {
        return StatusReply.newBuilder().setNode(host.id().value()).build();
    }

    @Override
    public LongAdder calls() {
        return new LongAdder();
    }

    @Override
    public void execute(Runnable task) {
        host.after(0, task);
    }

    @Override
    public Future<?> schedule(Runnable task, long delay, TimeUnit unit) {
        CompletableFuture<Void> timer = new CompletableFuture<>();
        host.after(
                unit.toNanos(delay),
                () -> {
                    if (timer.complete(null)) {
                        task.run();
                    }
                });
        return timer;
    }

    @Override
    public long nanoTime() {
        return host.nanoTime();
    }
}
