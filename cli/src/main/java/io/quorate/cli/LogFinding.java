package io.quorate.cli;

import io.quorate.admin.json.Json;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.TypedName;
import java.util.function.Function;

/** The verdict of {@code quorate wal} on a replica, or on the log that several share. */
sealed interface LogFinding {
    Json json();

    String text();

    record Sound(LogListing listing) implements LogFinding {
        @Override
        public Json json() {
            return listing.json();
        }

        @Override
        public String text() {
            return "sound: " + listing.size();
        }
    }

    record Damaged(ConsensusError.Corrupt damage, String cure) implements LogFinding {
        @Override
        public Json json() {
            return new Json()
                    .put("sound", false)
                    .put("file", damage.file())
                    .put("offset", damage.offset())
                    .put("problem", damage.detail())
                    .put("cure", cure);
        }

        @Override
        public String text() {
            return "damaged: %s at offset %s: %s%n%s".formatted(damage.file(), damage.offset(), damage.detail(), cure);
        }
    }

    /** The files are readable, but the node would not use them. */
    record Refused(String effect, String problem) implements LogFinding {
        @Override
        public Json json() {
            return new Json().put("sound", false).put("problem", problem);
        }

        @Override
        public String text() {
            return effect + ": " + problem;
        }
    }

    /** @param effect of a failure other than damage */
    static LogFinding of(RuntimeException failure, String effect, Function<ConsensusError.Corrupt, String> cure) {
        return failure instanceof ConsensusException known && known.error() instanceof ConsensusError.Corrupt damage
                ? new Damaged(damage, TypedName.in(cure.apply(damage)))
                : new Refused(effect, TypedName.in(CommandRunner.message(failure)));
    }
}
