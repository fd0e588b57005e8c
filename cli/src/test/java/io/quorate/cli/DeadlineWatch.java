package io.quorate.cli;

import com.google.protobuf.Message;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvMethod;
import java.time.Duration;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CompletableFuture;

/** A network that delays each call by 50 ms, and notes until when the calls may last. */
public final class DeadlineWatch implements OtherNetwork.Calls {
    private final SlowNetwork network = new SlowNetwork(50);
    private final LongSummaryStatistics beginNanos = new LongSummaryStatistics();
    private final LongSummaryStatistics deadlineNanos = new LongSummaryStatistics();

    @Override
    public synchronized <Q extends Message, A extends Message> CompletableFuture<A> call(
            KvConnection node, KvMethod<Q, A> method, Q request, long timeoutNanos) {
        long now = System.nanoTime();
        beginNanos.accept(now);
        deadlineNanos.accept(now + timeoutNanos);
        return network.call(node, method, request, timeoutNanos);
    }

    /** The time from the first call to the latest deadline: the timeout, if all calls share one. */
    public synchronized Duration allowed() {
        return Duration.ofNanos(deadlineNanos.getMax() - beginNanos.getMin());
    }
}
