package io.quorate.cli.kv;

import io.quorate.cli.command.UsageException;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --snapshot-version}: reads at an earlier version. */
final class SnapshotVersionOption {

    private static final String NAME = "--snapshot-version";

    @Option(
            names = NAME,
            paramLabel = "N",
            description = "Reads the state of this version instead of the newest. Old versions are"
                    + " not kept for ever; see 'quorate kv stats'.")
    private @Nullable Long version;

    /** The requested version; empty for the latest. */
    OptionalLong get() {
        if (version != null && version < 0) {
            throw new UsageException(NAME + " " + version + " is negative");
        }
        return version == null ? OptionalLong.empty() : OptionalLong.of(version);
    }

    /** Checks that no version is given, since a transaction reads at its own version. */
    void requireNone() {
        if (get().isPresent()) {
            throw new UsageException("a transaction reads everything as of its own version");
        }
    }
}
