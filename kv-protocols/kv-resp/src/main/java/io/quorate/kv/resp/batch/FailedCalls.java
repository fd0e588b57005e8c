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
import org.jspecify.annotations.Nullable;

/** Counts the calls that fail because the cluster cannot be reached. Thread-safe. */
final class FailedCalls {
    private final AtomicLong count = new AtomicLong();

    long count() {
        return count.get();
    }

    /** A view of a service whose failures are counted. */
    KvService of(KvService service) {
        return new KvService() {
            @Override
            public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
                return service.call(method, request).whenComplete((reply, failure) -> onEnded(failure));
            }

            @Override
            public <Q extends Message, A extends Message> KvStream open(
                    KvMethod<Q, A> method, Q request, KvSink<A> sink) {
                return service.open(method, request, sink);
            }
        };
    }

    private void onEnded(@Nullable Throwable failure) {
        if (failure != null && isUnreachable(KvFailure.of(failure).detail())) {
            count.incrementAndGet();
        }
    }

    private static boolean isUnreachable(ErrorDetail why) {
        return ProgramCalls.isOutage(why) && !why.getCode().equals(KvErrorCode.OVERLOADED);
    }
}
