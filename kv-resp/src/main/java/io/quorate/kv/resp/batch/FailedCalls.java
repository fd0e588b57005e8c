package io.quorate.kv.resp.batch;

import com.google.protobuf.Message;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.batch.ProgramCalls;
import io.quorate.kv.v1.ErrorDetail;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Passes calls to the node's service, and counts those that fail because the cluster cannot be
 * reached. Thread-safe.
 */
final class FailedCalls implements KvService {

    private final KvService service;
    private final AtomicLong count = new AtomicLong();

    FailedCalls(KvService service) {
        this.service = service;
    }

    long count() {
        return count.get();
    }

    @Override
    public <Q extends Message, A extends Message> CompletionStage<A> call(
            KvMethod<Q, A> method, Q request) {
        return service.call(method, request)
                .whenComplete(
                        (reply, failure) -> {
                            if (failure != null && isUnreachable(KvFailure.of(failure).detail())) {
                                count.incrementAndGet();
                            }
                        });
    }

    private static boolean isUnreachable(ErrorDetail why) {
        return ProgramCalls.isOutage(why) && !why.getCode().equals(KvErrorCode.OVERLOADED);
    }

    @Override
    public <Q extends Message, A extends Message> KvStream open(
            KvMethod<Q, A> method, Q request, KvSink<A> sink) {
        return service.open(method, request, sink);
    }
}
