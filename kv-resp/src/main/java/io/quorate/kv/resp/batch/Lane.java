package io.quorate.kv.resp.batch;

import com.google.protobuf.ByteString;
import io.netty.util.concurrent.EventExecutor;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.resp.program.Access;
import io.quorate.kv.resp.program.UnitResult;
import io.quorate.kv.resp.wire.RespError;
import io.quorate.kv.resp.wire.Text;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.ProgramCall;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one batch at a time. All that gathers meanwhile forms the next one, so batches grow with the
 * load.
 *
 * <p>Busy clients send again as soon as they have their reply. After a batch the lane lingers for
 * them, for a part of the time that the batch took; otherwise they would form two groups that
 * always wait for each other.
 */
final class Lane {

    private static final Logger LOG = LoggerFactory.getLogger(Lane.class);

    private static final long LINGER_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(2);

    /** Fewer connections save too little to be worth a timer. */
    private static final int LINGER_PIPELINES_MIN = 4;

    private final EventExecutor loop;
    private final Access access;
    private final int bytesMax;
    private final Function<ProgramCall, CompletionStage<ByteString>> program;
    private final Deque<Pipeline> waiting = new ArrayDeque<>();
    private final Set<Pipeline> expected = new HashSet<>();
    private @Nullable Future<?> lingering;
    private long sentNanos;
    private boolean busy;

    Lane(
            EventExecutor loop,
            Access access,
            int bytesMax,
            Function<ProgramCall, CompletionStage<ByteString>> program) {
        this.loop = loop;
        this.access = access;
        this.bytesMax = bytesMax;
        this.program = program;
    }

    void enter(Pipeline pipeline) {
        waiting.add(pipeline);
        if (!busy) {
            busy = true;
            // The loop first reads the other connections that are ready.
            loop.execute(this::send);
        }
    }

    void stopExpecting(Pipeline pipeline) {
        if (expected.remove(pipeline)
                && expected.isEmpty()
                && lingering != null
                && lingering.cancel(false)) {
            loop.execute(this::send);
        }
    }

    private void send() {
        expected.clear();
        lingering = null;
        sentNanos = loop.ticker().nanoTime();
        Batch batch = gather(bytesMax);
        busy = batch.size() > 0;
        if (busy) {
            program.apply(batch.call())
                    .whenComplete((reply, failure) -> finish(batch, reply, failure));
        }
    }

    private Batch gather(int bytes) {
        Batch batch = new Batch(access, bytes);
        while (!waiting.isEmpty()
                && (waiting.getFirst().isEmpty() || batch.take(waiting.getFirst()))) {
            waiting.removeFirst();
        }
        return batch;
    }

    private void finish(Batch batch, ByteString reply, @Nullable Throwable failure) {
        long lingerNanos = Math.min(LINGER_NANOS_MAX, (loop.ticker().nanoTime() - sentNanos) / 2);
        List<Pipeline> served = batch.pipelines();
        if (served.size() + waiting.size() >= LINGER_PIPELINES_MIN) {
            expected.addAll(served);
        }
        try {
            if (failure == null) {
                batch.complete(UnitResult.decode(Bytes.wrap(reply.toByteArray())));
            } else {
                fail(batch, KvFailure.of(failure).detail());
            }
        } catch (RuntimeException e) {
            LOG.error("a batch of RESP commands failed unexpectedly", e);
            batch.abandon();
        }
        if (expected.isEmpty()) {
            loop.execute(this::send);
        } else {
            lingering = loop.schedule(this::send, lingerNanos, TimeUnit.NANOSECONDS);
        }
    }

    private void fail(Batch batch, ErrorDetail why) {
        boolean isOutage = Retry.isTransient(why);
        RespError error =
                new RespError(
                        (isOutage ? "CLUSTERDOWN " : "ERR ")
                                + Text.of(Bytes.utf8(why.getMessage())));
        if (isOutage) {
            // Otherwise those that have waited behind this batch would wait as long again.
            gather(Integer.MAX_VALUE).refuse(error);
        }
        if (why.getOutcomeUnknown()) {
            LOG.warn(
                    "closes the connections of {} RESP commands whose outcome is unknown: {}",
                    batch.size(),
                    why.getMessage());
            batch.abandon();
        } else if (why.getCode().startsWith(KvErrorCode.INVALID) && batch.size() > 1) {
            batch.split();
        } else {
            batch.refuse(error);
        }
    }
}
