package io.quorate.runtime.session;

import io.quorate.runtime.forward.Run;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Finds out whether late commands were lost, without sending them again. The probe is a no-op that takes their way,
 * through the leader's log and back. If it has its outcome and they have none, then they or their outcomes were lost.
 * The {@link Submitter}'s lock guards it.
 */
final class OutcomeProbe {

    /** Stands for the session in a probe and its outcome. Their sequence number is the time of sending. */
    static final long SESSION = -1;

    private final Route route;
    private RetryTimer retry = RetryTimer.UNSENT;

    OutcomeProbe(Route route) {
        this.route = route;
    }

    /** The probe to send now, if a command with this timer is late, and the last probe is too. */
    Optional<Run> next(RetryTimer command, Route.View view) {
        boolean isDue = retry.isDue(view.leader(), view.atNanos()) || retry.wasLate(view.leader(), view.atNanos());
        if (!isDue || !route.isLate(command, view)) {
            return Optional.empty();
        }
        retry = retry.sent(view.leader(), view.atNanos());
        return Optional.of(Run.of(SESSION, view.atNanos(), new SessionCommand.Blank().encode()));
    }

    /** Postpones the next probe. While the oldest commands complete, the others only wait. */
    void onProgress(Route.View view) {
        retry = RetryTimer.UNSENT.sent(view.leader(), view.atNanos());
    }

    /**
     * Handles the outcome of a probe. Returns when it was sent, unless the leader has refused it, which proves nothing.
     */
    OptionalLong onOutcome(Run outcome) {
        if (Outcome.decode(outcome.bodies().get(0)).kind() != Outcome.Kind.APPLIED) {
            return OptionalLong.empty();
        }
        retry = RetryTimer.UNSENT;
        return OptionalLong.of(outcome.first());
    }
}
