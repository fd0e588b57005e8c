package io.quorate.kv.resp.batch;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.program.AttachmentListener;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.batch.BatchedWrite;
import io.quorate.kv.protocol.batch.CallLoop;
import io.quorate.kv.protocol.batch.ProgramCalls;
import io.quorate.kv.resp.program.LargeUnit;
import io.quorate.kv.resp.program.RespProgram;
import io.quorate.kv.resp.program.UnitResult;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.ProgramCall;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the one job of a batch as a {@link LargeUnit}: it waits for the {@link LargeGate}, uploads the request, and
 * takes a large reply from this node's own replica. Only the event loop calls it, except as a listener.
 */
final class LargeCall implements AttachmentListener {

    /** Keeps apart the tags of calls that begin at one node in the same nanosecond. */
    private static final AtomicInteger CALLS = new AtomicInteger();

    private static final long POLL_MILLIS = 2;

    /** The longest wait for the gate, and for this node to apply the write. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(60);

    /** What all large calls of an event loop use. */
    record Route(KvNode node, CallLoop loop, ProgramCalls calls, LargeGate gate, int pieceBytes) {}

    private record Attachment(long version, List<List<Bytes>> replies) {}

    private final Route route;
    private final Batch batch;
    private final Job job;
    private final Bytes tag;
    private final CompletableFuture<ByteString> outcome = new CompletableFuture<>();
    private volatile @Nullable Attachment attachment;
    private volatile long gapVersion;

    LargeCall(Route route, Batch batch) {
        this.route = route;
        this.batch = batch;
        this.job = batch.firstJob();
        this.tag = Bytes.wrap(ByteBuffer.allocate(2 * Integer.BYTES + Long.BYTES)
                .putInt(route.node().status().getNode())
                .putLong(route.loop().nanoTime())
                .putInt(CALLS.incrementAndGet())
                .array());
    }

    /** Returns the reply of the program. If it says that the replies are attached, the job has them. */
    CompletionStage<ByteString> start() {
        await(
                route.gate()::tryEnter,
                this::run,
                () -> failure(
                        KvErrorCode.OVERLOADED,
                        "the large commands of other clients hold this node's memory; try again, or raise "
                                + CallLimits.BYTES_SETTING,
                        false));
        return outcome;
    }

    private void run() {
        Runnable stopListening = route.node().listen(RespProgram.NAME, this);
        outcome.whenComplete((reply, failure) -> {
            stopListening.run();
            // Leaves only when the connection has counted its reply.
            route.loop().execute(route.gate()::leave);
        });
        int pieceBytes = job.writes() ? route.pieceBytes() : Integer.MAX_VALUE;
        send(LargeUnit.split(Bytes.wrap(job.unit()), job.heapBytes(), tag, pieceBytes)
                .iterator());
    }

    private void send(Iterator<LargeUnit> pieces) {
        ProgramCall call = Batch.callOf(pieces.next().toUnit().encode());
        CompletionStage<ByteString> sent = job.writes()
                ? route.calls().write(new Write(batch, call))
                : route.calls().longSearch(call);
        sent.thenAccept(reply -> onReply(reply, pieces)).exceptionally(failure -> {
            outcome.completeExceptionally(
                    pieces.hasNext() ? notRun(KvFailure.of(failure).detail()) : failure);
            return null;
        });
    }

    /** One piece, which its client can give up as it can any batch. */
    private record Write(Batch batch, ProgramCall call) implements BatchedWrite {
        @Override
        public boolean dropAbandoned() {
            return batch.dropAbandoned();
        }

        @Override
        public boolean isAbandoned() {
            return batch.isAbandoned();
        }
    }

    /** Whatever has become of an earlier piece, the command has not run without the last. */
    private static KvFailure notRun(ErrorDetail why) {
        return KvFailure.answer(why.toBuilder().setOutcomeUnknown(false).build());
    }

    private void onReply(ByteString reply, Iterator<LargeUnit> pieces) {
        UnitResult result = UnitResult.decode(Bytes.wrap(reply.toByteArray())).get(0);
        if (result.ran() && pieces.hasNext()) {
            send(pieces);
        } else if (result.kind() == UnitResult.Kind.ATTACHED) {
            long version = result.replies().get(0).getLong(0);
            await(
                    () -> attachedSince(version) != null || gapVersion >= version,
                    () -> takeAttachment(version, reply),
                    LargeCall::replyLost);
        } else {
            outcome.complete(reply);
        }
    }

    /** A write attaches once. Each attempt of a read does, and a later one is as good as the one that replied. */
    private @Nullable Attachment attachedSince(long version) {
        Attachment last = attachment;
        return last != null && last.version() >= version ? last : null;
    }

    private void takeAttachment(long version, ByteString reply) {
        Attachment attached = attachedSince(version);
        attachment = null;
        if (attached == null) {
            outcome.completeExceptionally(replyLost());
        } else {
            job.attach(attached.replies());
            outcome.complete(reply);
        }
    }

    private static KvFailure replyLost() {
        return failure(
                KvErrorCode.OUTCOME_UNKNOWN,
                "the command has run, but this node has fallen too far behind to compute its large reply",
                true);
    }

    private static KvFailure failure(String code, String message, boolean isOutcomeUnknown) {
        return KvFailure.answer(ErrorDetail.newBuilder()
                .setCode(code)
                .setMessage(message)
                .setOutcomeUnknown(isOutcomeUnknown)
                .setRecorded(isOutcomeUnknown)
                .build());
    }

    private void await(BooleanSupplier isReady, Runnable next, Supplier<KvFailure> onTimeout) {
        poll(isReady, next, onTimeout, route.loop().nanoTime());
    }

    private void poll(BooleanSupplier isReady, Runnable next, Supplier<KvFailure> onTimeout, long startNanos) {
        if (isReady.getAsBoolean()) {
            next.run();
        } else if (route.loop().nanoTime() - startNanos > WAIT_MAX.toNanos()
                && route.loop().callBeingApplied() == 0) {
            outcome.completeExceptionally(onTimeout.get());
        } else {
            route.loop().schedule(() -> poll(isReady, next, onTimeout, startNanos), POLL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void onAttachment(long version, List<Bytes> pieces) {
        List<List<Bytes>> replies = LargeUnit.repliesIn(pieces, tag);
        if (replies != null) {
            attachment = new Attachment(version, replies);
        }
    }

    @Override
    public void onEvents(long version, List<Bytes> events) {
        // Only the attachments matter here.
    }

    @Override
    public void onGap(long version) {
        gapVersion = version;
    }
}
