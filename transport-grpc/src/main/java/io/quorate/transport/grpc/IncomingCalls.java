package io.quorate.transport.grpc;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.quorate.api.Channel;
import io.quorate.api.NodeId;
import io.quorate.transport.grpc.v1.Beat;
import io.quorate.transport.net.CallerRefusedException;
import io.quorate.transport.net.Greeting;
import io.quorate.transport.net.Inbound;
import io.quorate.transport.net.InboundSession;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Implements the peer service: checks the greeting of each call, and refuses the caller or starts an
 * {@link InboundStream}.
 */
final class IncomingCalls {

    /** The most batches of one stream that may wait for a listener. */
    private static final int MESSAGES_AHEAD = 8;

    private static final int BULK_AHEAD = 2;

    private final GrpcContext context;
    private final Inbound inbound;
    private final UnknownCallers unknown;

    IncomingCalls(GrpcContext context, Inbound inbound, UnknownCallers unknown) {
        this.unknown = unknown;
        this.context = context;
        this.inbound = inbound;
    }

    ServerServiceDefinition service() {
        return ServerServiceDefinition.builder(Wire.DESCRIPTOR)
                .addMethod(Wire.receiving(Channel.MESSAGES), (call, headers) -> accept(Channel.MESSAGES, call, headers))
                .addMethod(Wire.receiving(Channel.BULK), (call, headers) -> accept(Channel.BULK, call, headers))
                .build();
    }

    private ServerCall.Listener<RawBatch> accept(Channel channel, ServerCall<RawBatch, Beat> call, Metadata headers) {
        Optional<Greeting> theirs = GreetingCodec.of(headers);
        if (theirs.isEmpty()) {
            return refuse(call, "the call comes without a handshake");
        }
        InboundSession session;
        try {
            session = inbound.admit(theirs.get(), context.peer(call.getAttributes()), channel, source(call));
        } catch (CallerRefusedException e) {
            return refuse(call, e.reason());
        }
        unknown.admitted(call.getAttributes());
        call.sendHeaders(ownGreeting());
        BatchReader reader = reader(theirs.get().handshake().node());
        InboundStream stream =
                new InboundStream(call, reader, session, context.threads().workers());
        session.open(stream);
        stream.start(
                context.threads().sender(Channel.MESSAGES),
                context.settings().keepaliveNanos(),
                channel == Channel.BULK ? BULK_AHEAD : MESSAGES_AHEAD);
        return stream;
    }

    private static @Nullable InetAddress source(ServerCall<?, ?> call) {
        return call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress remote
                ? remote.getAddress()
                : null;
    }

    private BatchReader reader(NodeId from) {
        return new BatchReader(
                context.node().handshake().cluster(),
                from,
                context.node().handshake().node(),
                context.node().carriedBytesMax());
    }

    private Metadata ownGreeting() {
        return GreetingCodec.toMetadata(context.node().greeting(Optional.empty()));
    }

    private ServerCall.Listener<RawBatch> refuse(ServerCall<RawBatch, Beat> call, String why) {
        call.close(Status.FAILED_PRECONDITION.withDescription(why), ownGreeting());
        return new ServerCall.Listener<>() {};
    }
}
