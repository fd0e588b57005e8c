package io.quorate.kv.etcd.service;

import com.google.protobuf.Message;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.SpooledReply;
import io.quorate.kv.etcd.store.UnexpectedFailures;
import io.quorate.kv.etcd.v3.AuthenticateRequest;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.NamespacePrefix;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Authorizes a call with one request and one reply, and then serves it. */
final class UnaryCall<Q extends Message> implements CallListener {

    /** Serves a request that is allowed. Its reply may be too large for the memory. */
    interface Handler<Q> {
        CompletableFuture<? extends Message> serve(Q request, CallGuard guard, SpooledReply spooled);
    }

    /**
     * How a method is served.
     *
     * @param rule empty if unknown callers may call it too
     */
    record Service<Q>(Optional<Rule<Q>> rule, Function<Q, Route> route, Handler<Q> handler) {}

    private final MeteredCall call;
    private final Service<Q> service;
    private final Access access;
    private final SpooledReply spooled;

    UnaryCall(MeteredCall call, Service<Q> service, Access access, SpooledReply spooled) {
        this.call = call;
        this.service = service;
        this.access = access;
        this.spooled = spooled;
    }

    // The cast is safe: each request was parsed as the method's request type.
    @SuppressWarnings("unchecked")
    @Override
    public void onRequest(Message message) {
        Q request = (Q) message;
        Route route = service.route().apply(request);
        call.setKind(route.kind);
        if (call.requiresLeader() && service.rule().isPresent() && access.isWithoutLeader()) {
            call.fail(EtcdException.noLeader());
            return;
        }
        CompletableFuture<? extends Message> result =
                route == Route.STATUS || access.control().isCurrent()
                        ? serve(request)
                        : serveAfterCatchingUp(request, route);
        result.whenComplete(UnexpectedFailures.reporting((reply, failure) -> {
            if (failure == null) {
                reply(reply, route);
            } else {
                call.fail(EtcdException.of(failure));
            }
        }));
    }

    private Optional<EtcdException> refusal(Q request) {
        if (service.rule().isPresent()) {
            return call.guard().refusal(service.rule().get(), request);
        }
        // An answer to a made-up token would show whether the namespace in its prefix exists.
        return !(request instanceof AuthenticateRequest)
                        && call.caller()
                                .token()
                                .map(KvToken::secret)
                                .flatMap(NamespacePrefix::of)
                                .isPresent()
                ? call.guard().refusal((rights, any) -> Optional.empty(), request)
                : Optional.empty();
    }

    private CompletableFuture<? extends Message> serve(Q request) {
        Optional<EtcdException> refusal = refusal(request);
        return refusal.isPresent()
                ? CompletableFuture.failedFuture(refusal.get())
                : service.handler().serve(request, call.guard(), spooled);
    }

    /** A stale read that began without a leader may reach a new one, so it is checked again. */
    private CompletableFuture<Message> serveAfterCatchingUp(Q request, Route route) {
        CompletableFuture<Message> result = access.catchUp(route.needsQuorum())
                .thenCompose(current -> serve(request).thenApply(Message.class::cast));
        if (route != Route.STALE_READ) {
            return result;
        }
        return result.thenCompose(reply -> access.catchUp(false)
                .thenCompose(current -> refusal(request)
                        .map(CompletableFuture::<Message>failedFuture)
                        .orElse(result)));
    }

    private void reply(Message reply, Route route) {
        if (call.send(reply, spooled)) {
            call.complete();
            return;
        }
        String problem =
                "no memory for a reply of %d bytes (server.buffer_bytes_max)".formatted(reply.getSerializedSize());
        call.fail(EtcdException.noRoom(problem, route == Route.WRITE || route == Route.USERS));
    }

    @Override
    public void onEnd() {
        spooled.close();
    }
}
