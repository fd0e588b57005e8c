package io.quorate.cli.cluster;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.ProgressLine;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.local.Deadline;
import io.quorate.kv.client.ClusterMembers;
import io.quorate.kv.client.KvAdmin;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options {@code --wait} and {@code --no-wait}, and the wait for a learner to catch up. */
final class CatchUpOptions {

    /** The engine itself waits for a smaller lag, during the membership change. */
    private static final long LAG_MAX = 1_000;

    private static final long PAUSE_MILLIS = 250;
    private static final long SILENT_MILLIS = 2_000;

    @Option(
            names = "--no-wait",
            description =
                    "Does not wait for the node to catch up; the engine itself waits only briefly.")
    private boolean noWait;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description =
                    "How long to wait for the node to catch up (default: ${DEFAULT-VALUE} s). "
                            + "If it has not, nothing is changed.")
    private double seconds = 600;

    /**
     * Waits until the member has almost caught up, and shows its progress.
     *
     * @throws UsageException if there is no such member
     * @throws IllegalStateException if it took too long
     */
    void await(KvAdmin admin, NodeId node, ClusterCommand command) throws InterruptedException {
        Duration timeout = OptionValues.seconds("--wait", seconds);
        if (noWait) {
            command.given().ignore("with --no-wait", "--wait");
            return;
        }
        Deadline deadline = Deadline.after(timeout);
        ClusterMembers members = admin.members();
        if (hasCaughtUp(members, node)) {
            return;
        }
        ProgressLine progress = new ProgressLine(command.err(), "positions");
        do {
            progress.update(
                    matched(members, node), members.decided(), contactProblem(members, node));
            if (!deadline.pause(PAUSE_MILLIS)) {
                throw new IllegalStateException(
                        "node %s has not caught up in %s s%s; nothing was changed"
                                .formatted(
                                        node, timeout.toSeconds(), contactProblem(members, node)));
            }
            // The wait has its own limit, so each poll gets the full timeout.
            command.endpoints().restartTimeout();
            members = admin.members();
        } while (!hasCaughtUp(members, node));
        progress.end(matched(members, node), members.decided());
    }

    private static boolean hasCaughtUp(ClusterMembers members, NodeId node) {
        Member member =
                members.membership()
                        .member(node)
                        .orElseThrow(() -> new UsageException("node " + node + " is not a member"));
        Optional<Long> lag = members.lag(node);
        return member.isVoter()
                || (isInContact(members, node) && lag.isPresent() && lag.get() <= LAG_MAX);
    }

    private static boolean isInContact(ClusterMembers members, NodeId node) {
        ClusterMembers.Progress known = members.progress().get(node);
        return known != null
                && known.sinceContactMillis() >= 0
                && known.sinceContactMillis() <= SILENT_MILLIS;
    }

    private static long matched(ClusterMembers members, NodeId node) {
        return members.lag(node).map(lag -> members.decided() - lag).orElse(0L);
    }

    private static String contactProblem(ClusterMembers members, NodeId node) {
        ClusterMembers.Progress known = members.progress().get(node);
        if (known == null || known.sinceContactMillis() < 0) {
            return "; the leader has had no contact with it yet: is it running?";
        }
        return known.sinceContactMillis() > SILENT_MILLIS
                ? "; the last contact was " + known.sinceContactMillis() / 1_000 + " s ago"
                : "";
    }
}
