package io.quorate.kv.grpc;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.quorate.admin.wire.BatchCodec;
import io.quorate.api.Bytes;
import io.quorate.fuzz.EmptyService;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.fuzz.Samples;
import io.quorate.kv.protocol.Callbacks;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.Overload;
import io.quorate.kv.v1.AnswerBatch;
import io.quorate.kv.v1.CallBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Both ends of the gRPC stream that carries many calls. They decode its batches by hand. */
public final class GrpcCallParsers {

    /** Protobuf's groups, each within the last. */
    private static final Bytes NESTED = Parts.hex("7b".repeat(100_000));

    private GrpcCallParsers() {}

    public static Parser calls() {
        return Parser.of(GrpcCallParsers::batchesOfCalls, GrpcCallParsers::serve)
                .withExtremes(NESTED)
                .withDamagedMax(3_000);
    }

    private static List<Bytes> batchesOfCalls() {
        List<Bytes> batches = new ArrayList<>();
        for (KvMethod<?, ?> method : KvMethod.all()) {
            CallBatch.Builder batch = CallBatch.newBuilder();
            for (Message request : Samples.messagesLike(method.request())) {
                batch.addCallsBuilder()
                        .setId(batch.getCallsCount())
                        .setMethod(method.name())
                        .setTimeoutMillis(9)
                        .setRequest(request.toByteString());
            }
            batches.add(Bytes.wrap(batch.build().toByteArray()));
        }
        return batches;
    }

    private static NodeEnd serve(Bytes batch) {
        ClientBudget budget = ClientBudget.of(FrontEndLimits.DEFAULT);
        KvCaller caller = KvCaller.ofPeer(null, null);
        NodeEnd stream = new NodeEnd();
        ServedConnection connection =
                new ServedConnection(caller, budget.addPort().accept(() -> {}).orElseThrow(), budget);
        new ServedCalls(
                        stream,
                        ImmediateEventExecutor.INSTANCE,
                        (who, method) -> new EmptyService(),
                        caller,
                        connection,
                        ended -> {})
                .onMessage(batch.toByteArray());
        return Parser.required(Optional.of(stream).filter(end -> !end.isClosed));
    }

    public static Parser answers() {
        List<StreamedAnswer> answers = List.of(
                StreamedAnswer.reply(
                        1, Samples.messagesLike(KvMethod.GET.reply()).get(0)),
                StreamedAnswer.failure(2, Overload.MEMORY.detail()),
                StreamedAnswer.alone(3));
        return Parser.of(
                        () -> List.of(
                                Bytes.wrap(BatchCodec.write(answers)),
                                Bytes.wrap(AnswerBatch.newBuilder()
                                        .setEndsAfter(3)
                                        .build()
                                        .toByteArray())),
                        batch -> {
                            ClientEnd channel = new ClientEnd();
                            CallStream.open(channel, new EmbeddedChannel().eventLoop(), new Callbacks(), call -> {})
                                    .onMessage(batch.toByteArray());
                            return Parser.required(Optional.of(channel).filter(end -> !end.isCancelled));
                        })
                .withExtremes(NESTED);
    }

    private static final class NodeEnd extends ServerCall<byte[], byte[]> {

        private boolean isClosed;

        @Override
        public void sendMessage(byte[] answers) {
            Parser.unrefused(() -> AnswerBatch.parseFrom(answers));
        }

        @Override
        public void close(Status status, Metadata trailers) {
            isClosed = true;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public MethodDescriptor<byte[], byte[]> getMethodDescriptor() {
            return BatchMethod.STREAM;
        }

        @Override
        public void request(int count) {}

        @Override
        public void sendHeaders(Metadata headers) {}
    }

    private static final class ClientEnd extends Channel {

        private boolean isCancelled;

        @Override
        public String authority() {
            return "node";
        }

        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            return new ClientCall<>() {
                @Override
                public void cancel(String why, Throwable cause) {
                    isCancelled = true;
                }

                @Override
                public void start(Listener<A> listener, Metadata headers) {}

                @Override
                public void request(int count) {}

                @Override
                public void halfClose() {}

                @Override
                public void sendMessage(Q message) {}
            };
        }
    }
}
