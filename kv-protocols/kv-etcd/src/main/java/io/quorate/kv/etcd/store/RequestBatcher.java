package io.quorate.kv.etcd.store;

import io.quorate.api.Bytes;
import io.quorate.api.internal.OverloadDetector;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.etcd.program.Reply;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.batch.BatchPacer;
import io.quorate.kv.protocol.batch.CallLoop;
import io.quorate.kv.protocol.batch.ProgramCalls;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.support.Burst;
import io.quorate.support.RateWindow;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the requests of many clients in one call of the program, in the order of their arrival. Batches may overlap,
 * but a write waits for those in flight that its {@link WriteScope} meets, so the writes of a key keep their order. Any
 * thread may submit; results complete on the loop.
 *
 * <p>A request counts against the node's memory budget for clients until its result is complete, since it stays in the
 * queue even if its client gives up. It is dropped when its turn comes. If requests keep arriving faster than they are
 * served, the {@link OverloadDetector} refuses the excess.
 */
final class RequestBatcher {

    private static final Logger LOG = LoggerFactory.getLogger(RequestBatcher.class);

    private static final int BATCH_REQUESTS_MAX = 2_048;

    /** The requests in flight: about what succeeded in the last second, but at least this many. */
    private static final int WINDOW_REQUESTS_MIN = 64;

    /** The approximate heap that a job keeps alive beside its encoded request. */
    private static final int JOB_BYTES = 1 << 10;

    /** Where batches go. */
    interface Destination {
        /** Makes one call with the encoded requests. The stage completes on the loop. */
        CompletionStage<Reply> call(RequestBatch requests);
    }

    private final class Job {
        final Bytes request;
        final WriteScope scope;
        final Sender sender;
        final CompletableFuture<Result> result = new CompletableFuture<>();
        boolean goesAlone;

        /** Whether an overload may refuse it: it is a client's new request. A job that waits has had no effect. */
        boolean isRefusable;

        long queuedNanos;

        Job(Request request, Sender sender) {
            this.request = request.encode();
            this.scope = request.isReadOnly() ? WriteScope.NONE : WriteScope.of(request);
            this.sender = sender;
        }

        long heapBytes() {
            return JOB_BYTES + (long) request.size();
        }

        void complete(Result outcome) {
            memory.add(-heapBytes());
            result.complete(outcome);
        }

        void fail(EtcdException error) {
            memory.add(-heapBytes());
            result.completeExceptionally(error);
        }
    }

    /** The jobs of one call. */
    private static final class InFlight implements RequestBatch {
        private final int sent;
        private List<Job> jobs;

        InFlight(List<Job> jobs) {
            this.sent = jobs.size();
            this.jobs = jobs;
        }

        @Override
        public byte[] encode() {
            int bytes = 0;
            for (Job job : jobs) {
                bytes += job.request.size();
            }
            ByteBuffer out = ByteBuffer.allocate(bytes);
            jobs.forEach(job -> job.request.copyTo(out));
            return out.array();
        }

        @Override
        public boolean dropAbandoned() {
            List<Job> all = jobs;
            jobs = new ArrayList<>(all.size());
            for (Job job : all) {
                if (job.sender.hasGivenUp()) {
                    job.fail(EtcdException.timedOut());
                } else {
                    jobs.add(job);
                }
            }
            return jobs.size() < all.size();
        }

        @Override
        public boolean isAbandoned() {
            return jobs.stream().allMatch(job -> job.sender.hasGivenUp());
        }

        @Override
        public void onWritten(long version) {
            for (Job job : jobs) {
                job.sender.onWritten(version);
            }
        }
    }

    private final CallLoop loop;
    private final Destination destination;
    private final IntSupplier bytesMax;
    private final BatchPacer pacer;
    private final RateWindow window = new RateWindow(Duration.ofSeconds(1));
    private final LongSupplier roundTripNanos;
    private final OverloadDetector detector;
    private final BufferLimit.Share memory;
    private final Queue<Job> arrivals = new ConcurrentLinkedQueue<>();

    /** Set while the loop is going to poll {@link #arrivals} anyway, so a new job need not wake it. */
    private final AtomicBoolean isAwake = new AtomicBoolean();

    private volatile boolean isClosed;

    private final Deque<Job> waiting = new ArrayDeque<>();
    private final List<InFlight> inFlight = new ArrayList<>();

    /** Whether the first waiting job touches a key of a batch in flight, or the window is full. */
    private boolean isHeldBack;

    /**
     * How many jobs will be waiting once each client of the last batch has sent another request. The next batch is
     * delayed briefly until this many have arrived.
     */
    private int expected;

    /** @param mayOverlap see {@link BatchPacer} */
    RequestBatcher(
            CallLoop loop,
            IntSupplier bytesMax,
            BufferLimit buffers,
            Destination destination,
            BooleanSupplier mayOverlap,
            LongSupplier roundTripNanos) {
        this.roundTripNanos = roundTripNanos;
        this.loop = loop;
        this.destination = destination;
        this.bytesMax = bytesMax;
        this.detector = new OverloadDetector(ProgramCalls.TIMEOUT, loop::nanoTime);
        this.pacer = new BatchPacer(loop, this::send, mayOverlap);
        // The eviction callback does nothing: a queued request never waits for its client, so no
        // client can stall this memory.
        this.memory = buffers.open(() -> {});
    }

    /** Submits a client's request, or refuses it if the memory for clients is used up. */
    CompletableFuture<Result> offer(Request request) {
        return offer(request, EtcdStore.PATIENT);
    }

    /** Like {@link #offer(Request)}, for a write that is dropped if its client gives up in time. */
    CompletableFuture<Result> offer(Request request, Sender sender) {
        Job job = new Job(request, sender);
        job.isRefusable = true;
        return memory.tryAdd(job.heapBytes())
                ? enqueue(job)
                : CompletableFuture.failedFuture(EtcdException.tooManyRequests());
    }

    /** Submits a request that continues work which has begun, and so must not be refused. */
    CompletableFuture<Result> submit(Request request) {
        Job job = new Job(request, EtcdStore.PATIENT);
        memory.add(job.heapBytes());
        return enqueue(job);
    }

    private CompletableFuture<Result> enqueue(Job job) {
        arrivals.add(job);
        if (isClosed) {
            job.fail(EtcdException.stopped());
        } else if (!isAwake.get() && isAwake.compareAndSet(false, true)) {
            Runnable wake = () -> loop.execute(this::onArrival);
            if (!Burst.atEnd(wake)) {
                wake.run();
            }
        }
        return job.result;
    }

    private void onArrival() {
        listen();
        pacer.onRequest();
        if (waiting.size() >= expected) {
            pacer.stopLingering();
        }
    }

    /**
     * Moves newly submitted jobs to {@link #waiting}, and clears {@link #isAwake}, so that the next submitted job wakes
     * the loop.
     */
    private void listen() {
        isAwake.set(false);
        takeArrivals();
    }

    private void takeArrivals() {
        long now = loop.nanoTime();
        for (Job job = arrivals.poll(); job != null; job = arrivals.poll()) {
            job.queuedNanos = now;
            if (!job.isRefusable || detector.admits(waiting.size())) {
                waiting.add(job);
            } else {
                job.fail(EtcdException.tooManyRequests());
            }
        }
    }

    private boolean send() {
        listen();
        List<Job> jobs = isHeldBack || waiting.isEmpty() ? List.of() : gather();
        isHeldBack = jobs.isEmpty() && !waiting.isEmpty();
        if (jobs.isEmpty()) {
            return false;
        }
        isAwake.set(true);
        InFlight batch = new InFlight(jobs);
        inFlight.add(batch);
        destination
                .call(batch)
                .whenComplete(UnexpectedFailures.reporting((reply, failure) -> finish(batch, reply, failure)));
        return true;
    }

    private List<Job> gather() {
        WriteScope.Union taken = new WriteScope.Union();
        inFlight.forEach(batch -> batch.jobs.forEach(job -> taken.add(job.scope)));
        List<Job> batch = new ArrayList<>();
        long bytes = 0;
        int batchBytesMax = bytesMax.getAsInt();
        window.extendBy(3 * roundTripNanos.getAsLong());
        long now = loop.nanoTime();
        while (!waiting.isEmpty()
                && window.hasRoom(WINDOW_REQUESTS_MIN, now)
                && (inFlight.isEmpty() || !taken.meets(waiting.getFirst().scope))) {
            bytes += waiting.getFirst().request.size();
            if (!batch.isEmpty()
                    && (batch.get(0).goesAlone || batch.size() == BATCH_REQUESTS_MAX || bytes > batchBytesMax)) {
                break;
            }
            window.onSent(1);
            batch.add(waiting.removeFirst());
        }
        return batch;
    }

    private void finish(InFlight call, Reply reply, @Nullable Throwable failure) {
        List<Job> batch = call.jobs;
        inFlight.remove(call);
        int served = failure == null ? reply.results().size() : 0;
        window.onSucceeded(served, loop.nanoTime());
        window.onFailed(call.sent - served);
        isHeldBack = false;
        takeArrivals();
        expected = waiting.size() + batch.size();
        try {
            settle(batch, reply, failure);
        } finally {
            listen();
            pacer.onBatchDone(expected >= BatchPacer.LINGER_CLIENTS_MIN && waiting.size() < expected);
        }
    }

    private void settle(List<Job> batch, Reply reply, @Nullable Throwable failure) {
        if (failure != null) {
            fail(batch, KvFailure.of(failure).detail());
        } else if (!isClosed) {
            List<Result> results = reply.results();
            sendAgain(batch.subList(results.size(), batch.size()));
            Burst.run(() -> complete(batch, results));
            if (!results.isEmpty()) {
                refuseExcess(results.size());
            }
        }
    }

    private void refuseExcess(int succeeded) {
        long now = loop.nanoTime();
        long waited = waiting.isEmpty() ? 0 : now - waiting.getFirst().queuedNanos;
        Deque<Job> kept = new ArrayDeque<>(0);
        for (int left = detector.onSucceeded(succeeded, waiting.size(), waited, now); left > 0; left--) {
            Job newest = waiting.removeLast();
            if (newest.isRefusable) {
                newest.fail(EtcdException.tooManyRequests());
            } else {
                kept.addFirst(newest);
            }
        }
        waiting.addAll(kept);
    }

    private static void complete(List<Job> batch, List<Result> results) {
        for (int i = 0; i < results.size(); i++) {
            batch.get(i).complete(results.get(i));
        }
    }

    private void sendAgain(List<Job> jobs) {
        for (int i = jobs.size() - 1; i >= 0; i--) {
            waiting.addFirst(jobs.get(i));
        }
    }

    private void fail(List<Job> batch, ErrorDetail why) {
        if ((why.getCode().startsWith(KvErrorCode.INVALID) || why.getCode().equals(KvErrorCode.DISK_FULL))
                && !why.getOutcomeUnknown()
                && batch.size() > 1) {
            // The batch exceeded a limit, or would add data to a full disk, and changed nothing.
            // Retry each job in a batch of its own, so that only the jobs that are to blame fail.
            batch.forEach(job -> job.goesAlone = true);
            sendAgain(batch);
            return;
        }
        LOG.debug("a batch of {} requests has failed: {}", batch.size(), why.getMessage());
        EtcdException error = Errors.of(why);
        batch.forEach(job -> job.fail(error));
        if (ProgramCalls.isOutage(why)) {
            // Fail the queued jobs too, or they would wait for another full timeout.
            failWaiting(error);
        }
    }

    private void failWaiting(EtcdException error) {
        while (!waiting.isEmpty()) {
            waiting.removeFirst().fail(error);
        }
    }

    /** Fails all pending requests, and all that are submitted later. */
    void close() {
        isClosed = true;
        memory.close();
        loop.execute(() -> {
            inFlight.forEach(batch -> sendAgain(batch.jobs));
            takeArrivals();
            failWaiting(EtcdException.stopped());
        });
    }
}
