package io.quorate.server.route;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.namespace.Tunnel;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.server.access.MethodRules;
import io.quorate.server.tunnel.v1.RelayedAnswer;
import io.quorate.server.tunnel.v1.RelayedRequest;
import io.quorate.support.Burst;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Makes native calls at another node, each through a tunnel of its own, to an {@link AcceptedCall}. */
record RelayedCalls(Function<KvMethod<?, ?>, Tunnel> tunnels) implements KvService {

    @Override
    public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
        CompletableFuture<A> answer = new CompletableFuture<>();
        open(method, request, new KvSink<A>() {
            @Override
            public boolean hasRoom() {
                return true;
            }

            @Override
            public void send(A reply) {
                answer.complete(reply);
            }

            @Override
            public void end() {}

            @Override
            public void fail(KvFailure failure) {
                answer.completeExceptionally(failure);
            }
        });
        return answer;
    }

    @Override
    public <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink) {
        Exchange<A> exchange = new Exchange<>(method, tunnels.apply(method), sink);
        Burst.run(() -> exchange.begin(request));
        return exchange;
    }

    /** The error for a call that has got no answer. */
    static KvFailure unanswered(KvMethod<?, ?> method, KvFailure why) {
        boolean mayChange = MethodRules.of(method).effect() == MethodRules.Effect.CHANGES;
        return mayChange && why.detail().getOutcomeUnknown()
                ? KvFailure.answer(
                        KvErrorCode.OUTCOME_UNKNOWN, "the outcome of the call is unknown: " + why.getMessage(), true)
                : KvFailure.answer(
                        why.detail().toBuilder().setOutcomeUnknown(false).build());
    }

    // The cast is safe: the parser of a message creates messages of the same type.
    @SuppressWarnings("unchecked")
    static <M extends Message> M parse(M type, ByteString bytes) throws InvalidProtocolBufferException {
        return (M) type.getParserForType().parseFrom(bytes);
    }

    /** One call. Only the tunnel's listener uses the sink's other methods than {@code hasRoom}. */
    private record Exchange<A extends Message>(KvMethod<?, A> method, Tunnel tunnel, KvSink<A> sink)
            implements Tunnel.Listener, KvStream {
        void begin(Message request) {
            tunnel.start(this);
            pauseIfFull();
            tunnel.send(Bytes.wrap(RelayedRequest.newBuilder()
                    .setMethod(method.name())
                    .setRequest(request.toByteString())
                    .build()
                    .toByteArray()));
        }

        private void pauseIfFull() {
            if (!sink.hasRoom()) {
                tunnel.setReading(false);
                // The sink's owner may have called between the check and the pause.
                wake();
            }
        }

        @Override
        public void wake() {
            if (sink.hasRoom()) {
                tunnel.setReading(true);
            }
        }

        @Override
        public void cancel() {
            tunnel.close();
        }

        @Override
        public void onMessage(Bytes message) {
            try {
                onAnswer(RelayedAnswer.parseFrom(message.asByteBuffer()));
            } catch (InvalidProtocolBufferException e) {
                tunnel.close();
                onFailure(KvFailure.answer(
                        KvErrorCode.INTERNAL, "the replica's answer cannot be read: " + e.getMessage(), true));
            }
        }

        private void onAnswer(RelayedAnswer answer) throws InvalidProtocolBufferException {
            if (answer.hasFailure()) {
                KvFailure failure = KvFailure.answer(ErrorDetail.parseFrom(answer.getFailure()));
                tunnel.close();
                sink.fail(failure);
            } else if (answer.hasEnd()) {
                tunnel.close();
                sink.end();
            } else {
                A reply = parse(method.reply(), answer.getReply());
                if (!method.isStream()) {
                    tunnel.close();
                }
                sink.send(reply);
                pauseIfFull();
            }
        }

        @Override
        public void onReady() {}

        @Override
        public void onClose() {
            onFailure(KvFailure.answer(KvErrorCode.UNAVAILABLE, "the replica has ended the call", true));
        }

        @Override
        public void onFailure(KvFailure failure) {
            sink.fail(unanswered(method, failure));
        }
    }
}
