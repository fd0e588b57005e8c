package io.quorate.kv.etcd;

import com.google.protobuf.Message;
import io.quorate.kv.etcd.service.Call;
import io.quorate.kv.etcd.service.CallListener;
import io.quorate.kv.etcd.service.Destination;
import io.quorate.kv.etcd.service.EtcdMethod;
import io.quorate.kv.etcd.service.Page;
import io.quorate.kv.etcd.service.Pages;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.v3.AuthenticateRequest;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.ClosableSet;
import io.quorate.kv.protocol.KvCaller;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Leads the calls of one port to their namespaces. At the shared port, a call's credentials name the namespace, and the
 * pages are the node's. At the port of a namespace, all is that namespace's. Thread-safe.
 */
final class PortRouting implements Destination {

    private final Namespaces namespaces;

    /** Empty at the shared port. */
    private final Optional<String> own;

    /** False once the namespace of an own port is deleted; its connections may still be open. */
    private final BooleanSupplier isInUse;

    /** The calls of further namespaces that may stay open indefinitely. */
    private final ClosableSet<NamespaceCall> waiting = new ClosableSet<>();

    PortRouting(Namespaces namespaces, Optional<String> own) {
        this.namespaces = namespaces;
        this.own = own;
        this.isInUse = own.map(namespaces::pin).orElse(() -> true);
    }

    private String namespaceOf(KvCaller caller) {
        return own.isPresent() ? own.get() : namespaces.nameOf(caller);
    }

    ClientBudget budgetOf(KvCaller caller) {
        return namespaces.budgetOf(namespaceOf(caller));
    }

    @Override
    public CallListener open(EtcdMethod method, Call call) {
        return own.isEmpty() && method.isLogin()
                ? new Login(method, call)
                : open(namespaceOf(call.caller()), method, call);
    }

    private CallListener open(String namespace, EtcdMethod method, Call call) {
        Destination destination = namespaces.destinationOf(namespace);
        if (!isInUse.getAsBoolean()) {
            call.fail(EtcdException.notBegun());
            return request -> {};
        }
        if (own.isEmpty() && destination == namespaces.ofDefault()) {
            return destination.open(method, call);
        }
        NamespaceCall ours = new NamespaceCall(call, named(call.caller()), UnaryOperator.identity());
        if (!method.waits()) {
            return destination.open(method, ours);
        }
        if (!waiting.add(ours)) {
            ours.fail(EtcdException.stopped());
            return request -> {};
        }
        return destination.open(method, ours).andOnEnd(() -> waiting.remove(ours));
    }

    private KvCaller named(KvCaller caller) {
        return own.map(caller::inNamespace).orElse(caller);
    }

    /** A login, whose namespace only its request shows. */
    private final class Login implements CallListener {
        private final EtcdMethod method;
        private final Call call;
        private CallListener opened = request -> {};

        Login(EtcdMethod method, Call call) {
            this.method = method;
            this.call = call;
        }

        @Override
        public void onRequest(Message request) {
            AuthenticateRequest login = (AuthenticateRequest) request;
            String namespace = namespaces.nameOf(login);
            if (namespaces.exists(namespace)) {
                opened = open(namespace, method, call);
                opened.onRequest(login);
            } else {
                namespaces.refuse(login, call);
            }
        }

        @Override
        public void onEnd() {
            opened.onEnd();
        }
    }

    @Override
    public void onRefused(EtcdMethod method, KvCaller caller, EtcdException error) {
        namespaces.destinationOf(namespaceOf(caller)).onRefused(method, caller, error);
    }

    @Override
    public CompletionStage<Page> page(String uri, KvCaller caller) {
        if (own.isEmpty()) {
            return namespaces.ofDefault().page(uri, caller);
        }
        return namespaces.isStopping() || !isInUse.getAsBoolean()
                ? CompletableFuture.completedFuture(Pages.unavailable(uri))
                : namespaces.destinationOf(own.get()).page(uri, named(caller));
    }

    /** Empty at the shared port, whose health the node reports. */
    Optional<Supplier<CompletionStage<Boolean>>> healthProbe() {
        return own.map(name -> () -> Pages.isReady(this));
    }

    /** Ends the port's streams and waiting calls, with an error that makes clients try another node. */
    void endLongCalls() {
        waiting.close().forEach(call -> call.fail(EtcdException.stopped()));
        if (own.isEmpty()) {
            namespaces.ofDefault().endLongCalls();
        }
    }
}
