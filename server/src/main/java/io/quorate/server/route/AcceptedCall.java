package io.quorate.server.route;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.KvAdmission;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.Overload;
import io.quorate.kv.protocol.namespace.Tunnel;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.server.thread.Scheduler;
import io.quorate.server.tunnel.v1.RelayedAnswer;
import io.quorate.server.tunnel.v1.RelayedRequest;
import io.quorate.support.Burst;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A native call that another node has relayed to this node's replica. Thread-safe. */
final class AcceptedCall implements Tunnel.Listener {
    private static final Map<String, KvMethod<?, ?>> METHODS = Stream.concat(
                    KvMethod.all().stream(), KvMethod.administration().stream())
            .collect(Collectors.toUnmodifiableMap(KvMethod::name, Function.identity()));

    private final Tunnel tunnel;
    private final KvCaller caller;
    private final KvAdmission admission;
    private final Scheduler scheduler;

    /** Counts the request while it runs, and a large reply until it is on its way. */
    private final BufferLimit.Share memory;

    private final CompletableFuture<KvStream> stream = new CompletableFuture<>();
    private volatile boolean isAnswered;
    private volatile boolean hasEnded;

    AcceptedCall(Tunnel tunnel, KvCaller caller, KvAdmission admission, BufferLimit buffers, Scheduler scheduler) {
        this.tunnel = tunnel;
        this.caller = caller;
        this.admission = admission;
        this.scheduler = scheduler;
        this.memory = buffers.open(() -> {});
    }

    @Override
    public void onMessage(Bytes message) {
        try {
            RelayedRequest request = RelayedRequest.parseFrom(message.asByteBuffer());
            KvMethod<?, ?> method = METHODS.get(request.getMethod());
            if (method == null) {
                refuse("the replica's node does not serve " + request.getMethod() + "; upgrade it");
            } else if (memory.tryAdd(message.size() + (method.isStream() ? 0L : BufferLimit.CALL_BYTES))) {
                serve(method, request.getRequest());
            } else {
                fail(Overload.MEMORY.detail());
            }
        } catch (InvalidProtocolBufferException e) {
            refuse("the request cannot be read: " + e.getMessage());
        }
    }

    private <Q extends Message, A extends Message> void serve(KvMethod<Q, A> method, ByteString encoded)
            throws InvalidProtocolBufferException {
        Q request = RelayedCalls.parse(method.request(), encoded);
        KvService service = admission.servedTo(caller, method, () -> hasEnded);
        if (method.isStream()) {
            stream.complete(service.open(method, request, new Replies<>()));
        } else {
            service.call(method, request).whenComplete(this::answer);
        }
    }

    private void answer(@Nullable Message reply, @Nullable Throwable failure) {
        if (reply == null) {
            fail(KvFailure.of(Objects.requireNonNull(failure)).detail());
        } else if (memory.tryAdd(reply.getSerializedSize())) {
            sendLast(RelayedAnswer.newBuilder().setReply(reply.toByteString()));
        } else {
            fail(Overload.MEMORY.insteadOf(reply));
        }
    }

    private void refuse(String why) {
        fail(KvFailure.answer(KvErrorCode.INVALID_OPERATION, why, false).detail());
    }

    private void fail(ErrorDetail why) {
        sendLast(RelayedAnswer.newBuilder().setFailure(why.toByteString()));
    }

    private void sendLast(RelayedAnswer.Builder answer) {
        Burst.run(() -> {
            send(answer);
            isAnswered = true;
            if (tunnel.isReady()) {
                end();
            }
        });
    }

    private void send(RelayedAnswer.Builder answer) {
        tunnel.send(Bytes.wrap(answer.build().toByteArray()));
    }

    @Override
    public void onReady() {
        if (isAnswered) {
            end();
        } else {
            withStream(KvStream::wake);
        }
    }

    @Override
    public void onClose() {
        end();
        withStream(KvStream::cancel);
    }

    @Override
    public void onFailure(KvFailure failure) {
        onClose();
    }

    private void end() {
        hasEnded = true;
        tunnel.close();
        memory.close();
    }

    /** The tunnel may call within a method of the sink, where the stream does not expect it. */
    private void withStream(Consumer<KvStream> action) {
        stream.thenAccept(opened -> scheduler.after(0, () -> action.accept(opened)));
    }

    private final class Replies<A extends Message> implements KvSink<A> {
        @Override
        public boolean hasRoom() {
            return !hasEnded && tunnel.isReady();
        }

        @Override
        public void send(A reply) {
            AcceptedCall.this.send(RelayedAnswer.newBuilder().setReply(reply.toByteString()));
        }

        @Override
        public void end() {
            sendLast(RelayedAnswer.newBuilder().setEnd(true));
        }

        @Override
        public void fail(KvFailure failure) {
            AcceptedCall.this.fail(failure.detail());
        }
    }
}
