package io.quorate.cli.namespace;

import io.quorate.cli.command.OptionValues;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that say how long a command follows a change that the nodes carry out. */
public final class WaitOptions {

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "How long to wait for the nodes (default: ${DEFAULT-VALUE} s); they go on by themselves.")
    private double seconds;

    @Option(names = "--no-wait", description = "Returns once the change is stored.")
    private boolean isSkipped;

    WaitOptions(double seconds) {
        this.seconds = seconds;
    }

    /** Empty if the command should not wait. */
    Optional<Duration> timeout() {
        Duration timeout = OptionValues.seconds("--wait", seconds);
        return isSkipped ? Optional.empty() : Optional.of(timeout);
    }
}
