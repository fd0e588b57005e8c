package io.quorate.kv.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.MemoryKvStoreProvider;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.ProgramId;
import io.quorate.kv.SessionCall;
import io.quorate.kv.program.AttachmentListener;
import io.quorate.kv.program.BatchProgram;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.KeyListener;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.ProgramListener;
import io.quorate.kv.program.Programs;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvFrontEndProvider;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.StateExport;
import io.quorate.kv.protocol.WriteObstacle;
import io.quorate.kv.resp.program.RespProgram;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.program.wire.Text;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.QueryReply;
import io.quorate.kv.v1.QueryRequest;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A node around the real state machine, with a clock and faults that tests control. */
public class FakeNode implements KvNode, KvService {

    private static final MemoryKvStoreProvider STORES = new MemoryKvStoreProvider();

    /** Decides what happens to one call of the program; {@code run} applies it. */
    public interface Fault {
        CompletionStage<Message> inject(Supplier<CompletionStage<Message>> run);
    }

    public final VersionedStore store;

    /** The events that the program has emitted, the oldest first. */
    public final List<Event> events = new ArrayList<>();

    /** The steps of work of the program's last call or query. */
    public long lastSteps;

    final Deque<Fault> faults = new ArrayDeque<>();
    final Map<String, Role> tokens = new HashMap<>();
    final StatusReply.Builder status =
            StatusReply.newBuilder().setNode(1).setLeader(1).setCluster("test");
    Fault otherwise = Supplier::get;
    public long nowMillis = 1_800_000_000_000L;
    public int programCalls;
    public int changedBytesMax = ProgramContext.CHANGED_BYTES_MAX;

    /** Low limits, so that tests reach them quickly. */
    private CallLimits callLimits = new CallLimits(64 << 20, 1 << 29, KvLimits.DEFAULT.valueBytesMax());

    public int version = new RespProgram().version();
    long runningCall;
    ServingState state = ServingState.SERVING;
    CompletableFuture<Optional<WriteObstacle>> obstacle = CompletableFuture.completedFuture(Optional.empty());

    /** Whether replies come before their events, as at a follower that forwards its calls. */
    boolean lags;

    /** Whether the leader answers the queries of the service for batches. */
    boolean forwardsReads;

    /** Whether the running query is the leader's, so that this node's listeners hear nothing of it. */
    private boolean isAtLeader;

    /** Gets the argument of each call that goes through the log, one character for each byte. */
    Consumer<String> onWrite = units -> {};

    final List<ProgramListener> listeners = new CopyOnWriteArrayList<>();
    private final Deque<Consumer<ProgramListener>> unsent = new ArrayDeque<>();
    private final LongAdder calls = new LongAdder();

    /** A version of the program that records its work. */
    private final class Measured implements BatchProgram {
        private final BatchProgram program;

        Measured(KvProgram program) {
            this.program = (BatchProgram) program;
        }

        @Override
        public boolean takesLimits() {
            return program.takesLimits();
        }

        @Override
        public int count(Bytes requests) {
            return program.count(requests);
        }

        @Override
        public List<Bytes> split(Bytes reply, List<Integer> counts) {
            return program.split(reply, counts);
        }

        @Override
        public String name() {
            return program.name();
        }

        @Override
        public int version() {
            return program.version();
        }

        @Override
        public List<KvProgram> earlierVersions() {
            return program.earlierVersions().stream()
                    .<KvProgram>map(Measured::new)
                    .toList();
        }

        @Override
        public Bytes run(ProgramContext context, List<Bytes> arguments) {
            try {
                return program.run(context, arguments);
            } finally {
                lastSteps = context.work().steps();
            }
        }

        @Override
        public void wake(ProgramContext context) {
            program.wake(context);
        }

        @Override
        public void onExpired(ProgramContext context, String table, List<Bytes> keys) {
            program.onExpired(context, table, keys);
        }
    }

    private final class Recorder implements AttachmentListener, KeyListener {
        @Override
        public void onAttachment(long position, List<Bytes> pieces) {
            pass(listener -> {
                if (listener instanceof AttachmentListener interested) {
                    interested.onAttachment(position, pieces);
                }
            });
        }

        @Override
        public boolean wantsKeys() {
            return listeners.stream().anyMatch(each -> each instanceof KeyListener keys && keys.wantsKeys());
        }

        @Override
        public void onKeys(long position, String table, List<Bytes> keys) {
            pass(listener -> {
                if (listener instanceof KeyListener wanting && wanting.wantsKeys()) {
                    wanting.onKeys(position, table, keys);
                }
            });
        }

        private void pass(Consumer<ProgramListener> call) {
            if (isAtLeader) {
                return;
            }
            unsent.add(call);
            if (!lags) {
                catchUp();
            }
        }

        @Override
        public void onEvents(long position, List<Bytes> emitted) {
            emitted.stream()
                    .map(Event::decode)
                    .filter(event -> !(event instanceof Event.Expired || event instanceof Event.Enrolled))
                    .forEach(events::add);
            pass(listener -> listener.onEvents(position, emitted));
        }

        @Override
        public void onGap(long position) {}
    }

    /** Creates a further node of a cluster, which shares its state and has another leader. */
    FakeNode(FakeNode leader, int number) {
        store = leader.store;
        store.programs().listen(RespProgram.NAME, new Recorder());
        status.setNode(number);
    }

    public FakeNode() {
        store = new VersionedStore(
                STORES.open(new KvStoreContext(Path.of("unused"), KvLimits.DEFAULT, false, Settings.defaults(STORES))),
                KeptWindow.DEFAULT,
                Programs.of(new Measured(new RespProgram())));
        setCallLimits(callLimits);
        store.programs().listen(RespProgram.NAME, new Recorder());
        store.programs().setNextVersions(name -> Optional.of(new ProgramId(name, version)));
    }

    /**
     * Removes the recorded events, and returns them as {@code "CHANNEL PAYLOAD"} for a message, and as {@code "ready
     * DATABASE KEY"} for a key that may unblock clients.
     */
    public List<String> takeEvents() {
        List<String> taken = events.stream().map(FakeNode::describe).toList();
        events.clear();
        return taken;
    }

    private static String describe(Event event) {
        if (event instanceof Event.Message message) {
            return Text.of(message.channel()) + " " + Text.of(message.payload());
        }
        return event instanceof Event.Ready ready
                ? "ready " + ready.database() + " " + Text.of(ready.key())
                : event.toString();
    }

    @Override
    public Runnable listen(String program, ProgramListener listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Passes on the events that were held back while this node {@link #lags}, and stops lagging. */
    void catchUp() {
        lags = false;
        while (!unsent.isEmpty()) {
            listeners.forEach(unsent.remove());
        }
    }

    /** Drops the events that were held back, as a node does that installs a snapshot. */
    void skipEvents() {
        lags = false;
        unsent.clear();
        listeners.forEach(listener -> listener.onGap(store.appliedPosition()));
    }

    static CompletionStage<Message> failed(String code) {
        return CompletableFuture.failedStage(failure(code, code));
    }

    private static KvFailure failure(String code, String message) {
        return KvFailure.answer(ErrorDetail.newBuilder()
                .setCode(code)
                .setMessage(message)
                .setOutcomeUnknown(code.equals(KvErrorCode.OUTCOME_UNKNOWN))
                .build());
    }

    /** Advances the group's time by one tick, and then runs wake-ups until none is due. */
    public synchronized void tick(long millis) {
        nowMillis += millis;
        apply(new KvCommand.Tick(), Optional.empty());
        while (store.programs().wakeTimes().getOrDefault(RespProgram.NAME, Keyspace.NEVER) <= nowMillis) {
            KvOutcome outcome = apply(LimitedCall.wakeUp(command(List.of()), changedBytesMax), Optional.empty());
            if (outcome instanceof KvOutcome.Rejected rejected) {
                throw new KvException(rejected.error());
            }
        }
    }

    public KvOutcome run(List<Bytes> arguments, Optional<SessionCall> session) {
        KvProgram program = store.programs().available().all().get(new ProgramId(RespProgram.NAME, version));
        KvCommand.Run run = command(callLimits.passTo(program, arguments));
        return apply(version == 1 ? run : LimitedCall.of(run, changedBytesMax), session);
    }

    private KvCommand.Run command(List<Bytes> arguments) {
        return new KvCommand.Run(new ProgramId(RespProgram.NAME, version), arguments, limits(), List.of(NodeId.of(1)));
    }

    private KvOutcome apply(KvCommand.Action action, Optional<SessionCall> session) {
        return store.apply(List.of(
                        new PositionedCommand(store.appliedPosition() + 1, new KvCommand(action, session, nowMillis))))
                .get(0);
    }

    // Each request gets the reply of its method.
    @SuppressWarnings("unchecked")
    @Override
    public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
        return (CompletionStage<A>) answer(request);
    }

    @Override
    public KvService batchService() {
        KvService own = service();
        return new KvService() {
            @Override
            public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
                if (!forwardsReads || method != KvMethod.QUERY) {
                    return own.call(method, request);
                }
                isAtLeader = true;
                try {
                    return own.call(method, request);
                } finally {
                    isAtLeader = false;
                }
            }

            @Override
            public <Q extends Message, A extends Message> KvStream open(
                    KvMethod<Q, A> method, Q request, KvSink<A> sink) {
                return own.open(method, request, sink);
            }
        };
    }

    private synchronized CompletionStage<Message> answer(Message request) {
        if (request instanceof WriteRequest write && write.hasOpenSession()) {
            apply(new KvCommand.OpenSession(write.getOpenSession().getLeaseMillis()), Optional.empty());
            return CompletableFuture.completedStage(
                    WriteReply.newBuilder().setVersion(store.appliedPosition()).build());
        }
        if (request instanceof WriteRequest write && write.hasEndSession()) {
            apply(new KvCommand.EndSession(write.getEndSession().getSession()), Optional.empty());
            return CompletableFuture.completedStage(WriteReply.getDefaultInstance());
        }
        programCalls++;
        return (faults.isEmpty() ? otherwise : faults.remove()).inject(() -> execute(request));
    }

    private CompletionStage<Message> execute(Message request) {
        try {
            return CompletableFuture.completedStage(
                    request instanceof WriteRequest write ? write(write) : query((QueryRequest) request));
        } catch (KvException e) {
            ErrorDetail detail = failure(e.error().code(), e.error().message()).detail();
            return CompletableFuture.failedStage(KvFailure.answer(
                    detail.toBuilder().setRecorded(e.isRecorded()).build()));
        }
    }

    private Message write(WriteRequest request) {
        request.getProgramCall().getArgumentsList().forEach(units -> onWrite.accept(units.toString(ISO_8859_1)));
        KvOutcome outcome = run(
                bytes(request.getProgramCall().getArgumentsList()),
                Optional.of(request.getSession())
                        .filter(mark -> request.hasSession())
                        .map(mark -> new SessionCall(mark.getSession(), mark.getSequence(), mark.getAcknowledged())));
        if (outcome instanceof KvOutcome.Rejected rejected) {
            boolean isRecorded = rejected.error().code().startsWith(KvErrorCode.INVALID);
            throw new KvException(rejected.error(), isRecorded);
        }
        return WriteReply.newBuilder()
                .setReply(ByteString.copyFrom(
                        ((KvOutcome.Replied) outcome).reply().asByteBuffer()))
                .build();
    }

    private Message query(QueryRequest request) {
        Bytes reply = store.programs()
                .query(new ProgramCall("resp", bytes(request.getProgramCall().getArgumentsList())), limits(), 0);
        return QueryReply.newBuilder()
                .setReply(ByteString.copyFrom(reply.asByteBuffer()))
                .build();
    }

    private static List<Bytes> bytes(List<ByteString> strings) {
        return strings.stream().map(string -> Bytes.wrap(string.toByteArray())).toList();
    }

    @Override
    public <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<KvFailure> refusal(KvCaller caller, Role needed, String what) {
        Role role = tokens.isEmpty()
                ? Role.ADMIN
                : tokens.get(caller.token().map(KvToken::secret).orElse(""));
        if (role == null) {
            return Optional.of(failure(KvErrorCode.UNAUTHENTICATED, "unknown"));
        }
        return role.includes(needed) ? Optional.empty() : Optional.of(failure(KvErrorCode.PERMISSION_DENIED, what));
    }

    @Override
    public synchronized CompletionStage<Bytes> queryLocally(ProgramCall call, QueryPool pool) {
        return CompletableFuture.completedStage(store.programs().query(call, limits(), 0));
    }

    @Override
    public KvService service() {
        return this;
    }

    @Override
    public KvLimits limits() {
        return KvLimits.DEFAULT;
    }

    public void limitMemory(int bytes) {
        setCallLimits(callLimits.within(bytes));
    }

    public final void setCallLimits(CallLimits limits) {
        callLimits = limits;
        store.programs().setQueryLimits(limits);
    }

    @Override
    public CallLimits callLimits() {
        return callLimits;
    }

    @Override
    public long runningCall() {
        return runningCall;
    }

    @Override
    public synchronized StatusReply status() {
        return status.build();
    }

    @Override
    public LongAdder calls() {
        return calls;
    }

    @Override
    public CompletableFuture<Optional<WriteObstacle>> writeObstacle() {
        return obstacle;
    }

    @Override
    public ServingState servingState() {
        return state;
    }

    @Override
    public long roundTripNanos() {
        return 0;
    }

    @Override
    public long epoch() {
        return status().getEpoch();
    }

    @Override
    public CompletableFuture<ServingState> settledServingState() {
        return CompletableFuture.completedFuture(servingState());
    }

    @Override
    public KvStream export(StateExport export, KvSink<ByteString> sink) {
        throw new UnsupportedOperationException("this node exports no state");
    }

    @Override
    public Path scratchFolder() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    @Override
    public Settings settings(KvFrontEndProvider provider) {
        return Settings.defaults(provider);
    }
}
