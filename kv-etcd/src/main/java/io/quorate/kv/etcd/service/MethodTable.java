package io.quorate.kv.etcd.service;

import com.google.protobuf.Message;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.Failures;
import io.quorate.kv.etcd.store.Spool;
import io.quorate.kv.etcd.store.SpooledReply;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Collects the methods of the API, and wraps their handlers to count calls and check the caller's
 * role.
 */
final class MethodTable {

    private final List<EtcdMethod> methods = new ArrayList<>();
    private final KvNode node;
    private final Access access;
    private final Spool spool;

    /** Serves a call whose reply may be too large for the memory. */
    interface Handler<Q> {
        CompletableFuture<? extends Message> serve(
                Q request, BooleanSupplier hasGivenUp, SpooledReply spooled);
    }

    MethodTable(KvNode node, Access access, Spool spool) {
        this.spool = spool;
        this.node = node;
        this.access = access;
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

        void reads(Function<Q, CompletableFuture<? extends Message>> handler) {
            lists((request, spooled) -> handler.apply(request));
        }

        /** Sets the handler of a read whose reply may be too large for the memory. */
        void lists(BiFunction<Q, SpooledReply, CompletableFuture<? extends Message>> handler) {
            needs(
                    request -> KvRole.READ,
                    (request, hasGivenUp, spooled) -> handler.apply(request, spooled));
        }

        /** Sets a handler that also gets the test {@link Call#hasGivenUp}. */
        void writes(BiFunction<Q, BooleanSupplier, CompletableFuture<? extends Message>> handler) {
            needs(
                    request -> KvRole.WRITE,
                    (request, hasGivenUp, spooled) -> handler.apply(request, hasGivenUp));
        }

        void needs(Function<Q, KvRole> role, Handler<Q> handler) {
            opens(
                    call ->
                            new CallListener() {
                                private final SpooledReply spooled = spool.openReply();

                                @Override
                                public void onRequest(Message request) {
                                    run(call, cast(request), role, handler, spooled);
                                }

                                @Override
                                public void onEnd() {
                                    spooled.close();
                                }
                            });
        }

        private void run(
                Call call,
                Q request,
                Function<Q, KvRole> role,
                Handler<Q> handler,
                SpooledReply spooled) {
            KvRole needed = role.apply(request);
            Optional<EtcdException> refusal = access.refusal(call, needed);
            if (refusal.isPresent()) {
                call.fail(refusal.get());
                return;
            }
            handler.serve(request, call::hasGivenUp, spooled)
                    .whenComplete(
                            Failures.reporting(
                                    (reply, failure) -> {
                                        if (failure == null) {
                                            reply(call, reply, spooled, needed);
                                        } else {
                                            call.fail(EtcdException.of(failure));
                                        }
                                    }));
        }

        /** Sets a synchronous handler that needs no authentication. */
        void answersAnyone(BiFunction<KvCaller, Q, Message> handler) {
            opens(
                    call ->
                            request -> {
                                try {
                                    reply(
                                            call,
                                            handler.apply(call.caller(), cast(request)),
                                            SpooledReply.NONE,
                                            KvRole.READ);
                                } catch (EtcdException e) {
                                    call.fail(e);
                                }
                            });
        }

        /** Sets a handler that authorizes its callers itself. */
        void opens(Function<Call, CallListener> handler) {
            methods.add(
                    new EtcdMethod(
                            EtcdMethod.describe(name, prototype, prototype),
                            prototype,
                            paths,
                            call -> {
                                node.calls().increment();
                                return handler.apply(call);
                            }));
        }

        // The cast is safe: each request was parsed as the method's request type.
        @SuppressWarnings("unchecked")
        private Q cast(Message request) {
            return (Q) request;
        }
    }

    private static void reply(Call call, Message reply, SpooledReply spooled, KvRole role) {
        if (call.send(reply, spooled)) {
            call.complete();
            return;
        }
        String problem =
                "no memory for a reply of %d bytes (server.buffer_bytes_max)"
                        .formatted(reply.getSerializedSize());
        call.fail(
                role == KvRole.READ
                        ? EtcdException.ofServer(
                                EtcdException.Code.RESOURCE_EXHAUSTED,
                                problem + ": try again, or read in pages")
                        : EtcdException.ofServer(
                                EtcdException.Code.UNKNOWN,
                                "the request has taken effect, but there is " + problem));
    }
}
