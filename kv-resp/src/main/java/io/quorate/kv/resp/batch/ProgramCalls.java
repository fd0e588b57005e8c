package io.quorate.kv.resp.batch;

import com.google.protobuf.ByteString;
import io.netty.util.concurrent.EventExecutor;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.OpenSession;
import io.quorate.kv.v1.ProgramCall;
import io.quorate.kv.v1.QueryReply;
import io.quorate.kv.v1.QueryRequest;
import io.quorate.kv.v1.SessionCall;
import io.quorate.kv.v1.WriteRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Calls the program, and completes on the event loop. Writes come one at a time and belong to a
 * session, so each takes effect once however often it is sent.
 */
final class ProgramCalls {

    private static final Duration LEASE = Duration.ofMinutes(10);
    private static final long NO_SESSION = 0;

    private final KvService service;
    private final EventExecutor loop;
    private long session = NO_SESSION;
    private long sequence;
    private long renewedNanos;

    ProgramCalls(KvService service, EventExecutor loop) {
        this.service = service;
        this.loop = loop;
    }

    CompletionStage<ByteString> query(ProgramCall call) {
        return Retry.harmless(loop, () -> ask(call));
    }

    CompletionStage<ByteString> search(ProgramCall call) {
        return Retry.slow(loop, () -> ask(call));
    }

    private CompletionStage<ByteString> ask(ProgramCall call) {
        return service.call(KvMethod.QUERY, QueryRequest.newBuilder().setProgramCall(call).build())
                .thenApply(QueryReply::getReply);
    }

    CompletionStage<ByteString> write(ProgramCall call) {
        if (session == NO_SESSION
                || loop.ticker().nanoTime() - renewedNanos > LEASE.toNanos() / 2) {
            return inNewSession(call);
        }
        return inSession(call)
                .exceptionallyCompose(
                        failure -> {
                            ErrorDetail why = KvFailure.of(failure).detail();
                            // An attempt in doubt may have run before the session ended, and a new
                            // session would not know.
                            return why.getCode().equals(KvErrorCode.SESSION_EXPIRED)
                                            && !why.getOutcomeUnknown()
                                    ? inNewSession(call)
                                    : CompletableFuture.failedStage(failure);
                        });
    }

    private CompletionStage<ByteString> inNewSession(ProgramCall call) {
        WriteRequest request =
                WriteRequest.newBuilder()
                        .setOpenSession(OpenSession.newBuilder().setLeaseMillis(LEASE.toMillis()))
                        .build();
        return Retry.harmless(loop, () -> service.call(KvMethod.WRITE, request))
                .thenCompose(
                        opened -> {
                            session = opened.getVersion();
                            sequence = 0;
                            renewedNanos = loop.ticker().nanoTime();
                            return inSession(call);
                        });
    }

    /** Acknowledges all earlier calls, so one that was given up cannot run after this one. */
    private CompletionStage<ByteString> inSession(ProgramCall call) {
        sequence++;
        WriteRequest request =
                WriteRequest.newBuilder()
                        .setProgramCall(call)
                        .setSession(
                                SessionCall.newBuilder()
                                        .setSession(session)
                                        .setSequence(sequence)
                                        .setAcknowledged(sequence - 1))
                        .build();
        return Retry.write(loop, () -> service.call(KvMethod.WRITE, request))
                .thenApply(
                        reply -> {
                            renewedNanos = loop.ticker().nanoTime();
                            return reply.getReply();
                        });
    }
}
