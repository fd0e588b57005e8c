package io.quorate.cli.cluster;

import io.quorate.api.NodeId;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.client.KvAdmin;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The options {@code --wait} and {@code --no-wait}, for a {@link LearnerWait}. */
final class CatchUpOptions {

    @Option(
            names = "--no-wait",
            description = "Does not wait for the node to catch up; the engine itself waits only briefly.")
    private boolean noWait;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "How long to wait for the node to catch up (default: ${DEFAULT-VALUE} s). "
                    + "If it has not, nothing is changed.")
    private double seconds = 600;

    /**
     * Waits until the member has almost caught up, and shows its progress.
     *
     * @param consequence the end of the error message after a timeout
     * @throws UsageException if there is no such member
     * @throws IllegalStateException if it took too long
     */
    void await(KvAdmin admin, NodeId node, ClusterCommand command, String consequence) throws InterruptedException {
        Duration timeout = OptionValues.seconds("--wait", seconds);
        if (noWait) {
            command.given().ignore("with --no-wait", "--wait");
            return;
        }
        new LearnerWait(command, timeout).await(admin, node, consequence, () -> {});
    }
}
