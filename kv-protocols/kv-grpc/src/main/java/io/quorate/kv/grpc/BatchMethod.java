package io.quorate.kv.grpc;

import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import io.quorate.client.channel.BytesMarshaller;
import io.quorate.kv.v1.PacedWatchRequest;
import io.quorate.kv.v1.WatchReply;

/** The gRPC methods of {@code quorate_calls.proto}. */
final class BatchMethod {

    static final String SERVICE = "quorate.kv.v1.KvCalls";

    /** The stream that carries many calls. Its messages stay encoded. */
    static final MethodDescriptor<byte[], byte[]> STREAM = MethodDescriptor.newBuilder(
                    new BytesMarshaller(), new BytesMarshaller())
            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
            .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "Stream"))
            .build();

    static final MethodDescriptor<PacedWatchRequest, WatchReply> WATCH = MethodDescriptor.newBuilder(
                    ProtoUtils.marshaller(PacedWatchRequest.getDefaultInstance()),
                    ProtoUtils.marshaller(WatchReply.getDefaultInstance()))
            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
            .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "Watch"))
            .build();

    private BatchMethod() {}
}
