package io.quorate.kv.etcd.service;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.quorate.kv.etcd.meter.MethodMeter;
import io.quorate.kv.etcd.store.ReplySpace;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.meter.RequestKind;
import io.quorate.kv.protocol.meter.RequestMeter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Collects the methods of the API. Each is metered, and must say who may call it. */
final class ApiMethods {

    private final List<EtcdMethod> methods = new ArrayList<>();
    private final KvNode node;
    private final RequestMeter meter;
    private final Access access;
    private final ReplySpace spool;

    ApiMethods(KvNode node, RequestMeter meter, Access access, ReplySpace spool) {
        this.node = node;
        this.meter = meter;
        this.access = access;
        this.spool = spool;
    }

    List<EtcdMethod> methods() {
        return List.copyOf(methods);
    }

    /** Begins to declare a method; see {@link EtcdMethod#describe}. */
    <Q extends Message> Row<Q> add(String name, Q request, String... paths) {
        return new Row<>(name, request, List.of(paths));
    }

    /** A declared method that does not have a handler yet. */
    final class Row<Q extends Message> {

        private final String name;
        private final Q prototype;
        private final List<String> paths;

        private Row(String name, Q prototype, List<String> paths) {
            this.name = name;
            this.prototype = prototype;
            this.paths = paths;
        }

        void serves(Rule<Q> rule, Route route, BiFunction<Q, CallGuard, CompletableFuture<? extends Message>> handler) {
            lists(rule, request -> route, (request, guard, spooled) -> handler.apply(request, guard));
        }

        /** Sets a handler whose reply may be too large for the memory. */
        void lists(Rule<Q> rule, Function<Q, Route> route, UnaryCall.Handler<Q> handler) {
            unary(new UnaryCall.Service<>(Optional.of(rule), route, handler));
        }

        void answersAnyone(Route route, BiFunction<Q, CallGuard, CompletableFuture<? extends Message>> handler) {
            unary(new UnaryCall.Service<>(
                    Optional.empty(), request -> route, (request, guard, spooled) -> handler.apply(request, guard)));
        }

        private void unary(UnaryCall.Service<Q> service) {
            opens(false, call -> new UnaryCall<>(call, service, access, spool.openReply()));
        }

        /** Sets the handler of a {@link LongCall}, which brings its own rule. */
        void waits(BiFunction<Call, CallGuard, CallListener> handler) {
            opens(true, call -> {
                call.setKind(RequestKind.WAIT);
                return handler.apply(call, call.guard());
            });
        }

        private void opens(boolean waits, Function<MeteredCall, CallListener> handler) {
            MethodDescriptor<Message, Message> grpc = EtcdMethod.describe(name, prototype, prototype);
            MethodMeter own = new MethodMeter(
                    meter,
                    Objects.requireNonNull(grpc.getServiceName()),
                    Objects.requireNonNull(grpc.getBareMethodName()),
                    typeOf(grpc),
                    node.calls());
            methods.add(new EtcdMethod(
                    grpc, prototype, paths, own, waits, call -> new MeteredCall(call, own, access).servedBy(handler)));
        }
    }

    private static String typeOf(MethodDescriptor<?, ?> method) {
        if (method.getType().serverSendsOneMessage()) {
            return MethodMeter.UNARY;
        }
        return method.getType().clientSendsOneMessage() ? "server_stream" : "bidi_stream";
    }
}
