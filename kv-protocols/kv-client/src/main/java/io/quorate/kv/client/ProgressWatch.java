package io.quorate.kv.client;

import io.quorate.api.GroupAdmin;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.RunningOperation;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Follows one operation in a node's status, and ends the wait once it stands still or the node falls silent. Time is
 * counted in checks, which a suspended process misses. Not thread-safe.
 */
final class ProgressWatch {

    static final String SNAPSHOT = "snapshot";
    static final String DIGEST = "digest";
    static final String BACKUP = "backup";

    /** How long the caller waits before each {@link #check}. */
    static final Duration PAUSE = Duration.ofMillis(200);

    /** Once the node has answered, a request for its status waits at least this long. */
    private static final Duration POLL_TIMEOUT_MIN = Duration.ofSeconds(10);

    private final KvConnection node;
    private final String kind;
    private final LongOperations.Patience patience;
    private final Duration timeout;
    private @Nullable CompletableFuture<StatusReply> asked;
    private boolean hasAnswered;
    private boolean isReceiving;
    private List<RunningOperation> seen = List.of();
    private Duration still = Duration.ZERO;
    private Duration silent = Duration.ZERO;

    /** The node that has answered first. A relay may lead to another one later. */
    private OptionalInt watched = OptionalInt.empty();

    /** Why the newest request for the status has failed; empty if it has not. */
    private String problem = "";

    /** @param timeout how long the node may take to answer */
    ProgressWatch(KvConnection node, String kind, LongOperations.Patience patience, Duration timeout) {
        this.node = node;
        this.kind = kind;
        this.patience = patience;
        this.timeout = timeout;
    }

    static List<RunningOperation> running(StatusReply status, String kind) {
        return status.getOperationsList().stream()
                .filter(each -> each.getKind().equals(kind))
                .toList();
    }

    /** Notes that a part of the result has arrived. */
    void onPart() {
        hasAnswered = true;
        isReceiving = true;
        still = Duration.ZERO;
        silent = Duration.ZERO;
        // Its answer may be late behind the parts.
        asked = null;
    }

    /**
     * Notes that a {@link #PAUSE} has passed without a result.
     *
     * @throws KvFailure if it is no use to wait any longer
     */
    void check() {
        still = still.plus(PAUSE);
        silent = silent.plus(PAUSE);
        if (asked != null && asked.isDone()) {
            read(asked);
            asked = null;
        }
        if (asked == null) {
            Duration wait = hasAnswered ? Collections.max(List.of(timeout, POLL_TIMEOUT_MIN)) : timeout;
            asked = node.call(KvMethod.STATUS, StatusRequest.getDefaultInstance(), wait.toNanos());
        }
        if (hasAnswered && silent.compareTo(patience.standstill()) > 0) {
            throw KvFailure.answer(KvErrorCode.TIMEOUT, whySilent(), false);
        }
        if (hasAnswered && still.compareTo(standstill()) > 0) {
            throw KvFailure.answer(KvErrorCode.TIMEOUT, whyStill(), false);
        }
    }

    /** A backup has steps that work without showing it, and must not fail for a short timeout. */
    private Duration standstill() {
        return kind.equals(BACKUP)
                ? Collections.max(List.of(patience.standstill(), GroupAdmin.STANDSTILL_TIMEOUT))
                : patience.standstill();
    }

    private void read(CompletableFuture<StatusReply> answer) {
        try {
            onStatus(answer.join());
        } catch (CompletionException e) {
            KvFailure failure = KvFailure.of(e);
            if (KvClientException.of(failure).isDenied()) {
                onRunning(List.of());
            } else if (!hasAnswered
                    && (!failure.isAnswer() || failure.detail().getCode().equals(KvErrorCode.UNAVAILABLE))) {
                throw failure;
            } else {
                hasAnswered = true;
                problem = failure.detail().getMessage();
            }
        }
    }

    private void onStatus(StatusReply status) {
        watched = OptionalInt.of(watched.orElse(status.getNode()));
        if (status.getNode() != watched.getAsInt()) {
            silent = Duration.ZERO;
            problem = "its calls now lead to node " + status.getNode();
            return;
        }
        onRunning(running(status, kind));
        if (!seen.isEmpty() && !isReceiving) {
            patience.listener().onProgress(status.getNode(), seen.get(0));
        }
    }

    private void onRunning(List<RunningOperation> now) {
        // A backup whose progress cannot be seen may take as long as its node answers.
        if (!hasAnswered || !now.equals(seen) || (now.isEmpty() && kind.equals(BACKUP))) {
            still = Duration.ZERO;
        }
        hasAnswered = true;
        silent = Duration.ZERO;
        seen = now;
        problem = "";
    }

    private String name() {
        return watched.isPresent() ? "node " + watched.getAsInt() : "the node";
    }

    private String whySilent() {
        return "%s has given no status during its %s for %d s%s"
                .formatted(name(), kind, patience.standstill().toSeconds(), problem.isEmpty() ? "" : ": " + problem);
    }

    private String whyStill() {
        String name = name();
        String time = standstill().toSeconds() + " s";
        if (!problem.isEmpty()) {
            return "%s has shown no progress with its %s for %s: %s".formatted(name, kind, time, problem);
        }
        if (seen.isEmpty()) {
            return "%s has not finished its %s within %s, and shows no progress; give a longer timeout"
                    .formatted(name, kind, time);
        }
        return "%s has made no progress with its %s for %s: it %s; see its log, or give a longer timeout"
                .formatted(name, kind, time, seen.get(0).getStep());
    }
}
