package io.quorate.runtime.session;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.session.CallerFailure;
import io.quorate.runtime.poll.Polls;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether this replica may send the session commands of remote callers. It needs the
 * group's time. And an older build would stop at them, so the group's first one waits until every
 * member has announced that it knows them. Thread-safe.
 */
final class CallerSupport {

    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ConsensusEngine engine;
    private final Deduplicator deduplicator;
    private final PeerClocks clocks;
    private final Route route;
    private final Polls polls;

    CallerSupport(
            ConsensusEngine engine,
            Deduplicator deduplicator,
            PeerClocks clocks,
            Route route,
            Polls polls) {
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
            return awaitNoObstacle();
        }
        // The read brings the members and the sessions up to date.
        return engine.read(ReadMode.LINEARIZABLE)
                .thenCompose(read -> {
                    if (read instanceof ReadResult.Refused refused) {
                        return unavailable(refused.error().message());
                    }
                    if (!isOpening && !hasBegun()) {
                        throw noSession();
                    }
                    return awaitNoObstacle();
                });
    }

    /** An earlier attempt, or a copy that the network has made, may have found the session. */
    static CallerFailure noSession() {
        return CallerFailure.unknown(
                CallerFailure.Code.SESSION_EXPIRED,
                "the session has expired, was closed, or is not this user's; its unanswered commands may have taken effect");
    }

    private CompletionStage<Boolean> awaitNoObstacle() {
        return polls.until(
                        waited -> {
                            Optional<String> found = obstacle(waited);
                            return found.isPresent() && waited < WAIT_NANOS
                                    ? Optional.<Optional<String>>empty()
                                    : Optional.of(found);
                        })
                .thenCompose(found ->
                        found.map(CallerSupport::unavailable)
                                .orElse(CompletableFuture.completedStage(true)));
    }

    private static CompletionStage<Boolean> unavailable(String reason) {
        return CompletableFuture.failedStage(
                CallerFailure.refused(CallerFailure.Code.UNAVAILABLE, reason));
    }

    private Optional<String> obstacle(long waitedNanos) {
        if (!hasTime()) {
            return Optional.of(route.explain("no other member has answered"));
        }
        if (clocks.announcements().haveCallersBegun()) {
            return Optional.empty();
        }
        clocks.ask(engine.status().membership(), polls.nanoTime());
        return engine.status().membership().members().stream()
                .map(Member::id)
                .filter(member -> !isSupportedBy(member, waitedNanos))
                .findFirst()
                .map(member ->
                        "the group's first session of a client needs every member, and node "
                                + member
                                + " does not answer, or runs release 0.5.0 or an older one; start it with a newer one, or remove it");
    }

    /**
     * A member must answer anew, since it may have been rolled back, or be down for that. Only in a
     * new group, which is not being upgraded, one that is down counts unless it was heard to be
     * old.
     */
    private boolean isSupportedBy(NodeId member, long waitedNanos) {
        Announcements heard = clocks.announcements();
        return (deduplicator.isNewGroup() && !clocks.connected().contains(member))
                ? heard.knowsCallers(member, Long.MAX_VALUE).orElse(true)
                : heard.knowsCallers(member, waitedNanos).orElse(false);
    }
}
