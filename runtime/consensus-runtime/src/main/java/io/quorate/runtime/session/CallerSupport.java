package io.quorate.runtime.session;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.runtime.poll.Polls;
import io.quorate.support.session.CallerFailure;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether this replica may send the session commands of remote callers. It needs the group's time, and only an
 * opening may be the group's first. Thread-safe.
 */
final class CallerSupport {

    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ConsensusEngine engine;
    private final Deduplicator deduplicator;
    private final PeerClocks clocks;
    private final Route route;
    private final Polls polls;

    CallerSupport(ConsensusEngine engine, Deduplicator deduplicator, PeerClocks clocks, Route route, Polls polls) {
        this.engine = engine;
        this.deduplicator = deduplicator;
        this.clocks = clocks;
        this.route = route;
        this.polls = polls;
    }

    /** Whether any command may be sent at once. */
    boolean isReady() {
        return hasBegun() && hasTime();
    }

    /** A call in a group that has never opened a session would stop its replicas. */
    private boolean hasBegun() {
        return clocks.announcements().haveCallersBegun() && deduplicator.isInUse();
    }

    private boolean hasTime() {
        return route.view(polls.nanoTime()).timestamp().isPresent();
    }

    /**
     * Completes when a command may be sent, or fails with a {@link CallerFailure}.
     *
     * @param isOpening whether it opens a session, instead of naming one
     */
    CompletionStage<?> await(boolean isOpening) {
        if (hasBegun()) {
            return awaitTime();
        }
        // The read brings the sessions up to date.
        return engine.read(ReadMode.LINEARIZABLE).thenCompose(read -> {
            if (read instanceof ReadResult.Refused refused) {
                return unavailable(refused.error().message());
            }
            if (!isOpening && !hasBegun()) {
                throw noSession();
            }
            return awaitTime();
        });
    }

    /** An earlier attempt, or a copy that the network has made, may have found the session. */
    static CallerFailure noSession() {
        return CallerFailure.unknown(
                CallerFailure.Code.SESSION_EXPIRED,
                "the session has expired, was closed, or is not this user's; its unanswered commands may have taken effect");
    }

    private CompletionStage<Boolean> awaitTime() {
        return polls.until(waited -> {
                    boolean isKnown = hasTime();
                    return isKnown || waited >= WAIT_NANOS ? Optional.of(isKnown) : Optional.<Boolean>empty();
                })
                .thenCompose(isKnown -> isKnown
                        ? CompletableFuture.completedStage(true)
                        : unavailable(route.explain("no other member has answered")));
    }

    private static CompletionStage<Boolean> unavailable(String reason) {
        return CompletableFuture.failedStage(CallerFailure.refused(CallerFailure.Code.UNAVAILABLE, reason));
    }
}
