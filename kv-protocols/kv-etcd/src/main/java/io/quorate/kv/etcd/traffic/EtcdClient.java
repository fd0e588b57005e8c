package io.quorate.kv.etcd.traffic;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.quorate.api.HostPort;
import io.quorate.kv.etcd.service.EtcdMethod;
import io.quorate.kv.protocol.traffic.TrafficPlan;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** An asynchronous client that takes the nodes in turn, as etcd's own does. It never retries. */
final class EtcdClient implements AutoCloseable {

    private static final int REPLY_BYTES_MAX = 64 << 20;

    private final TrafficPlan plan;
    private final List<ManagedChannel> channels;
    private final Map<String, MethodDescriptor<Message, Message>> methods = new ConcurrentHashMap<>();
    private final AtomicInteger turn = new AtomicInteger();

    EtcdClient(TrafficPlan plan) {
        this.plan = plan;
        this.channels = plan.nodes().stream().map(EtcdClient::channel).toList();
    }

    private static ManagedChannel channel(HostPort node) {
        return Grpc.newChannelBuilderForAddress(node.host(), node.port(), InsecureChannelCredentials.create())
                .maxInboundMessageSize(REPLY_BYTES_MAX)
                .directExecutor()
                .build();
    }

    ByteString key(String name) {
        return ByteString.copyFromUtf8(plan.prefix() + name);
    }

    /** The end of the range of all keys; no UTF-8 text contains this byte. */
    ByteString end() {
        return key("").concat(ByteString.copyFrom(new byte[] {(byte) 0xff}));
    }

    /** Sends one request, and returns its reply. A failure is an {@link IOException} that names the node. */
    <A extends Message> CompletableFuture<A> call(String method, Message request, A prototype) {
        CallOptions options =
                CallOptions.DEFAULT.withDeadlineAfter(plan.timeout().toNanos(), TimeUnit.NANOSECONDS);
        return start(method, request, prototype, options, reply -> {});
    }

    /** Opens a stream that lasts until this client closes, and returns its first reply. */
    <A extends Message> CompletableFuture<A> stream(String method, Message request, A prototype, Consumer<A> listener) {
        return start(method, request, prototype, CallOptions.DEFAULT, listener)
                .orTimeout(plan.timeout().toNanos(), TimeUnit.NANOSECONDS);
    }

    private <A extends Message> CompletableFuture<A> start(
            String method, Message request, A prototype, CallOptions options, Consumer<A> listener) {
        MethodDescriptor<Message, Message> described = methods.computeIfAbsent(
                method, name -> EtcdMethod.describe(name, request.getDefaultInstanceForType(), prototype));
        int node = Math.floorMod(turn.getAndIncrement(), channels.size());
        ClientCall<Message, Message> call = channels.get(node).newCall(described, options);
        Replies<A> replies = new Replies<>(plan.nodes().get(node), listener, new CompletableFuture<>());
        if (described.getType() == MethodDescriptor.MethodType.UNARY) {
            ClientCalls.asyncUnaryCall(call, request, replies);
        } else {
            StreamObserver<Message> requests = ClientCalls.asyncBidiStreamingCall(call, replies);
            requests.onNext(request);
            if (options.getDeadline() != null) {
                replies.first().thenRun(requests::onCompleted);
            }
        }
        return replies.first();
    }

    private record Replies<A>(HostPort node, Consumer<A> listener, CompletableFuture<A> first)
            implements StreamObserver<Message> {

        // The method's marshaller parses replies of this type.
        @SuppressWarnings("unchecked")
        @Override
        public void onNext(Message reply) {
            listener.accept((A) reply);
            first.complete((A) reply);
        }

        @Override
        public void onError(Throwable failure) {
            first.completeExceptionally(new IOException(node + ": " + failure.getMessage()));
        }

        @Override
        public void onCompleted() {
            if (!first.isDone()) {
                first.completeExceptionally(new IOException(node + " has sent no reply"));
            }
        }
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
    }
}
