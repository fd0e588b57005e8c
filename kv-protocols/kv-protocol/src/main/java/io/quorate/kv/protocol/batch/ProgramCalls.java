package io.quorate.kv.protocol.batch;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.v1.EndSession;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.OpenSession;
import io.quorate.kv.v1.ProgramCall;
import io.quorate.kv.v1.QueryReply;
import io.quorate.kv.v1.QueryRequest;
import io.quorate.kv.v1.SessionCall;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.support.Burst;
import io.quorate.support.RateWindow;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Calls programs, with retries for up to 10 s. Call it only on its {@link CallLoop}, where the results complete too; a
 * failure is a {@link KvFailure}. Each write takes effect once, however often it is retried. Writes that overlap get a
 * session each, and have no order. A write that has ended, even with an unknown outcome, cannot take effect after one
 * that begins later.
 */
public final class ProgramCalls {

    /**
     * Internal. How long a call is retried.
     *
     * @hidden
     */
    public static final Duration TIMEOUT = HedgedCall.TIMEOUT;

    private static final Duration SESSION_TIMEOUT = Duration.ofMinutes(10);

    /**
     * How long an instance created by {@link #settling} retries a write whose outcome is unknown. It is shorter than
     * the timeout of the session that deduplicates the write.
     */
    private static final Duration SETTLING_TIMEOUT = Duration.ofMinutes(4);

    private static final long NO_SESSION = 0;
    private static final int WINDOW_BYTES_MIN = 512 << 10;

    /** Each hop passes a batch on only when it has all of it, so one batch keeps one link busy. */
    private static final int BATCHES_PER_WINDOW = 4;

    private final KvService service;
    private final CallLoop loop;
    private final Duration unknownTimeout;

    /** The sessions without an open write, the one used last first. */
    private final Deque<Session> idle = new ArrayDeque<>();

    /** The sessions whose last write may still take effect, with the calls that end them. */
    private final Map<Long, CompletionStage<Void>> unfenced = new TreeMap<>();

    private final RateWindow window = new RateWindow(Duration.ofSeconds(2));

    private volatile boolean isFailing;

    /** A session, which has one open write at a time. */
    private final class Session {
        long id = NO_SESSION;
        long sequence;
        long renewedNanos;

        void use(long opened) {
            id = opened;
            sequence = 0;
            renewedNanos = loop.nanoTime();
        }
    }

    public ProgramCalls(KvService service, CallLoop loop) {
        this(service, loop, HedgedCall.TIMEOUT);
    }

    private ProgramCalls(KvService service, CallLoop loop, Duration unknownTimeout) {
        this.service = service;
        this.loop = loop;
        this.unknownTimeout = unknownTimeout;
        idle.push(new Session());
    }

    /**
     * Creates an instance for callers that must learn a write's reply even across an outage: a write whose outcome is
     * unknown is retried for 4 minutes.
     */
    public static ProgramCalls settling(KvService service, CallLoop loop) {
        return new ProgramCalls(service, loop, SETTLING_TIMEOUT);
    }

    /** Whether a failure is caused by an outage, so that other calls would fail in the same way. */
    public static boolean isOutage(ErrorDetail why) {
        return HedgedCall.isTransient(why) && !why.getRecorded();
    }

    /**
     * Internal. Whether a call may begin beside those that are open. Not after a failed attempt, since it would only
     * add to the retries.
     *
     * @hidden
     */
    public boolean mayOverlap() {
        return !isFailing;
    }

    /**
     * Internal. As {@link #mayOverlap}, for a write, which also needs room on the link.
     *
     * @hidden
     */
    public boolean mayOverlapWrites() {
        return mayOverlap() && window.hasRoom(WINDOW_BYTES_MIN, loop.nanoTime());
    }

    /**
     * Internal. The size for the next batch of writes, which follows the link up to a limit.
     *
     * @hidden
     */
    public int writeBytesMax(int limit) {
        double windowBytes = Math.max(WINDOW_BYTES_MIN, window.size(loop.nanoTime()));
        return (int) Math.min(limit, windowBytes / BATCHES_PER_WINDOW);
    }

    private <Q extends Message, A extends Message> CompletionStage<A> attempt(KvMethod<Q, A> method, Q request) {
        return service.call(method, request).whenComplete((reply, failure) -> isFailing = failure != null);
    }

    /** Runs a short linearizable query. */
    public CompletionStage<ByteString> query(ProgramCall call) {
        return HedgedCall.readOnly(loop, () -> sendQuery(call));
    }

    /** Runs a linearizable query that may take long. */
    public CompletionStage<ByteString> search(ProgramCall call) {
        return HedgedCall.slow(loop, () -> sendQuery(call));
    }

    /** As {@link #search}, for a query that only its limit of work bounds. */
    public CompletionStage<ByteString> longSearch(ProgramCall call) {
        return HedgedCall.longRead(loop, () -> sendQuery(call));
    }

    /** The burst lets this thread run the engine's loop, instead of waking that loop's thread. */
    private CompletionStage<ByteString> sendQuery(ProgramCall call) {
        QueryRequest request = QueryRequest.newBuilder().setProgramCall(call).build();

        return Burst.call(() -> attempt(KvMethod.QUERY, request)).thenApply(QueryReply::getReply);
    }

    /**
     * Opens the session in the background, so that the first write takes one round of consensus instead of two. Writes
     * do not wait for this, and open their own session if there is none yet.
     */
    public void prepareWrites() {
        openSession().thenAccept(opened -> {
            Session next = idle.peek();
            if (next != null && next.id == NO_SESSION) {
                next.use(opened);
            }
        });
    }

    /** Runs a call that may write. It goes through the replicated log. */
    public CompletionStage<ByteString> write(ProgramCall call) {
        return write(new SingleWrite(call));
    }

    /** A write that is never abandoned. */
    private record SingleWrite(ProgramCall call) implements BatchedWrite {
        @Override
        public boolean dropAbandoned() {
            return false;
        }

        @Override
        public boolean isAbandoned() {
            return false;
        }
    }

    /**
     * As {@link #write(ProgramCall)}, for a batch. The reply is that for the requests that were not dropped. It fails
     * once the write is abandoned.
     */
    public CompletionStage<ByteString> write(BatchedWrite call) {
        Session session = idle.isEmpty() ? new Session() : idle.pop();
        WriteAttempts write = new WriteAttempts(session, call, fence());
        int bytes = write.call.getSerializedSize();
        window.onSent(bytes);
        return write(write).whenComplete((reply, failure) -> {
            if (failure == null) {
                window.onSucceeded(bytes, loop.nanoTime());
            } else {
                window.onFailed(bytes);
            }
            if (failure != null && KvFailure.of(failure).detail().getOutcomeUnknown() && session.id != NO_SESSION) {
                unfenced.put(session.id, end(session.id));
                session.id = NO_SESSION;
            }
            idle.push(session);
        });
    }

    /** Completes once the sessions of the writes that were given up have ended. */
    private CompletionStage<Void> fence() {
        CompletionStage<Void> all = CompletableFuture.completedFuture(null);
        if (unfenced.isEmpty()) {
            return all;
        }
        for (Map.Entry<Long, CompletionStage<Void>> end : new TreeMap<>(unfenced).entrySet()) {
            // That call began earlier than this write, and may time out soon.
            CompletionStage<Void> ended = end.getValue().exceptionallyCompose(failure -> end(end.getKey()));
            all = all.runAfterBoth(ended, () -> {});
        }
        return all;
    }

    /** Ends a session, which rejects any late copy of its writes. */
    private CompletionStage<Void> end(long session) {
        WriteRequest request = WriteRequest.newBuilder()
                .setEndSession(EndSession.newBuilder().setSession(session))
                .build();
        return HedgedCall.readOnly(loop, () -> attempt(KvMethod.WRITE, request))
                .thenRun(() -> unfenced.remove(session));
    }

    private CompletionStage<ByteString> write(WriteAttempts write) {
        Session session = write.session;
        if (session.id == NO_SESSION || loop.nanoTime() - session.renewedNanos > SESSION_TIMEOUT.toNanos() / 2) {
            return inNewSession(write);
        }
        return inSession(write).exceptionallyCompose(failure -> {
            ErrorDetail why = KvFailure.of(failure).detail();
            // Retry in a new session only if the write certainly did not run. An
            // attempt with an unknown outcome may have run before the session
            // expired, and a new session could not deduplicate it.
            return why.getCode().equals(KvErrorCode.SESSION_EXPIRED) && !why.getOutcomeUnknown()
                    ? inNewSession(write)
                    : CompletableFuture.failedStage(failure);
        });
    }

    private CompletionStage<ByteString> inNewSession(WriteAttempts write) {
        return openSession().thenCompose(opened -> {
            write.session.use(opened);
            write.request = null;
            return inSession(write);
        });
    }

    private CompletionStage<Long> openSession() {
        WriteRequest request = WriteRequest.newBuilder()
                .setOpenSession(OpenSession.newBuilder().setLeaseMillis(SESSION_TIMEOUT.toMillis()))
                .build();
        return HedgedCall.readOnly(loop, () -> attempt(KvMethod.WRITE, request)).thenApply(WriteReply::getVersion);
    }

    private CompletionStage<ByteString> inSession(WriteAttempts write) {
        return write.fence
                .thenCompose(fenced -> HedgedCall.write(loop, unknownTimeout, write))
                .thenApply(reply -> {
                    write.session.renewedNanos = loop.nanoTime();
                    write.batch.onWritten(reply.getVersion());
                    return reply.getReply();
                });
    }

    /**
     * The attempts of a write in the session.
     *
     * <p>Invariant: a sequence number stands for one set of requests, and a write gets another set and number only
     * while all its attempts were refused.
     */
    private final class WriteAttempts implements HedgedCall.Attempts<WriteReply> {
        private final Session session;
        private final BatchedWrite batch;

        /** The first attempt waits for this, but a session may be opened meanwhile. */
        private final CompletionStage<Void> fence;

        private ProgramCall call;
        private @Nullable WriteRequest request;

        WriteAttempts(Session session, BatchedWrite batch, CompletionStage<Void> fence) {
            this.session = session;
            this.batch = batch;
            this.fence = fence;
            this.call = batch.call();
        }

        @Override
        public boolean prepare(boolean mayHaveRun) {
            if (!mayHaveRun && batch.dropAbandoned()) {
                call = batch.call();
                request = null;
            }
            return !batch.isAbandoned();
        }

        @Override
        public CompletionStage<WriteReply> send() {
            if (request == null) {
                request = numbered(session, call);
            }
            return attempt(KvMethod.WRITE, request);
        }
    }

    /**
     * The next request of the session. It acknowledges all earlier sequence numbers, which makes the session reject
     * them from then on.
     */
    private static WriteRequest numbered(Session session, ProgramCall call) {
        long sequence = ++session.sequence;
        return WriteRequest.newBuilder()
                .setProgramCall(call)
                .setSession(SessionCall.newBuilder()
                        .setSession(session.id)
                        .setSequence(sequence)
                        .setAcknowledged(sequence - 1))
                .build();
    }
}
