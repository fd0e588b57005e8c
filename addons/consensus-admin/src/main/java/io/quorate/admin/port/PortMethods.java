package io.quorate.admin.port;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.grpc.HandlerRegistry;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.quorate.admin.access.Guard;
import io.quorate.admin.service.AdminAnswers;
import io.quorate.admin.service.ApplicationService;
import io.quorate.admin.v1.BackupPart;
import io.quorate.admin.v1.BackupRequest;
import io.quorate.admin.v1.ChangeEngineRequest;
import io.quorate.admin.v1.ChangeMembersReply;
import io.quorate.admin.v1.ChangeMembersRequest;
import io.quorate.admin.v1.Engine;
import io.quorate.admin.v1.FoundReply;
import io.quorate.admin.v1.FoundRequest;
import io.quorate.admin.v1.MembersReply;
import io.quorate.admin.v1.MembersRequest;
import io.quorate.admin.v1.RejectCommandReply;
import io.quorate.admin.v1.RejectCommandRequest;
import io.quorate.admin.v1.TakeSnapshotReply;
import io.quorate.admin.v1.TakeSnapshotRequest;
import io.quorate.admin.v1.TransferLeadershipReply;
import io.quorate.admin.v1.TransferLeadershipRequest;
import io.quorate.admin.wire.CallFailure;
import io.quorate.admin.wire.ErrorCode;
import io.quorate.admin.wire.Role;
import io.quorate.kv.v1.ClusterHealthReply;
import io.quorate.kv.v1.ClusterHealthRequest;
import io.quorate.kv.v1.PingReply;
import io.quorate.kv.v1.PingRequest;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC methods of an admin port, each behind the {@link Guard}. Those of {@code AdminService} need the role
 * {@code admin}, and an address from which administration is allowed. Those of {@code KvService} need the role
 * {@code read}, but a status with a digest counts as administration.
 */
final class PortMethods extends HandlerRegistry {

    private static final String ADMIN = "quorate.admin.v1.AdminService/";
    private static final String STATUS = "quorate.kv.v1.KvService/";

    /** How long a request for a plain status waits for another member. */
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(5);

    private final Guard guard;
    private final PortConnections connections;
    private final RefusalLog log = new RefusalLog();
    private final Supplier<ApplicationService> service;
    private final Map<String, ServerMethodDefinition<?, ?>> methods = new HashMap<>();

    /** @param service throws while the node cannot answer yet */
    PortMethods(Guard guard, Supplier<ApplicationService> service, PortConnections connections) {
        this.connections = connections;
        this.guard = guard;
        this.service = service;
        addStatusMethods();
        addAdminMethods();
    }

    private void addStatusMethods() {
        unary(STATUS + "Status", StatusRequest.getDefaultInstance(), StatusReply.getDefaultInstance(), this::status);
        unary(
                STATUS + "ClusterHealth",
                ClusterHealthRequest.getDefaultInstance(),
                ClusterHealthReply.getDefaultInstance(),
                (call, request) -> service.get().clusterHealth(call.recipient(), call.patience()));
        unary(
                STATUS + "Ping",
                PingRequest.getDefaultInstance(),
                PingReply.getDefaultInstance(),
                (call, request) -> CompletableFuture.completedStage(
                        PingReply.newBuilder().setPayload(request.getPayload()).build()));
    }

    private CompletionStage<StatusReply> status(PortCall call, StatusRequest request) {
        if (!request.getDigest()) {
            return service.get()
                    .status(call.recipient(), request, Collections.min(List.of(call.patience(), STATUS_TIMEOUT)));
        }
        Optional<CallFailure> refusal = adminRefusal(call, "a digest");
        return refusal.isPresent()
                ? CompletableFuture.failedStage(refusal.get())
                : call.whileWaiting(service.get().status(call.recipient(), request, call.patience()));
    }

    private void addAdminMethods() {
        unary(
                ADMIN + "Members",
                MembersRequest.getDefaultInstance(),
                MembersReply.getDefaultInstance(),
                (call, request) -> answers(call).members(request));
        unary(
                ADMIN + "ChangeMembers",
                ChangeMembersRequest.getDefaultInstance(),
                ChangeMembersReply.getDefaultInstance(),
                (call, request) -> answers(call).changeMembers(request));
        unary(
                ADMIN + "TransferLeadership",
                TransferLeadershipRequest.getDefaultInstance(),
                TransferLeadershipReply.getDefaultInstance(),
                (call, request) -> answers(call).transferLeadership(request));
        unary(
                ADMIN + "ChangeEngine",
                ChangeEngineRequest.getDefaultInstance(),
                Engine.getDefaultInstance(),
                (call, request) -> answers(call).changeEngine(request));
        unary(
                ADMIN + "Found",
                FoundRequest.getDefaultInstance(),
                FoundReply.getDefaultInstance(),
                (call, request) -> answers(call).found(request));
        unary(
                ADMIN + "TakeSnapshot",
                TakeSnapshotRequest.getDefaultInstance(),
                TakeSnapshotReply.getDefaultInstance(),
                (call, request) -> call.whileWaiting(service.get().takeSnapshot(call.recipient(), call.patience())));
        unary(
                ADMIN + "RejectCommand",
                RejectCommandRequest.getDefaultInstance(),
                RejectCommandReply.getDefaultInstance(),
                (call, request) -> service.get().rejectCommand(call.recipient(), request, call.patience()));
        String backup = ADMIN + "Backup";
        add(
                descriptor(
                        backup,
                        MethodType.SERVER_STREAMING,
                        BackupRequest.getDefaultInstance(),
                        BackupPart.getDefaultInstance()),
                call -> ServerCalls.asyncServerStreamingCall((request, replies) -> new GuardedReplies<>(
                                (ServerCallStreamObserver<BackupPart>) replies, () -> refusal(call, backup))
                        .start(sink -> service.get().backup(call.recipient(), request, sink))));
    }

    private AdminAnswers answers(PortCall call) {
        return service.get().answers(call.recipient());
    }

    private <Q extends Message, A extends Message> void unary(
            String name, Q requestType, A replyType, BiFunction<PortCall, Q, CompletionStage<A>> handler) {
        add(
                descriptor(name, MethodType.UNARY, requestType, replyType),
                call -> ServerCalls.asyncUnaryCall(
                        (request, replies) -> answer(replies, () -> handler.apply(call, request))));
    }

    private static <A> void answer(StreamObserver<A> replies, Supplier<CompletionStage<A>> handler) {
        CompletableFuture.completedStage(handler).thenCompose(Supplier::get).whenComplete((reply, failure) -> {
            if (failure == null) {
                replies.onNext(reply);
                replies.onCompleted();
            } else {
                replies.onError(PortCall.status(failure));
            }
        });
    }

    private <Q, A> void add(MethodDescriptor<Q, A> method, Function<PortCall, ServerCallHandler<Q, A>> handler) {
        String name = method.getFullMethodName();
        methods.put(name, ServerMethodDefinition.create(method, (call, headers) -> {
            PortCall begun = PortCall.of(call, headers);
            Optional<CallFailure> refusal = refusal(begun, name).or(() -> otherCluster(begun));
            if (refusal.isPresent()) {
                return refuse(call, refusal.get());
            }
            connections.allow(call.getAttributes());
            return handler.apply(begun).startCall(call, headers);
        }));
    }

    private Optional<CallFailure> refusal(PortCall call, String method) {
        String name = method.substring(method.indexOf('/') + 1);
        return method.startsWith(ADMIN)
                ? adminRefusal(call, name)
                : logged(call, name, guard.refusal(call.caller(), Role.MONITOR, name));
    }

    /** A node that is starting cannot tell its cluster, and serves no call that names one. */
    private Optional<CallFailure> otherCluster(PortCall call) {
        try {
            return call.cluster().isEmpty()
                    ? Optional.empty()
                    : service.get().otherCluster(call.recipient(), call.cluster());
        } catch (CallFailure failure) {
            return Optional.of(failure);
        }
    }

    private Optional<CallFailure> adminRefusal(PortCall call, String name) {
        return logged(
                call, name, guard.refusal(call.caller(), Role.ADMIN, name).or(() -> guard.closedTo(call.caller())));
    }

    private Optional<CallFailure> logged(PortCall call, String name, Optional<CallFailure> refusal) {
        refusal.ifPresent(why -> log.warn(name, call.caller(), why.getMessage()));
        return refusal;
    }

    private static <Q> ServerCall.Listener<Q> refuse(ServerCall<Q, ?> call, CallFailure why) {
        StatusRuntimeException status = PortCall.status(why);
        call.close(status.getStatus(), Objects.requireNonNull(status.getTrailers()));
        return new ServerCall.Listener<>() {};
    }

    private static <Q extends Message, A extends Message> MethodDescriptor<Q, A> descriptor(
            String name, MethodType type, Q requestType, A replyType) {
        return MethodDescriptor.newBuilder(ProtoUtils.marshaller(requestType), ProtoUtils.marshaller(replyType))
                .setType(type)
                .setFullMethodName(name)
                .build();
    }

    /** The other methods of {@code KvService} are about keys, and are refused with that reason. */
    @Override
    public @Nullable ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
        if (methods.containsKey(name) || !name.startsWith(STATUS)) {
            return methods.get(name);
        }
        CallFailure noKeys = new CallFailure(
                ErrorCode.INVALID_UNSUPPORTED,
                "this is the admin port of an application, which has no keys; it serves 'quorate status' and 'quorate cluster'");
        return ServerMethodDefinition.create(
                descriptor(name, MethodType.UNKNOWN, Empty.getDefaultInstance(), Empty.getDefaultInstance()),
                (call, headers) -> refuse(call, noKeys));
    }
}
