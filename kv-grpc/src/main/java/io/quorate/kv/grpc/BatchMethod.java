package io.quorate.kv.grpc;

import io.grpc.MethodDescriptor;
import io.quorate.client.channel.BytesMarshaller;

/** The gRPC method of the stream that carries many calls. Its messages stay encoded. */
final class BatchMethod {

    static final String SERVICE = "quorate.kv.v1.KvCalls";

    static final MethodDescriptor<byte[], byte[]> STREAM =
            MethodDescriptor.newBuilder(new BytesMarshaller(), new BytesMarshaller())
                    .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                    .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "Stream"))
                    .build();

    private BatchMethod() {}
}
