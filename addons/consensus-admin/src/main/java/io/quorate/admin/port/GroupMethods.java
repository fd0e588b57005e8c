package io.quorate.admin.port;

import io.grpc.HandlerRegistry;
import io.grpc.KnownLength;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.quorate.admin.wire.GroupMessages;
import io.quorate.admin.wire.Role;
import io.quorate.api.ConsensusError;
import io.quorate.support.session.CallerFailure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC methods of a client port. It has none that administers a group. A request is read only once its caller has
 * the role, and its connection is within the limit.
 */
final class GroupMethods extends HandlerRegistry {

    static final MethodDescriptor.Marshaller<byte[]> BYTES = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(byte[] message) {
            return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream message) {
            try {
                // Without the length, each message would allocate a buffer of 16 KiB.
                return message instanceof KnownLength
                        ? message.readNBytes(message.available())
                        : message.readAllBytes();
            } catch (IOException e) {
                throw Status.INVALID_ARGUMENT.withCause(e).asRuntimeException();
            }
        }
    };

    private final PortConnections connections;
    private final ServedFeed.Feeds feeds;
    private final Map<String, ServerMethodDefinition<?, ?>> methods = new HashMap<>();
    private volatile int feedCount;

    GroupMethods(ServedCall.Port port, PortConnections connections, int feedsMax) {
        this.connections = connections;
        for (String name : port.calls().names()) {
            add(
                    name,
                    MethodType.UNARY,
                    port.calls().roleOf(name),
                    (call, headers) -> new ServedUnary(port, call, headers, name));
        }
        this.feeds = new ServedFeed.Feeds(new HashSet<>(), feedsMax);
        add(
                ServedFeed.METHOD,
                MethodType.SERVER_STREAMING,
                Role.READ,
                (call, headers) -> new ServedFeed(port, call, headers, feeds));
        add(
                "PacedFeed",
                MethodType.BIDI_STREAMING,
                Role.READ,
                (call, headers) -> new ServedFeed(port, call, headers, feeds));
        add("Stream", MethodType.BIDI_STREAMING, Role.READ, (call, headers) -> new ServedStream(port, call, headers));
    }

    /** For the event loop. */
    void sendHeartbeats() {
        List.copyOf(feeds.open()).forEach(ServedFeed::sendHeartbeat);
        feedCount = feeds.open().size();
    }

    /** The number of open feeds at the last heartbeat. Any thread may call this. */
    int feedCount() {
        return feedCount;
    }

    private void add(
            String name,
            MethodType type,
            Role role,
            BiFunction<ServerCall<byte[], byte[]>, Metadata, ServedCall> handler) {
        MethodDescriptor<byte[], byte[]> method = MethodDescriptor.newBuilder(BYTES, BYTES)
                .setType(type)
                .setFullMethodName(GroupMessages.SERVICE + "/" + name)
                .build();
        methods.put(
                method.getFullMethodName(),
                ServerMethodDefinition.create(
                        method, (call, headers) -> begin(handler.apply(call, headers), role, name)));
    }

    private ServedCall begin(ServedCall served, Role role, String name) {
        try {
            served.user(role, name);
            if (!connections.allow(served.call.getAttributes())) {
                throw CallerFailure.of(new ConsensusError.Overloaded(
                        "the number of connections at the client port (connections_max)", connections.allowedMax()));
            }
            served.begin();
        } catch (CallerFailure refusal) {
            served.fail(refusal);
        }
        return served;
    }

    @Override
    public @Nullable ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
        return methods.get(name);
    }
}
