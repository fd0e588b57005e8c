package io.quorate.server.forward;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.runtime.forward.ForwardLink;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.kv.BatchWrites;
import io.quorate.server.kv.Failures;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.thread.Scheduler;
import io.quorate.support.ReservedGroups;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the calls of one group to its leader over the peer transport, and serves those of the peers. Thread-safe.
 *
 * <p>A request is the length of a name (1 byte), that name, and the message. The name is that of a {@link KvMethod}, or
 * {@value #BATCH}. An answer is the byte 0 and the reply, or the byte 1 and an {@link ErrorDetail}.
 */
public final class PeerForwarding implements NodeService {
    /** The name for a write that goes to {@link BatchWrites}. */
    private static final String BATCH = "Batch";

    private static final long REPORT_POLL_MILLIS = 20;
    private static final int MESSAGE_BYTES_MAX = 64 << 10;
    private static final byte REPLY = 0;
    private static final byte FAILURE = 1;

    private static final Map<String, KvMethod<?, ?>> METHODS = KvMethod.all().stream()
            .filter(method -> !method.isStream())
            .collect(Collectors.toMap(KvMethod::name, method -> method));

    /** Needs no addresses, since the forwarding node names the leader to its caller itself. */
    private static final Failures FAILURES = new Failures(member -> "");

    /** What serves the forwarded calls at the leader. None of them forwards a call again. */
    public record Services(KvService calls, KvService batches, KvService dryRuns) {}

    private record Host(Transport transport, PeerDirectory peers, Scheduler scheduler) implements ForwardedCalls.Host {
        @Override
        public long boot() {
            return peers.ownBoot();
        }

        @Override
        public Optional<ForwardedCalls.Connection> connectionTo(NodeId peer) {
            for (PeerLink link : transport.links()) {
                if (link.peer().equals(peer) && link.connected()) {
                    return peers.bootOver(link).map(boot -> new ForwardedCalls.Connection(boot, link.connects()));
                }
            }
            return Optional.empty();
        }

        @Override
        public long nanoTime() {
            return scheduler.nanoTime();
        }

        @Override
        public void poll(Runnable task) {
            scheduler.after(ForwardedCalls.POLL_MILLIS, task);
        }
    }

    private final PeerDirectory peers;
    private final Scheduler scheduler;
    private final ForwardedCalls calls;
    private volatile @Nullable Services services;
    private volatile Consumer<NodeId> ofBatches = sender -> {};
    private boolean isStarted;
    private boolean isStopped;
    private CompletableFuture<Void> reportPoll = CompletableFuture.completedFuture(null);

    /** The calls of peers that have no answer yet, and one more until {@link #drain}. */
    private final AtomicInteger unanswered = new AtomicInteger(1);

    private final CompletableFuture<Void> drained = new CompletableFuture<>();

    public PeerForwarding(NodeConfig config, int group, Transport transport, PeerDirectory peers, Scheduler scheduler) {
        this(
                new PeerCalls.Route(config.cluster(), config.self(), transport, ReservedGroups.FORWARDED_CALLS + group),
                config.engineLimits().pendingBytesMax(),
                peers,
                scheduler);
    }

    PeerForwarding(PeerCalls.Route route, long pendingBytesMax, PeerDirectory peers, Scheduler scheduler) {
        Transport transport = route.transport();
        this.peers = peers;
        this.scheduler = scheduler;
        this.calls = new ForwardedCalls(
                new ForwardLink(route, new ForwardLink.Sizes(transport.carriedBytesMax(), MESSAGE_BYTES_MAX)),
                new Host(transport, peers, scheduler),
                pendingBytesMax,
                this::answer);
    }

    @Override
    public void start() {
        calls.start();
        isStarted = true;
    }

    /** Serves the calls of peers from now on; until then they are refused. */
    public void serve(Services local) {
        services = local;
    }

    /** Sets who is told the sender of each batch, before that is served. */
    public void onBatch(Consumer<NodeId> listener) {
        ofBatches = listener;
    }

    /** Refuses further calls of peers, and completes once the others are answered. */
    public CompletableFuture<Void> drain() {
        services = null;
        onAnswered();
        return drained;
    }

    private void onAnswered() {
        if (unanswered.decrementAndGet() <= 0) {
            drained.complete(null);
        }
    }

    /**
     * Completes when a call that could not be sent may be tried again. Empty unless the peer has yet to report its
     * boot, which a call must name.
     */
    synchronized Optional<CompletionStage<Void>> nextAttempt(NodeId peer) {
        if (isStopped || !peers.isReportPending(peer)) {
            return Optional.empty();
        }
        if (reportPoll.isDone()) {
            CompletableFuture<Void> poll = new CompletableFuture<>();
            scheduler.after(REPORT_POLL_MILLIS, () -> poll.complete(null));
            reportPoll = poll;
        }
        return Optional.of(reportPoll);
    }

    /** Calls the leader. The result fails only with a {@link KvFailure}. */
    public <Q extends Message, A extends Message> CompletableFuture<A> call(
            NodeId leader, KvMethod<Q, A> method, Q request, long timeoutNanos) {
        return call(leader, method, request, timeoutNanos, () -> false);
    }

    /** @param isObsolete whether to stop waiting for that leader */
    <Q extends Message, A extends Message> CompletableFuture<A> call(
            NodeId leader, KvMethod<Q, A> method, Q request, long timeoutNanos, BooleanSupplier isObsolete) {
        return call(leader, method.name(), request, method.reply(), timeoutNanos, isObsolete);
    }

    /** As {@link #call}, for a write that {@link BatchWrites#isBatch}. */
    CompletableFuture<WriteReply> writeBatch(
            NodeId leader, WriteRequest batch, long timeoutNanos, BooleanSupplier isObsolete) {
        return call(leader, BATCH, batch, KvMethod.WRITE.reply(), timeoutNanos, isObsolete);
    }

    private <A extends Message> CompletableFuture<A> call(
            NodeId leader, String name, Message request, A type, long timeoutNanos, BooleanSupplier isObsolete) {
        return calls.call(leader, encode((byte) name.length(), name, request), timeoutNanos, isObsolete)
                .handle((answer, failure) -> {
                    if (failure instanceof NoAnswer silence) {
                        throw KvFailure.silence(
                                KvErrorCode.UNAVAILABLE, String.valueOf(silence.getMessage()), silence.wasSent());
                    }
                    if (failure != null) {
                        throw FAILURES.of(failure);
                    }
                    if (answer.get(0) == FAILURE) {
                        throw KvFailure.answer(parse(ErrorDetail.getDefaultInstance(), answer, 1));
                    }
                    return parse(type, answer, 1);
                });
    }

    CompletionStage<Bytes> answer(NodeId from, Bytes request) {
        unanswered.incrementAndGet();
        return CompletableFuture.completedFuture(request)
                .thenCompose(call -> dispatch(from, call))
                .handle(this::encodeAnswer);
    }

    private CompletionStage<? extends Message> dispatch(NodeId from, Bytes request) {
        Services local = services;
        if (local == null) {
            throw new ConsensusError.NotLeader(Optional.empty()).asException();
        }
        int begin = 1 + request.get(0);
        String name = request.slice(1, begin).toUtf8();
        if (name.equals(BATCH)) {
            ofBatches.accept(from);
            return call(local.batches(), KvMethod.WRITE, request, begin);
        }
        KvMethod<?, ?> method = METHODS.get(name);
        if (method == null) {
            throw new ConsensusError.Invalid("the leader does not serve " + name + "; upgrade it").asException();
        }
        if (method != KvMethod.WRITE) {
            return call(local.calls(), method, request, begin);
        }
        WriteRequest write = parse(KvMethod.WRITE.request(), request, begin);
        return (write.hasDryRun() ? local.dryRuns() : local.calls()).call(KvMethod.WRITE, write);
    }

    private static <Q extends Message, A extends Message> CompletionStage<A> call(
            KvService service, KvMethod<Q, A> method, Bytes request, int begin) {
        return service.call(method, parse(method.request(), request, begin));
    }

    private Bytes encodeAnswer(@Nullable Message reply, @Nullable Throwable failure) {
        onAnswered();
        if (reply == null) {
            return encode(
                    FAILURE, "", FAILURES.of(Objects.requireNonNull(failure)).detail());
        }
        if (reply.getSerializedSize() < calls.bytesMax()) {
            return encode(REPLY, "", reply);
        }
        String problem = "the reply has "
                + reply.getSerializedSize()
                + " bytes, more than the transport between the nodes carries; call the leader itself";
        return encode(
                FAILURE,
                "",
                KvFailure.answer(KvErrorCode.INVALID_OPERATION, problem, reply instanceof WriteReply)
                        .detail());
    }

    private static Bytes encode(byte first, String name, Message message) {
        int begin = 1 + name.length();
        byte[] bytes = new byte[begin + message.getSerializedSize()];
        bytes[0] = first;
        Bytes.utf8(name).copyTo(bytes, 1);
        try {
            message.writeTo(CodedOutputStream.newInstance(bytes, begin, bytes.length - begin));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Bytes.wrap(bytes);
    }

    // The cast is safe: the parser of a message creates messages of the same type.
    @SuppressWarnings("unchecked")
    private static <M extends Message> M parse(M type, Bytes bytes, int begin) {
        try {
            return (M) type.getParserForType()
                    .parseFrom(bytes.slice(begin, bytes.size()).toByteArray());
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void stop() {
        if (isStarted) {
            calls.close();
        }
        CompletableFuture<Void> waiting;
        synchronized (this) {
            isStopped = true;
            waiting = reportPoll;
        }
        // The scheduler of a stopped replica drops its tasks.
        waiting.complete(null);
    }
}
