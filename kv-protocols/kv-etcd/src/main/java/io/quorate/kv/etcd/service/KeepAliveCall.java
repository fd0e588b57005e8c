package io.quorate.kv.etcd.service;

import com.google.protobuf.Message;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.v3.LeaseKeepAliveRequest;
import io.quorate.kv.etcd.v3.LeaseKeepAliveResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A stream of lease renewals. It ends once the client's last renewal is answered. */
final class KeepAliveCall extends LongCall {

    /**
     * The most renewals in flight. It is high so that they share batches: a client may renew thousands of leases over
     * one stream.
     */
    private static final int RENEWALS_MAX = 256;

    private final EtcdStore store;

    /** The number of renewals in flight, plus one while the client may still send more. */
    private final AtomicInteger unfinished = new AtomicInteger(1);

    /** The number of answered renewals whose flow-control credit has not been returned to the client yet. */
    private final AtomicInteger answered = new AtomicInteger();

    /** Completes when the last renewal has been passed to the store. */
    private volatile CompletableFuture<Void> passed = CompletableFuture.completedFuture(null);

    private KeepAliveCall(Call call, CallGuard guard, LongCalls calls, EtcdStore store) {
        super(call, guard, calls);
        this.store = store;
    }

    static CallListener open(Call call, CallGuard guard, LongCalls calls, EtcdStore store) {
        KeepAliveCall renewals = new KeepAliveCall(call, guard, calls, store);
        renewals.admit(
                KeyRules::writeSome,
                LeaseKeepAliveRequest.getDefaultInstance(),
                true,
                () -> renewals.request(RENEWALS_MAX));
        return renewals;
    }

    @Override
    public void onRequest(Message request) {
        unfinished.incrementAndGet();
        if (passed.isDone() && access().control().isCurrent()) {
            renew((LeaseKeepAliveRequest) request);
            return;
        }
        passed = passed.thenCompose(earlier -> access().catchUp(true))
                .thenRun(() -> renew((LeaseKeepAliveRequest) request))
                .whenComplete((none, failure) -> {
                    if (failure != null) {
                        fail(EtcdException.of(failure));
                    }
                });
    }

    private void renew(LeaseKeepAliveRequest request) {
        if (isAllowed()) {
            store.leaseKeepAlive(request, guard()).whenComplete(this::onRenewed);
        }
    }

    private void onRenewed(LeaseKeepAliveResponse reply, @Nullable Throwable failure) {
        if (failure != null) {
            fail(EtcdException.of(failure));
            return;
        }
        reply(reply);
        answered.incrementAndGet();
        onReady();
        finishOne();
    }

    @Override
    public void onReady() {
        int count = isReady() ? answered.getAndSet(0) : 0;
        if (count > 0) {
            request(count);
        }
    }

    @Override
    public void onLastRequest() {
        finishOne();
    }

    private void finishOne() {
        if (unfinished.decrementAndGet() == 0) {
            complete();
        }
    }
}
