package io.quorate.server.access;

import com.google.protobuf.Message;
import io.quorate.admin.v1.ListNamespacesRequest;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.v1.Freshness;
import io.quorate.kv.v1.GetRequest;
import io.quorate.kv.v1.ListColumnFamiliesReply;
import io.quorate.kv.v1.ListColumnFamiliesRequest;
import io.quorate.kv.v1.QueryRequest;
import io.quorate.kv.v1.RangeRequest;
import io.quorate.kv.v1.TopRequest;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The calls of one caller, behind the {@link Gate}. A stream is checked again before each reply, since it may outlive
 * the rights of its caller.
 */
record GuardedCalls(Gate gate, String protocol, KvCaller caller, KvService target) implements KvService {

    @Override
    public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
        if (gate.current().isCurrent() || (Gate.isAboutStatus(method, request) && !asksForNames(request))) {
            return checked(method, request);
        }
        CompletionStage<Void> confirmed = needsQuorum(method, request)
                ? gate.current().confirmOnce()
                : gate.current().tryToConfirm();
        return confirmed.thenCompose(now -> checked(method, request));
    }

    /** The names of keys and of namespaces are not as open as the status. */
    private static boolean asksForNames(Message request) {
        return request instanceof ListNamespacesRequest || (request instanceof TopRequest top && top.getWithKeys());
    }

    /** The other calls concern only this node, whose users are as new as its data. */
    private static boolean needsQuorum(KvMethod<?, ?> method, Message request) {
        Freshness freshness;
        if (request instanceof GetRequest get) {
            freshness = get.getFreshness();
        } else if (request instanceof RangeRequest range) {
            freshness = range.getFreshness();
        } else if (request instanceof QueryRequest query) {
            freshness = query.getFreshness();
        } else if (request instanceof ListColumnFamiliesRequest list) {
            freshness = list.getFreshness();
        } else {
            return MethodRules.of(method).need() == MethodRules.Need.QUORUM;
        }
        return freshness.getKind() != Freshness.Kind.STALE;
    }

    // The casts are safe: each reply and each changed request has the type of the original.
    @SuppressWarnings("unchecked")
    private <Q extends Message, A extends Message> CompletionStage<A> checked(KvMethod<Q, A> method, Q request) {
        Rights rights = gate.identify(caller);
        Optional<KvFailure> refusal = gate.refusal(protocol, caller, rights, method, request);
        if (refusal.isPresent()) {
            return CompletableFuture.failedStage(refusal.get());
        }
        if (request instanceof TopRequest top && !Gate.maySeeAllKeys(rights)) {
            return (CompletionStage<A>)
                    target.call(KvMethod.TOP, top.toBuilder().setWithKeys(false).build());
        }
        if (MethodRules.of(method).scope() == MethodRules.Scope.USERS) {
            return (CompletionStage<A>)
                    new UserMethods(gate.access(), gate.namespace(), caller, requester(rights)).call(request);
        }
        CompletionStage<A> reply = rights.isStored() && !rights.has(method.needs())
                ? (CompletionStage<A>) restricted(rights, method, request)
                : target.call(method, request);
        return CallAudit.concerns(method, request)
                ? reply.whenComplete(
                        (answer, failure) -> gate.audit().record(requester(rights), method, request, answer, failure))
                : reply;
    }

    /** Makes a call that grants allow, and keeps what belongs to others out of its reply. */
    private <Q extends Message> CompletionStage<? extends Message> restricted(
            Rights rights, KvMethod<Q, ?> method, Q request) {
        if (request instanceof WriteRequest write) {
            return inOwnSessions(new SessionSeal(rights.salt()), write);
        }
        if (request instanceof ListColumnFamiliesRequest list) {
            DataRules rules = new DataRules(rights);
            return target.call(KvMethod.LIST_COLUMN_FAMILIES, list)
                    .thenApply(all ->
                            all.getNamesList().stream().filter(rules::sees).toList())
                    .thenApply(seen -> ListColumnFamiliesReply.newBuilder()
                            .addAllNames(seen)
                            .build());
        }
        return target.call(method, request);
    }

    private CompletionStage<WriteReply> inOwnSessions(SessionSeal seal, WriteRequest write) {
        CompletionStage<WriteReply> reply = target.call(KvMethod.WRITE, seal.open(write));
        return write.hasOpenSession()
                ? reply.thenApply(opened -> opened.toBuilder()
                        .setVersion(seal.seal(opened.getVersion()))
                        .build())
                : reply;
    }

    @Override
    public <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink) {
        DeferredStream stream = new DeferredStream();
        if (gate.current().isCurrent()) {
            open(method, request, sink, stream);
        } else {
            gate.current().tryToConfirm().thenRun(() -> open(method, request, sink, stream));
        }
        return stream;
    }

    private <Q extends Message, A extends Message> void open(
            KvMethod<Q, A> method, Q request, KvSink<A> sink, DeferredStream stream) {
        Supplier<Optional<KvFailure>> refusal =
                () -> gate.refusal(protocol, caller, gate.identify(caller), method, request);
        Optional<KvFailure> atOnce = refusal.get();
        if (atOnce.isPresent()) {
            sink.fail(atOnce.get());
            return;
        }
        if (CallAudit.concerns(method, request)) {
            gate.audit().record(requester(gate.identify(caller)), method, request, null, null);
        }
        stream.follow(target.open(method, request, new GuardedSink<>(sink, refusal, stream)));
    }

    private Requester requester(Rights rights) {
        return Requester.of(caller, rights, protocol);
    }
}
