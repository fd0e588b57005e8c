package io.quorate.kv.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import java.util.Objects;

/**
 * Gives each method a second name, such as {@code WriteInNamespace}, for calls that name a namespace. A node that knows
 * no namespaces would ignore the header and serve {@code default}, but it refuses an unknown method.
 */
final class NamespaceMethods {

    private static final String SUFFIX = "InNamespace";

    private NamespaceMethods() {}

    /** The service with each of its methods under both names. */
    static ServerServiceDefinition addTo(ServerServiceDefinition service) {
        ServerServiceDefinition.Builder both =
                ServerServiceDefinition.builder(service.getServiceDescriptor().getName());
        service.getMethods().forEach(method -> both.addMethod(method).addMethod(renamed(method)));
        return both.build();
    }

    private static <Q, A> ServerMethodDefinition<Q, A> renamed(ServerMethodDefinition<Q, A> method) {
        return ServerMethodDefinition.create(renamed(method.getMethodDescriptor()), method.getServerCallHandler());
    }

    private static <Q, A> MethodDescriptor<Q, A> renamed(MethodDescriptor<Q, A> method) {
        return method.toBuilder()
                .setFullMethodName(method.getFullMethodName() + SUFFIX)
                .build();
    }

    static boolean needsNamespace(MethodDescriptor<?, ?> method) {
        return method.getFullMethodName().endsWith(SUFFIX);
    }

    /** The full name by which calls without a namespace know a method. */
    static String plainName(MethodDescriptor<?, ?> method) {
        String name = method.getFullMethodName();
        return needsNamespace(method) ? name.substring(0, name.length() - SUFFIX.length()) : name;
    }

    /** A channel that uses the second names if these headers name a further namespace. */
    static Channel forHeaders(Channel channel, Metadata headers) {
        return CallHeaders.namespace(headers).orElse(NamespaceRouter.DEFAULT).equals(NamespaceRouter.DEFAULT)
                ? channel
                : ClientInterceptors.intercept(channel, NamespaceMethods::newCall);
    }

    private static <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(renamed(method), options)) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(new Explaining<>(listener, next.authority()), headers);
            }
        };
    }

    /** Turns the lack of a method into a refusal that gives the reason. */
    private static final class Explaining<A> extends SimpleForwardingClientCallListener<A> {
        private final String node;

        Explaining(ClientCall.Listener<A> listener, String node) {
            super(listener);
            this.node = node;
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            if (status.getCode() == Status.Code.UNIMPLEMENTED && !GrpcErrors.hasDetail(trailers)) {
                String problem = "the node at "
                        + node
                        + " does not serve this call in a namespace: upgrade it, or check the address";
                KvFailure refusal = KvFailure.answer(KvErrorCode.INVALID_UNSUPPORTED, problem, false);
                trailers.merge(Objects.requireNonNull(
                        GrpcErrors.status(refusal.detail()).getTrailers()));
            }
            super.onClose(status, trailers);
        }
    }
}
