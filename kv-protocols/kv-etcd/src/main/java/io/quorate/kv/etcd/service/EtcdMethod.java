package io.quorate.kv.etcd.service;

import com.google.protobuf.Descriptors;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import io.quorate.kv.etcd.meter.MethodMeter;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.v3.AuthenticateRequest;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.access.Rights;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * A method of etcd's API.
 *
 * @param paths its URL paths at the JSON gateway, without the version prefix
 * @param waits whether a call may stay open indefinitely
 * @param handler starts a call
 */
public record EtcdMethod(
        MethodDescriptor<Message, Message> grpc,
        Message request,
        List<String> paths,
        MethodMeter meter,
        boolean waits,
        Function<Call, CallListener> handler) {

    /**
     * Describes a method from its declaration.
     *
     * @param name the service without its package, and the method, such as {@code KV/Range}
     * @param request the default instance of its request
     * @param reply the default instance of its reply; a server may pass any message, since it parses no replies
     */
    public static MethodDescriptor<Message, Message> describe(String name, Message request, Message reply) {
        FileDescriptor file = request.getDescriptorForType().getFile();
        String[] parts = name.split("/", 2);
        Descriptors.MethodDescriptor declared = file.findServiceByName(parts[0]).findMethodByName(parts[1]);
        if (!declared.getInputType().equals(request.getDescriptorForType())) {
            throw new IllegalArgumentException(name + " takes another request");
        }
        return MethodDescriptor.newBuilder(ProtoUtils.marshaller(request), ProtoUtils.marshaller(reply))
                .setType(type(declared))
                .setFullMethodName(file.getPackage() + "." + name)
                .build();
    }

    private static MethodDescriptor.MethodType type(Descriptors.MethodDescriptor declared) {
        if (declared.isClientStreaming()) {
            return MethodDescriptor.MethodType.BIDI_STREAMING;
        }
        return declared.isServerStreaming()
                ? MethodDescriptor.MethodType.SERVER_STREAMING
                : MethodDescriptor.MethodType.UNARY;
    }

    /** The full name of the method, with that of its service. */
    public String name() {
        return grpc.getFullMethodName();
    }

    public boolean isLogin() {
        return request instanceof AuthenticateRequest;
    }

    /** The full name of the method's service. */
    public String service() {
        return Objects.requireNonNull(grpc.getServiceName());
    }

    public boolean takesManyRequests() {
        return !grpc.getType().clientSendsOneMessage();
    }

    public boolean sendsManyReplies() {
        return !grpc.getType().serverSendsOneMessage();
    }

    /** Meters a call that is refused before it is opened. */
    public void onRefused(KvCaller caller, EtcdException error) {
        meter.recordRefusal(Requester.of(caller, Rights.ofUnknown(""), EtcdServices.PROTOCOL), error);
    }

    public CallListener open(Call call) {
        return handler.apply(call);
    }
}
