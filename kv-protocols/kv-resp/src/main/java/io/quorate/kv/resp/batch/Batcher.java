package io.quorate.kv.resp.batch;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.batch.BatchPacer;
import io.quorate.kv.protocol.batch.CallLoop;
import io.quorate.kv.protocol.meter.RequestOutcome;
import io.quorate.kv.resp.program.UnitResult;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.v1.ErrorDetail;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Batches the jobs of one kind of {@link Access}. A {@link BatchPacer} decides when each batch is sent. Batches may
 * overlap, since a {@link Pipeline} is in only one of them.
 */
final class Batcher {

    private static final Logger LOG = LoggerFactory.getLogger(Batcher.class);

    private final BatchPacer pacer;
    private final Access access;
    private final IntSupplier bytesMax;
    private final Function<Batch, CompletionStage<ByteString>> program;
    private final Deque<Pipeline> waiting = new ArrayDeque<>();

    /**
     * The pipelines of the previous batch that have not queued their next request yet. The pacer may delay the next
     * batch briefly, so that they can join it.
     */
    private final Set<Pipeline> expected = new HashSet<>();

    Batcher(
            CallLoop loop,
            Access access,
            IntSupplier bytesMax,
            Function<Batch, CompletionStage<ByteString>> program,
            BooleanSupplier mayOverlap) {
        this.pacer = new BatchPacer(loop, this::send, mayOverlap);
        this.access = access;
        this.bytesMax = bytesMax;
        this.program = program;
    }

    boolean isBusy() {
        return pacer.isBusy();
    }

    void enter(Pipeline pipeline) {
        waiting.add(pipeline);
        pacer.onRequest();
    }

    void stopExpecting(Pipeline pipeline) {
        if (expected.remove(pipeline) && expected.isEmpty()) {
            pacer.stopLingering();
        }
    }

    private boolean send() {
        expected.clear();
        Batch batch = gather(bytesMax.getAsInt());
        if (batch.size() == 0) {
            return false;
        }
        program.apply(batch).whenComplete((reply, failure) -> finish(batch, reply, failure));
        return true;
    }

    private Batch gather(int bytes) {
        Batch batch = new Batch(access, bytes);
        while (!waiting.isEmpty() && (waiting.getFirst().isEmpty() || batch.take(waiting.getFirst()))) {
            waiting.removeFirst();
        }
        return batch;
    }

    private void finish(Batch batch, ByteString reply, @Nullable Throwable failure) {
        List<Pipeline> served = batch.pipelines();
        if (served.size() + waiting.size() >= BatchPacer.LINGER_CLIENTS_MIN) {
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
        pacer.onBatchDone(!expected.isEmpty());
    }

    private void fail(Batch batch, ErrorDetail why) {
        RespError error = Refusals.errorOf(why);
        if (error.isOutage()) {
            // Also refuse the queued jobs, which would otherwise wait for another full timeout.
            List<Batch> queued = new ArrayList<>();
            while (!waiting.isEmpty()) {
                queued.add(gather(Integer.MAX_VALUE));
            }
            queued.forEach(each -> each.refuse(error, RequestOutcome.REFUSED));
        }
        if (why.getOutcomeUnknown()) {
            LOG.warn(
                    "closing the connections of {} RESP commands whose outcome is unknown: {}",
                    batch.size(),
                    why.getMessage());
            batch.abandon();
        } else if (mayBeDueToOneJob(why) && batch.size() > 1) {
            batch.split();
        } else {
            boolean isInvalid = why.getCode().startsWith(KvErrorCode.INVALID);
            batch.refuse(error, isInvalid ? RequestOutcome.INVALID : RequestOutcome.REFUSED);
        }
    }

    /** One job may exceed a limit, or be the only one that adds data to a full disk. */
    private static boolean mayBeDueToOneJob(ErrorDetail why) {
        return why.getCode().startsWith(KvErrorCode.INVALID) || why.getCode().equals(KvErrorCode.DISK_FULL);
    }
}
