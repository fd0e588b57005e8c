package io.quorate.kv.client;

import io.quorate.admin.v1.ChangeEngineRequest;
import io.quorate.admin.v1.MembersReply;
import io.quorate.admin.v1.MembersRequest;
import io.quorate.api.internal.TypedText;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.protocol.KvMethod;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes a cluster's engine. A change names the generation that it replaces, so it is safe to repeat after
 * an unknown outcome.
 */
final class EngineCalls {

    private static final Set<String> RETRIABLE =
            Set.of(KvErrorCode.UNAVAILABLE, KvErrorCode.OVERLOADED, KvErrorCode.NO_QUORUM);

    private final AdminCalls calls;

    EngineCalls(AdminCalls calls) {
        this.calls = calls;
    }

    ClusterEngine current(long deadline) {
        MembersReply reply = calls.read(KvMethod.MEMBERS, MembersRequest.getDefaultInstance(), deadline);
        if (!reply.hasEngine()) {
            throw new KvClientException(
                    KvErrorCode.INVALID_UNSUPPORTED, "node " + reply.getNode() + " has no engine that can be changed");
        }
        return ClusterEngine.of(reply.getEngine());
    }

    ClusterEngine change(ChangeEngineRequest.Builder wanted) {
        long deadline = calls.deadline();
        ClusterEngine before = current(deadline);
        ChangeEngineRequest request =
                wanted.setExpectedGeneration(before.generation()).build();
        return fulfils(before, request) ? before : change(request, deadline);
    }

    private ClusterEngine change(ChangeEngineRequest request, long deadline) {
        boolean mayHaveTakenEffect = false;
        for (int attempt = 1; ; attempt++) {
            try {
                return ClusterEngine.of(calls.write(KvMethod.CHANGE_ENGINE, request, deadline));
            } catch (OutcomeUnknownException e) {
                mayHaveTakenEffect = true;
                if (!calls.awaitRetry(attempt, deadline)) {
                    throw e;
                }
            } catch (KvClientException e) {
                if (!RETRIABLE.contains(e.code()) || !calls.awaitRetry(attempt, deadline)) {
                    if (!mayHaveTakenEffect) {
                        throw e;
                    }
                    return earlierOutcome(request, e, deadline);
                }
            }
        }
    }

    /**
     * Reads the cluster's current engine to find out whether an earlier attempt changed it. A refused retry does not
     * show whether the earlier attempt took effect.
     */
    private ClusterEngine earlierOutcome(ChangeEngineRequest request, KvClientException refusal, long deadline) {
        ClusterEngine now;
        try {
            now = current(deadline);
        } catch (KvClientException e) {
            throw new OutcomeUnknownException(String.valueOf(e.getMessage()));
        }
        if (!fulfils(now, request)) {
            throw new OutcomeUnknownException(
                    "the leader was lost during the change, and a second attempt was refused: " + refusal.getMessage());
        }
        return now;
    }

    private static boolean fulfils(ClusterEngine engine, ChangeEngineRequest request) {
        return engine.name().equals(request.getEngine())
                && request.getSettingsMap().entrySet().stream()
                        .allMatch(wanted -> isSame(engine.settings().get(wanted.getKey()), wanted.getValue()));
    }

    /** The cluster reports choices and units in their canonical letter case. */
    private static boolean isSame(@Nullable String reported, String wanted) {
        return wanted.equals(reported)
                || (reported != null && TypedText.word(wanted).equals(TypedText.word(reported)));
    }
}
