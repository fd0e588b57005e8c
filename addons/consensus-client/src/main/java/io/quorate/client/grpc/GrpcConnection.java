package io.quorate.client.grpc;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.quorate.client.channel.Channels;
import io.quorate.client.group.Connection;
import io.quorate.client.group.PortMethod;
import io.quorate.group.v1.FeedReply;
import io.quorate.group.v1.FeedRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The channel to one client port. All but the largest calls share one {@link CallStream}. Confined to the loop. */
final class GrpcConnection implements Connection {

    private final String endpoint;
    private final ManagedChannel channel;
    private final Credentials credentials;
    private final Executor loop;
    private final Transfers transfers = new Transfers();
    private @Nullable CallStream stream;

    /** The token with which the stream was opened. */
    private String streamToken = "";

    GrpcConnection(String endpoint, ManagedChannel channel, Credentials credentials, Executor loop) {
        this.endpoint = endpoint;
        this.channel = channel;
        this.credentials = credentials;
        this.loop = loop;
    }

    @Override
    public <Q extends Message, A extends Message> CompletableFuture<A> call(PortMethod<Q, A> method, Q request) {
        String token = credentials.secret();
        if (stream == null || !stream.takesCalls() || !token.equals(streamToken)) {
            if (stream != null) {
                stream.retire();
            }
            stream = new CallStream(
                    endpoint,
                    newCall(PortWire.STREAM, CallOptions.DEFAULT.withStreamTracerFactory(transfers)),
                    loop,
                    transfers,
                    this::whenDisconnected);
            streamToken = token;
            start(stream.call, stream, token);
        }
        return stream.fits(request) ? stream.add(method, request) : callAlone(method, request, stream);
    }

    private <Q extends Message, A extends Message> CompletableFuture<A> callAlone(
            PortMethod<Q, A> method, Q request, CallStream beside) {
        UnaryCall<A> listener = new UnaryCall<>(endpoint, request.getSerializedSize());
        ClientCall<Q, A> call =
                newCall(PortWire.unary(method, request), listener.options().withStreamTracerFactory(transfers));
        if (start(call, listener, streamToken)) {
            call.request(1);
            call.sendMessage(request);
            call.halfClose();
            listener.reply.whenComplete((reply, failure) -> {
                if (failure == null) {
                    beside.onAccepted(request);
                } else {
                    call.cancel("the caller has given up", null);
                }
            });
        }
        return listener.reply;
    }

    @Override
    public boolean hasCarriedBytesWithin(long nanos) {
        return transfers.hasProgressedWithin(nanos);
    }

    /** After a GOAWAY, for example from a proxy, a stream would stay on the old connection until that is cut. */
    private void whenDisconnected(Runnable task) {
        channel.notifyWhenStateChanged(ConnectivityState.READY, task);
    }

    private <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        Channels.reconnect(channel);
        return Channels.newCall(method, options, channel);
    }

    private <A> boolean start(ClientCall<?, A> call, ClientCall.Listener<A> listener, String token) {
        try {
            call.start(listener, PortWire.headers(token));
            return true;
        } catch (RuntimeException e) {
            // The channel may throw while it reconnects.
            loop.execute(() -> listener.onClose(Status.fromThrowable(e), new Metadata()));
            return false;
        }
    }

    @Override
    public FeedStream follow(FeedRequest request, FeedListener listener) {
        FeedCall feed = new FeedCall(endpoint, request, listener, (method, replies) -> {
            ClientCall<FeedRequest, FeedReply> call = newCall(method, CallOptions.DEFAULT);
            return start(call, replies, credentials.secret()) ? call : null;
        });
        feed.open();
        return feed;
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
