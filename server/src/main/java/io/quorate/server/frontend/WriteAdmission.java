package io.quorate.server.frontend;

import com.google.protobuf.Message;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineLimits;
import io.quorate.api.internal.FutureFailure;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.runtime.admission.AdmissionQueue;
import io.quorate.runtime.admission.PendingLimit;
import io.quorate.server.group.KvGroup;
import io.quorate.server.kv.Failures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Passes the writes of this node's own clients through an {@link AdmissionQueue}, before they are proposed or
 * forwarded. Thread-safe.
 */
final class WriteAdmission {

    /** A refusal names no leader, so it needs no addresses. */
    private static final Failures REFUSALS = new Failures(member -> "");

    private final AdmissionQueue<WriteReply> queue;

    WriteAdmission(KvGroup group) {
        EngineLimits limits = group.node().config().engineLimits();
        this.queue = new AdmissionQueue<>(
                group.engine(),
                limits,
                new PendingLimit(limits),
                AdmissionQueue.Gate.OPEN,
                group.node().scheduler()::nanoTime,
                (reply, failure) ->
                        failure == null || wasApplied(KvFailure.of(failure).detail()));
        group.engine().addListener(event -> {
            if (event.kind() == EngineEvent.Kind.LEADER_CHANGED) {
                queue.onLeaderChanged();
            }
        });
    }

    private static boolean wasApplied(ErrorDetail why) {
        return why.getRecorded() || why.getCode().equals(KvErrorCode.CONFLICT);
    }

    /** Sessions and dry runs never wait: they cost little, and health checks need the latter. */
    private static boolean mayWait(WriteRequest write) {
        return !write.hasOpenSession() && !write.hasEndSession() && !write.hasDryRun();
    }

    KvService before(KvService service) {
        return new KvService() {
            // The cast is safe: only the method WRITE has a WriteRequest.
            @SuppressWarnings("unchecked")
            @Override
            public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
                return request instanceof WriteRequest write && mayWait(write)
                        ? (CompletionStage<A>) admit(write, service)
                        : service.call(method, request);
            }

            @Override
            public <Q extends Message, A extends Message> KvStream open(
                    KvMethod<Q, A> method, Q request, KvSink<A> sink) {
                return service.open(method, request, sink);
            }
        };
    }

    private CompletionStage<WriteReply> admit(WriteRequest write, KvService service) {
        return queue.pass(write.getSerializedSize(), () -> service.call(KvMethod.WRITE, write))
                .exceptionallyCompose(failure -> CompletableFuture.failedStage(
                        FutureFailure.of(failure) instanceof ConsensusException ? REFUSALS.of(failure) : failure));
    }
}
