package io.quorate.admin.port;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Calls a port over gRPC, without any class of the key-value modules. */
final class PortClient implements AutoCloseable {

    static final String ADMIN = "quorate.admin.v1.AdminService/";
    static final String KV = "quorate.kv.v1.KvService/";
    static final String DONE = "done";

    private final ManagedChannel channel;
    private final Metadata headers = new Metadata();

    PortClient(String address) {
        channel = Grpc.newChannelBuilder(address, InsecureChannelCredentials.create())
                .build();
    }

    /** Sends this header from now on, in place of an earlier one of that name. */
    PortClient with(String name, String value) {
        Metadata.Key<String> key = Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
        headers.discardAll(key);
        headers.put(key, value);
        return this;
    }

    PortClient showing(String token) {
        return with("authorization", "Bearer " + token);
    }

    StatusReply status() {
        return call(KV + "Status", StatusRequest.getDefaultInstance(), StatusReply.getDefaultInstance());
    }

    <Q extends Message, A extends Message> A call(String method, Q request, A replyType) {
        Iterator<A> replies = open(method, request, replyType);
        A reply = replies.next();
        replies.forEachRemaining(more -> {});
        return reply;
    }

    <Q extends Message, A extends Message> Iterator<A> open(String method, Q request, A replyType) {
        return ClientCalls.blockingServerStreamingCall(
                ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers)),
                MethodDescriptor.newBuilder(ProtoUtils.marshaller(request), ProtoUtils.marshaller(replyType))
                        .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                        .setFullMethodName(method)
                        .build(),
                CallOptions.DEFAULT,
                request);
    }

    /** Starts a call whose messages stay encoded. The listener must ask for each reply. */
    ClientCall<byte[], byte[]> start(String method, ClientCall.Listener<byte[]> listener) {
        ClientCall<byte[], byte[]> call = channel.newCall(
                MethodDescriptor.newBuilder(GroupMethods.BYTES, GroupMethods.BYTES)
                        .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                        .setFullMethodName(method)
                        .build(),
                CallOptions.DEFAULT);
        Metadata copy = new Metadata();
        copy.merge(headers);
        call.start(listener, copy);
        return call;
    }

    /** The error of a call with an empty request; its code is {@link #DONE} if there is none. */
    ErrorDetail outcome(String method) {
        try {
            call(method, Empty.getDefaultInstance(), Empty.getDefaultInstance());
            return ErrorDetail.newBuilder().setCode(DONE).build();
        } catch (StatusRuntimeException e) {
            return detail(e);
        }
    }

    static ErrorDetail detail(StatusRuntimeException failure) {
        Metadata.Key<ErrorDetail> key =
                Metadata.Key.of("quorate-error-bin", ProtoUtils.metadataMarshaller(ErrorDetail.getDefaultInstance()));
        return Optional.ofNullable(failure.getTrailers())
                .map(trailers -> trailers.get(key))
                .orElseThrow(() -> failure);
    }

    /** Waits for a condition; the test's timeout ends the wait. */
    static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(20);
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
