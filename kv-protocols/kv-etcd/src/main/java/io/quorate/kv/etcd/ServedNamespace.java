package io.quorate.kv.etcd;

import com.google.common.base.Suppliers;
import com.google.protobuf.Message;
import io.quorate.kv.etcd.service.Call;
import io.quorate.kv.etcd.service.CallListener;
import io.quorate.kv.etcd.service.Destination;
import io.quorate.kv.etcd.service.EtcdMethod;
import io.quorate.kv.etcd.service.EtcdServices;
import io.quorate.kv.etcd.service.Page;
import io.quorate.kv.etcd.service.Pages;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.StoreSettings;
import io.quorate.kv.protocol.ClosableSet;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.namespace.NamespaceFrontEnd;
import io.quorate.kv.protocol.namespace.Tunnel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** A further namespace, served from this node's replica. Its methods are declared at its first call. Thread-safe. */
final class ServedNamespace extends StoreFrontEnd implements NamespaceFrontEnd, Destination {

    private final String name;
    private final FrontEndContext context;
    private final Namespaces namespaces;
    private final String address;
    private final Supplier<EtcdServices> services = Suppliers.memoize(this::declare);
    private final ClosableSet<NamespaceCall> calls = new ClosableSet<>();
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private final AtomicBoolean isStoreOpen = new AtomicBoolean(true);

    ServedNamespace(
            String name,
            FrontEndContext context,
            EtcdStore store,
            StoreSettings settings,
            Namespaces namespaces,
            String address) {
        super(context.node().orElseThrow(), store, settings);
        this.name = name;
        this.context = context;
        this.namespaces = namespaces;
        this.address = address;
    }

    private EtcdServices declare() {
        return new EtcdServices(
                context.node().orElseThrow(),
                store,
                namespaces.spoolOf(name),
                settings.version(),
                context.tls().isPresent());
    }

    @Override
    public CallListener open(EtcdMethod method, Call call) {
        NamespaceCall ours = new NamespaceCall(call, call.caller(), this::asStopIfLeft);
        if (!calls.add(ours)) {
            onCallEnded(ours);
            call.fail(EtcdException.notBegun());
            return request -> {};
        }
        store.wake();
        return services.get().open(method, ours).andOnEnd(() -> onCallEnded(ours));
    }

    /**
     * A replica that has left its group knows no leader, but the namespace has one. Clients give up their watches after
     * that error, and resume them after a stop.
     */
    private EtcdException asStopIfLeft(EtcdException error) {
        if (!error.isNoLeader()) {
            return error;
        }
        ServingState state = context.node().orElseThrow().servingState();
        return calls.isClosed() || state == ServingState.NOT_A_MEMBER || state == ServingState.STOPPED
                ? EtcdException.stopped()
                : error;
    }

    private void onCallEnded(NamespaceCall call) {
        calls.remove(call);
        if (calls.isClosed() && calls.items().isEmpty()) {
            drained.complete(null);
        }
    }

    @Override
    public CompletableFuture<?> prepareRelayed(Message request) {
        return services.get().prepareRelayed(request).exceptionally(failure -> {
            throw asStopIfLeft(EtcdException.of(failure));
        });
    }

    @Override
    public void onRefused(EtcdMethod method, KvCaller caller, EtcdException error) {
        services.get().onRefused(method, caller, error);
    }

    @Override
    public CompletionStage<Page> page(String uri, KvCaller caller) {
        return calls.isClosed()
                ? CompletableFuture.completedFuture(Pages.unavailable(uri))
                : services.get().page(uri, caller);
    }

    @Override
    public void accept(Tunnel tunnel, KvCaller caller) {
        namespaces.relay().accept(tunnel, caller, this, context.budget().buffers());
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public void setServing(boolean serving) {
        if (!serving && !calls.items().isEmpty()) {
            services.get().endCallsWithoutLeader();
        }
    }

    /** Leaves new calls to other nodes, and ends those that would wait. */
    void stopAccepting() {
        namespaces.remove(name, this);
        if (calls.close().isEmpty()) {
            drained.complete(null);
        } else {
            services.get().endLongCalls();
        }
    }

    void awaitCalls(long deadlineNanos) {
        drained.completeOnTimeout(null, deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)
                .join();
    }

    @Override
    public void kill() {
        stopAccepting();
        if (isStoreOpen.getAndSet(false)) {
            store.close();
        }
        // The port stays open, and a stopped replica completes nothing that a call waits for.
        calls.items().forEach(NamespaceCall::stopUnlessAnswered);
    }

    @Override
    public void close() {
        stopAccepting();
        awaitCalls(System.nanoTime() + FrontEndLimits.SHUTDOWN_GRACE.toNanos());
        kill();
    }
}
