package io.quorate.kv.grpc;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import io.quorate.admin.wire.Role;
import io.quorate.kv.protocol.KvMethod;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** The gRPC method descriptor of each {@link KvMethod}. */
final class GrpcMethods {

    static final String SERVICE = "quorate.kv.v1.KvService";
    static final String ADMIN_SERVICE = "quorate.admin.v1.AdminService";

    private static final Map<KvMethod<?, ?>, MethodDescriptor<?, ?>> DESCRIPTORS = new LinkedHashMap<>();

    static {
        KvMethod.all().forEach(method -> DESCRIPTORS.put(method, create(SERVICE, method)));
        KvMethod.administration().forEach(method -> DESCRIPTORS.put(method, create(ADMIN_SERVICE, method)));
    }

    private static final Set<String> PRIVILEGED = DESCRIPTORS.entrySet().stream()
            .filter(method ->
                    method.getKey().needs() == Role.ADMIN || method.getKey().needs() == Role.NODE)
            .map(method -> method.getValue().getFullMethodName())
            .collect(Collectors.toUnmodifiableSet());

    private GrpcMethods() {}

    /** Whether a method is for operators or other nodes. */
    static boolean isPrivileged(MethodDescriptor<?, ?> method) {
        return PRIVILEGED.contains(NamespaceMethods.plainName(method));
    }

    private static <Q extends Message, A extends Message> MethodDescriptor<Q, A> create(
            String service, KvMethod<Q, A> method) {
        return MethodDescriptor.newBuilder(
                        ProtoUtils.marshaller(method.request()), ProtoUtils.marshaller(method.reply()))
                .setType(
                        method.isStream()
                                ? MethodDescriptor.MethodType.SERVER_STREAMING
                                : MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(service, method.name()))
                .build();
    }

    // Each descriptor was created with the types of its key.
    @SuppressWarnings("unchecked")
    static <Q extends Message, A extends Message> MethodDescriptor<Q, A> of(KvMethod<Q, A> method) {
        return (MethodDescriptor<Q, A>) Objects.requireNonNull(DESCRIPTORS.get(method));
    }
}
