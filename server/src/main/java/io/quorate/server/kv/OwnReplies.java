package io.quorate.server.kv;

import io.quorate.kv.KvOutcome;
import io.quorate.kv.SessionCall;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The batches that a follower has forwarded, and answers itself if it applies them first. Thread-safe. */
final class OwnReplies {

    private final ReplicatedDatabase replica;

    // The following fields are guarded by this.
    private final Map<SessionCall, CompletableFuture<KvOutcome.Replied>> awaited = new LinkedHashMap<>();
    private boolean isListening;

    OwnReplies(ReplicatedDatabase replica) {
        this.replica = replica;
    }

    /** Completes on the applying thread, or never. The caller must {@link #forget} the call in the end. */
    synchronized CompletableFuture<KvOutcome.Replied> await(SessionCall call) {
        if (!isListening) {
            isListening = true;
            replica.addChangeListener(this::onApplied);
        }
        return awaited.computeIfAbsent(call, absent -> new CompletableFuture<>());
    }

    synchronized void forget(SessionCall call) {
        awaited.remove(call);
    }

    private void onApplied() {
        Map<SessionCall, CompletableFuture<KvOutcome.Replied>> open;
        synchronized (this) {
            open = awaited.isEmpty() ? Map.of() : new LinkedHashMap<>(awaited);
        }
        open.forEach((call, reply) -> replica.recentReply(call).ifPresent(reply::complete));
    }
}
