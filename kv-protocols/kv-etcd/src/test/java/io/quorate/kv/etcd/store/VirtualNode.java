package io.quorate.kv.etcd.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.etcd.PartialNode;
import io.quorate.kv.etcd.program.EtcdProgram;
import io.quorate.kv.etcd.program.StoredRows;
import io.quorate.kv.etcd.v3.CompactionRequest;
import io.quorate.kv.etcd.v3.DeleteRangeRequest;
import io.quorate.kv.etcd.v3.LeaseGrantRequest;
import io.quorate.kv.etcd.v3.PutRequest;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.etcd.v3.TxnRequest;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.ProgramListener;
import io.quorate.kv.program.Programs;
import io.quorate.kv.program.Scan;
import io.quorate.kv.program.Work;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.batch.CallLoop;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.kv.v1.QueryReply;
import io.quorate.kv.v1.QueryRequest;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.testkit.kv.ProgramDriver;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** A store on the real state machine in memory, with one thread and a clock that the test moves. */
final class VirtualNode implements PartialNode, KvService, CallLoop {

    private record Timer(long nanos, long sequence, FutureTask<?> task) {}

    final BufferLimit buffers;
    final EtcdStore store;
    final ProgramDriver driver = new ProgramDriver(Programs.of(new MeteredProgram()));

    /** The work of all queries, in the steps of {@link Work}. */
    long querySteps;

    /** The most work that a call or a wake-up has done. */
    long callStepsMax;

    int writeCalls;

    /** All calls of the service, also those that are not answered. */
    int attempts;

    /** If set, the service answers no call. */
    boolean isSilent;

    /** If set, it answers the queries of the service for batches, as while this node is behind. */
    VirtualNode leader;

    ServingState servingState = ServingState.SERVING;

    /** The work after which a call fails. */
    long callStepsLimit = Work.CALL_STEPS_MAX;

    /** Runs after each call through the log. */
    Runnable afterCall = () -> {};

    /** If set, all calls through the log fail with it. */
    KvFailure writeFailure;

    private final PriorityQueue<Timer> timers =
            new PriorityQueue<>(Comparator.comparingLong(Timer::nanos).thenComparingLong(Timer::sequence));
    private long nanos;
    private long sequence;

    VirtualNode() {
        this(StoreSettings.DEFAULT, 256 << 20);
    }

    VirtualNode(StoreSettings settings, long bufferBytes) {
        this(settings, bufferBytes, NamespaceRouter.DEFAULT);
    }

    VirtualNode(StoreSettings settings, long bufferBytes, String namespace) {
        this.buffers = new BufferLimit(bufferBytes, this::nanoTime);
        StoreLoops loops = new StoreLoops(this, this, this, () -> {});
        this.store = namespace.equals(NamespaceRouter.DEFAULT)
                ? EtcdStore.start(this, buffers, settings, loops)
                : EtcdStore.startAsleep(namespace, this, buffers, settings, loops.lend());
    }

    static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }

    static PutRequest.Builder putOf(String key, String value) {
        return PutRequest.newBuilder().setKey(text(key)).setValue(text(value));
    }

    static ByteString endOf(String prefix) {
        return ByteString.copyFrom(
                Scan.prefix(Bytes.utf8(prefix)).end().orElseThrow().toByteArray());
    }

    static RangeRequest.Builder prefix(String prefix) {
        return RangeRequest.newBuilder().setKey(text(prefix)).setRangeEnd(endOf(prefix));
    }

    static DeleteRangeRequest.Builder deletionOf(String prefix) {
        return DeleteRangeRequest.newBuilder().setKey(text(prefix)).setRangeEnd(endOf(prefix));
    }

    static String numbered(String prefix, int number) {
        return prefix + Integer.toString(10_000_000 + number).substring(1);
    }

    long put(String key, String value) {
        return await(store.put(putOf(key, value).build(), EtcdStore.PATIENT))
                .getHeader()
                .getRevision();
    }

    /** Puts numbered keys, in transactions of 100. */
    void fill(String prefix, int keys, String value, long lease) {
        for (int first = 0; first < keys; first += 100) {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            for (int i = first; i < Math.min(keys, first + 100); i++) {
                txn.addSuccessBuilder()
                        .setRequestPut(putOf(numbered(prefix, i), value).setLease(lease));
            }
            await(store.txn(txn.build()));
        }
    }

    RangeResponse range(RangeRequest.Builder request) {
        return await(store.range(request.build()));
    }

    long count(String prefix) {
        return range(prefix(prefix).setCountOnly(true)).getCount();
    }

    long grant(long seconds) {
        return await(store.leaseGrant(
                        LeaseGrantRequest.newBuilder().setTTL(seconds).build(), EtcdStore.PATIENT))
                .getID();
    }

    void compact(long revision) {
        await(store.compact(
                CompactionRequest.newBuilder()
                        .setRevision(revision)
                        .setPhysical(true)
                        .build(),
                EtcdStore.PATIENT));
    }

    /** The number of rows in the program's tables. */
    long rows() {
        return StoredRows.of(driver).size();
    }

    /** Lets time pass until a call is answered, and throws its error. */
    <R> R await(CompletableFuture<R> call) {
        settle();
        for (int i = 0; i < 1_000 && !call.isDone(); i++) {
            pass(Duration.ofMillis(20));
        }
        assertThat(call).isDone();
        try {
            return call.join();
        } catch (CompletionException e) {
            throw EtcdException.of(e);
        }
    }

    /** How many tasks wait for their time. */
    long timerCount() {
        return timers.stream().filter(timer -> !timer.task().isCancelled()).count();
    }

    /** Runs all tasks that are due. */
    void settle() {
        while (!timers.isEmpty() && timers.element().nanos() <= nanos) {
            FutureTask<?> task = timers.remove().task();
            task.run();
            if (!task.isCancelled()) {
                requireSuccess(task);
            }
        }
    }

    private static void requireSuccess(Future<?> done) {
        try {
            done.get();
        } catch (ExecutionException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Lets time pass in steps, so that wake-ups are on time. */
    void pass(Duration time) {
        for (long left = time.toMillis(); left > 0; left -= 100) {
            jump(Duration.ofMillis(Math.min(100, left)));
        }
    }

    /** Lets time pass at once, as during an outage. */
    void jump(Duration time) {
        nanos += time.toNanos();
        driver.pass(time);
        settle();
    }

    private final class MeteredProgram implements KvProgram {
        private final EtcdProgram program = new EtcdProgram();

        @Override
        public String name() {
            return program.name();
        }

        @Override
        public Bytes run(ProgramContext context, List<Bytes> arguments) {
            boolean isQuery = arguments.get(0).equals(EtcdProgram.READ);
            if (!isQuery) {
                context.work().allow(callStepsLimit);
            }
            Bytes reply = program.run(context, arguments);
            querySteps += isQuery ? context.work().steps() : 0;
            callStepsMax = Math.max(callStepsMax, isQuery ? 0 : context.work().steps());
            return reply;
        }

        @Override
        public void wake(ProgramContext context) {
            program.wake(context);
            callStepsMax = Math.max(callStepsMax, context.work().steps());
        }
    }

    @Override
    public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
        attempts++;
        return isSilent
                ? new CompletableFuture<>()
                : CompletableFuture.supplyAsync(() -> answer(method, request), this);
    }

    // The reply has the type that belongs to the request.
    @SuppressWarnings("unchecked")
    private <Q extends Message, A extends Message> A answer(KvMethod<Q, A> method, Q request) {
        return (A) method.reply().getClass().cast(serve(request));
    }

    private Message serve(Message request) {
        if (request instanceof QueryRequest query) {
            try {
                Bytes reply = query(callOf(query.getProgramCall().getArgumentsList()));
                return QueryReply.newBuilder().setReply(Messages.proto(reply)).build();
            } catch (KvException e) {
                throw KvFailure.answer(e.error().code(), e.error().message(), false);
            }
        }
        WriteRequest write = (WriteRequest) request;
        if (writeFailure != null) {
            throw writeFailure;
        }
        if (!write.hasProgramCall()) {
            return WriteReply.newBuilder().setVersion(1).build();
        }
        writeCalls++;
        try {
            Bytes reply = driver.call(callOf(write.getProgramCall().getArgumentsList()));
            afterCall.run();
            return WriteReply.newBuilder()
                    .setVersion(driver.store().version())
                    .setReply(Messages.proto(reply))
                    .build();
        } catch (KvException e) {
            throw KvFailure.answer(e.error().code(), e.error().message(), false);
        }
    }

    private static ProgramCall callOf(List<ByteString> arguments) {
        return new ProgramCall(
                EtcdProgram.NAME, arguments.stream().map(Messages::bytes).toList());
    }

    Bytes query(ProgramCall call) {
        return driver.store().programs().query(call, limits(), 0);
    }

    @Override
    public CompletionStage<Bytes> queryLocally(ProgramCall call, QueryPool pool) {
        return CompletableFuture.supplyAsync(() -> query(call), this);
    }

    @Override
    public Runnable listen(String program, ProgramListener listener) {
        return driver.store().programs().listen(program, listener);
    }

    @Override
    public <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink) {
        throw new UnsupportedOperationException();
    }

    @Override
    public KvService service() {
        return this;
    }

    @Override
    public KvService batchService() {
        return new KvService() {
            @Override
            public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
                boolean isForLeader = leader != null && method == KvMethod.QUERY;
                return isForLeader
                        ? CompletableFuture.supplyAsync(() -> leader.answer(method, request), VirtualNode.this)
                        : VirtualNode.this.call(method, request);
            }

            @Override
            public <Q extends Message, A extends Message> KvStream open(
                    KvMethod<Q, A> method, Q request, KvSink<A> sink) {
                throw new UnsupportedOperationException();
            }
        };
    }

    @Override
    public Optional<KvFailure> refusal(KvCaller caller, Role needed, String what) {
        return Optional.empty();
    }

    @Override
    public KvLimits limits() {
        return KvLimits.DEFAULT;
    }

    @Override
    public StatusReply status() {
        return StatusReply.newBuilder()
                .setCluster("test")
                .setNode(7)
                .setEpoch(3)
                .build();
    }

    @Override
    public ServingState servingState() {
        return servingState;
    }

    @Override
    public LongAdder calls() {
        return new LongAdder();
    }

    @Override
    public void execute(Runnable task) {
        schedule(task, 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public Future<?> schedule(Runnable task, long delay, TimeUnit unit) {
        FutureTask<?> future = new FutureTask<>(task, null);
        timers.add(new Timer(nanos + unit.toNanos(delay), sequence++, future));
        return future;
    }

    @Override
    public long nanoTime() {
        return nanos;
    }
}
