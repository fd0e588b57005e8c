package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Internal: reads the commands in the log of an application's group, without its state.
 *
 * @hidden
 */
public final class SubmittedCommands {
    private SubmittedCommands() {}

    /**
     * The group's time at which a command was submitted or proposed, in milliseconds since 1970. Empty for one that has
     * none, such as a plain proposal.
     */
    public static OptionalLong timeOf(Bytes command) {
        try {
            long millis = SessionCommand.isMarked(command) ? millisOfMarked(command) : 0;
            return millis > 0 ? OptionalLong.of(millis) : OptionalLong.empty();
        } catch (IllegalArgumentException malformed) {
            return OptionalLong.empty();
        }
    }

    /** Whether the answer to a command stands for a large result that this replica has held back. */
    public static boolean isResultWithheld(Bytes answer) {
        return SessionCommand.isMarked(answer)
                && (answer.equals(KeptResults.ABSENT) || answer.equals(KeptResults.WAITING.encode()));
    }

    private static long millisOfMarked(Bytes command) {
        if (RejectedCommand.isOne(command)) {
            return timeOf(RejectedCommand.decode(command).command()).orElse(0);
        }
        if (!ContextCommand.isOne(command)) {
            return SessionCommand.decode(command) instanceof SessionCommand.Call call ? call.timeMillis() : 0;
        }
        return switch (ContextCommand.decode(command)) {
            case ContextCommand.Requiring requiring ->
                timeOf(requiring.command()).orElse(0);
            case ContextCommand.Upgrade upgrade -> upgrade.stamp().timeMillis();
            case ContextCommand.Fire fire -> fire.stamp().timeMillis();
            case ContextCommand.Stamped stamped -> stamped.stamp().timeMillis();
            case ContextCommand.Announce _ -> 0;
        };
    }

    /**
     * The bytes that the application has submitted; empty for a command of the library.
     *
     * @throws IllegalArgumentException if the command is malformed
     */
    public static Optional<Bytes> contentOf(Bytes command) {
        if (!SessionCommand.isMarked(command)) {
            return Optional.of(command);
        }
        if (RejectedCommand.isOne(command)) {
            return contentOf(RejectedCommand.decode(command).command());
        }
        if (!ContextCommand.isOne(command)) {
            return SessionCommand.decode(command) instanceof SessionCommand.Call call
                            && call.sequence() > call.acknowledged()
                    ? Optional.of(call.command())
                    : Optional.empty();
        }
        ContextCommand context = ContextCommand.decode(command);
        if (context instanceof ContextCommand.Requiring requiring) {
            return contentOf(requiring.command());
        }
        return context instanceof ContextCommand.Stamped stamped ? contentOf(stamped.command()) : Optional.empty();
    }
}
