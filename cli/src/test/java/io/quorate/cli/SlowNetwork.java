package io.quorate.cli;

import com.google.protobuf.Message;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** A network on which a call fails unless it is given so much time. */
public record SlowNetwork(long millis) implements OtherNetwork.Calls {
    @Override
    public <Q extends Message, A extends Message> CompletableFuture<A> call(
            KvConnection node, KvMethod<Q, A> method, Q request, long timeoutNanos) {
        long needed = TimeUnit.MILLISECONDS.toNanos(millis);
        Executor late = CompletableFuture.delayedExecutor(Math.min(needed, timeoutNanos), TimeUnit.NANOSECONDS);
        KvFailure tooLate = KvFailure.silence(KvErrorCode.DEADLINE_EXCEEDED, "slow", false);
        return CompletableFuture.supplyAsync(() -> timeoutNanos >= needed, late)
                .thenCompose(isInTime ->
                        isInTime ? node.call(method, request, timeoutNanos) : CompletableFuture.failedFuture(tooLate));
    }
}
