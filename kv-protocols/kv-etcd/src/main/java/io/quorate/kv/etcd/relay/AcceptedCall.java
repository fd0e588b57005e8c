package io.quorate.kv.etcd.relay;

import com.google.protobuf.Message;
import io.quorate.kv.etcd.service.Call;
import io.quorate.kv.etcd.service.CallListener;
import io.quorate.kv.etcd.service.Destination;
import io.quorate.kv.etcd.service.EtcdMethod;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.SpooledReply;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.namespace.Tunnel;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A call that another node has relayed to this node's replica. */
final class AcceptedCall extends CallEnd implements Call {

    /** The call is ready for more replies while fewer bytes than this wait for the tunnel. */
    private static final int UNSENT_BYTES_MAX = 16 << 10;

    private final KvCaller caller;
    private final Destination replica;
    private final Function<String, Optional<EtcdMethod>> methods;
    private final AtomicLong unsentBytes = new AtomicLong();
    private volatile boolean requiresLeader;
    private volatile OptionalLong deadlineNanos = OptionalLong.empty();

    private final Queue<OutgoingReply> outbox = new ArrayDeque<>(1);
    private CallListener listener = request -> {};
    private @Nullable EtcdMethod method;
    private boolean isReadingSpool;

    /** Follows the replies of the outbox, and ends the call. */
    private @Nullable CallFrame last;

    AcceptedCall(
            Tunnel tunnel,
            Executor loop,
            BufferLimit buffers,
            KvCaller caller,
            Destination replica,
            Function<String, Optional<EtcdMethod>> methods) {
        super(tunnel, loop, buffers);
        this.caller = caller;
        this.replica = replica;
        this.methods = methods;
    }

    @Override
    void onFrame(CallFrame frame) throws IOException {
        switch (frame.kind()) {
            case OPEN -> open(frame);
            case GET ->
                replica.page(frame.body().toUtf8(), caller)
                        .whenComplete((page, failure) ->
                                finish(failure == null ? CallFrame.of(page) : CallFrame.of(EtcdException.of(failure))));
            case REQUEST -> onRequest(frame);
            case LAST_REQUEST -> listener.onLastRequest();
            default -> throw frame.unexpected();
        }
    }

    private void open(CallFrame frame) {
        requiresLeader = frame.flag();
        if (frame.number() > 0) {
            deadlineNanos = OptionalLong.of(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(frame.number()));
        }
        method = methods.apply(frame.body().toUtf8()).orElse(null);
        if (method == null) {
            refuse(new EtcdException(
                    EtcdException.Code.UNIMPLEMENTED,
                    "the node with the replica has no method " + frame.body().toUtf8()));
        } else if (memory.tryAdd(BufferLimit.CALL_BYTES)) {
            listener = replica.open(method, this);
        } else {
            refuse(EtcdException.tooManyRequests());
        }
    }

    private void onRequest(CallFrame frame) throws IOException {
        if (method == null) {
            throw frame.unexpected();
        }
        if (method.takesManyRequests() || memory.tryAdd(frame.body().size())) {
            serve(method.request().getParserForType().parseFrom(frame.body().asByteBuffer()));
        } else {
            refuse(EtcdException.tooManyRequests());
        }
    }

    /** A stream's requests stay in order, since it asks for the next only once it has got this one. */
    private void serve(Message request) {
        CompletableFuture<?> prepared = replica.prepareRelayed(request);
        if (prepared.isDone() && !prepared.isCompletedExceptionally()) {
            listener.onRequest(request);
            return;
        }
        prepared.whenComplete((done, failure) -> {
            if (failure == null) {
                later(() -> listener.onRequest(request));
            } else {
                fail(EtcdException.of(failure));
            }
        });
    }

    private void refuse(EtcdException error) {
        transmit(CallFrame.of(error));
        end();
    }

    @Override
    void onLost(KvFailure failure) {
        end();
    }

    @Override
    void onStalled() {
        if (!outbox.isEmpty()) {
            end();
        }
    }

    @Override
    void onEnded() {
        outbox.forEach(reply -> reply.spooled().close());
        outbox.clear();
        listener.onEnd();
    }

    @Override
    public KvCaller caller() {
        return caller;
    }

    @Override
    public boolean requiresLeader() {
        return requiresLeader;
    }

    @Override
    public boolean hasGivenUp() {
        OptionalLong deadline = deadlineNanos;
        return hasEnded() || isLost() || (deadline.isPresent() && System.nanoTime() - deadline.getAsLong() > 0);
    }

    @Override
    public void request(int count) {
        later(() -> transmit(CallFrame.of(CallFrame.Kind.CREDIT, count)));
    }

    @Override
    public boolean isReady() {
        return unsentBytes.get() < UNSENT_BYTES_MAX;
    }

    @Override
    public boolean send(Message reply) {
        return sendSpooled(reply, SpooledReply.NONE);
    }

    @Override
    public boolean sendSpooled(Message reply, SpooledReply spooled) {
        int size = reply.getSerializedSize();
        if (size <= BufferLimit.CALL_BYTES) {
            memory.add(size);
        } else if (!memory.tryAdd(size)) {
            return false;
        }
        OutgoingReply outgoing = new OutgoingReply(reply, spooled);
        unsentBytes.addAndGet(weight(outgoing));
        loop.execute(() -> {
            if (hasEnded()) {
                spooled.close();
            } else {
                outbox.add(outgoing);
                onRoom();
            }
        });
        return true;
    }

    /** A reply with lists makes the call not ready, however small its message is. */
    private static long weight(OutgoingReply reply) {
        return reply.size() + (reply.spooled().isEmpty() ? 0L : UNSENT_BYTES_MAX);
    }

    @Override
    public void complete() {
        finish(CallFrame.of(CallFrame.Kind.END, 0));
    }

    @Override
    public void fail(EtcdException error) {
        finish(CallFrame.of(error));
    }

    private void finish(CallFrame frame) {
        later(() -> {
            last = frame;
            onRoom();
        });
    }

    @Override
    void onRoom() {
        while (!isReadingSpool && !outbox.isEmpty() && canSend()) {
            memory.markProgress();
            if (outbox.element().hasLists()) {
                sendFromSpool(outbox.element());
            } else {
                sendFromHeap(outbox.element());
            }
        }
        if (last != null && outbox.isEmpty()) {
            transmit(last);
            end();
        }
    }

    private void sendFromSpool(OutgoingReply reply) {
        isReadingSpool = true;
        CompletableFuture.supplyAsync(reply::nextOfLists, reply.spooled().thread())
                .whenCompleteAsync(
                        (frame, failure) -> {
                            isReadingSpool = false;
                            if (failure == null) {
                                transmit(frame);
                                onRoom();
                            } else {
                                end();
                            }
                        },
                        this::later);
    }

    private void sendFromHeap(OutgoingReply reply) {
        CallFrame piece = reply.nextOfMessage();
        transmit(piece);
        if (piece.flag()) {
            long weight = weight(outbox.remove());
            reply.spooled().close();
            memory.add(-reply.size());
            long left = unsentBytes.addAndGet(-weight);
            if (left < UNSENT_BYTES_MAX && left + weight >= UNSENT_BYTES_MAX) {
                later(listener::onReady);
            }
        }
    }
}
