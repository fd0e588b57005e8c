package io.quorate.bench.load;

import io.quorate.api.internal.FutureFailure;
import io.quorate.cli.command.CommandRunner;
import io.quorate.kv.OutcomeUnknownException;
import java.util.concurrent.CompletableFuture;

/** The result of one operation. The message of a failed operation is the reason. */
public record Outcome(Status status, String message) {

    public static final Outcome DONE = new Outcome(Status.DONE, "");

    /** A command that was decided and applied, and that the state machine has rejected. */
    public static final Outcome REJECTED = new Outcome(Status.DONE, "rejected");

    /** What the client knows about the operation's effect. */
    public enum Status {
        /** The operation took effect. */
        DONE,
        /** The operation may have taken effect. */
        UNKNOWN,
        /** The operation took no effect, and never will. */
        REFUSED
    }

    public static Outcome unknown(String reason) {
        return new Outcome(Status.UNKNOWN, reason);
    }

    public static Outcome refused(String reason) {
        return new Outcome(Status.REFUSED, reason);
    }

    /** The outcome of a call of the key-value client. The returned future never fails. */
    public static CompletableFuture<Outcome> of(CompletableFuture<?> call) {
        return call.handle((result, failure) -> failure == null ? DONE : ofFailure(failure));
    }

    /** The outcome of a call of the key-value client that failed. */
    public static Outcome ofFailure(Throwable failure) {
        Throwable cause = FutureFailure.of(failure);
        String reason = CommandRunner.message(failure);
        return cause instanceof OutcomeUnknownException ? unknown(reason) : refused(reason);
    }

    public boolean isDone() {
        return status == Status.DONE;
    }
}
