package io.quorate.kv.resp.batch;

import com.google.protobuf.Message;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.batch.ProgramCalls;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Passes calls to the node's service, and counts those that fail because the cluster cannot be
 * reached. Thread-safe.
 */
final class Outages implements KvService {

    /** After so many failures without a successful write, a leader that is known is of no use. */
    private static final int FAILURES_MAX = 25;

    private final KvNode node;
    private final KvService service;
    private final AtomicInteger failures = new AtomicInteger();
    private final AtomicLong count = new AtomicLong();

    Outages(KvNode node) {
        this.node = node;
        this.service = node.service();
    }

    /** A number that keeps growing during an outage, and only then. */
    long count() {
        return count.get();
    }

    @Override
    public <Q extends Message, A extends Message> CompletionStage<A> call(
            KvMethod<Q, A> method, Q request) {
        return service.call(method, request)
                .whenComplete(
                        (reply, failure) -> {
                            if (failure != null) {
                                onFailure(KvFailure.of(failure));
                            } else if (method == KvMethod.WRITE) {
                                failures.set(0);
                            }
                        });
    }

    private void onFailure(KvFailure failure) {
        if (ProgramCalls.isOutage(failure.detail())
                && (failures.incrementAndGet() > FAILURES_MAX
                        || !node.servingState().isServing())) {
            count.incrementAndGet();
        }
    }

    @Override
    public <Q extends Message, A extends Message> KvStream open(
            KvMethod<Q, A> method, Q request, KvSink<A> sink) {
        return service.open(method, request, sink);
    }
}
