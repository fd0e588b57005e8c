package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Failure;
import io.quorate.cli.command.Table;
import io.quorate.cli.command.Terminal;
import io.quorate.kv.v1.StatusReply;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code quorate cluster digest}. */
@Command(
        name = "digest",
        description = {
            "Compares digests of the nodes' complete states.",
            "Only states at the same position can be compared, so while clients write, "
                    + "it retries a few times. Exit code 1 if states differ, or could not be "
                    + "compared."
        },
        footer = {"  quorate cluster digest", "  quorate cluster digest --timeout 60 --json"})
final class ClusterDigestCommand extends ClusterCommand {

    private static final int ATTEMPTS_MAX = 5;

    /**
     * How many hex digits of a digest are shown in a terminal. The full digest would make a row
     * wider than 80 columns.
     */
    private static final int TERMINAL_DIGITS = 32;

    @Override
    public Integer call() {
        NodeReplies nodes = NodeReplies.ask(endpoints().config(), true);
        for (int attempts = 1;
                attempts < ATTEMPTS_MAX
                        && verdict(nodes) == Verdict.OPEN
                        && endpoints().isTimeLeft();
                attempts++) {
            NodeReplies later = NodeReplies.ask(endpoints().config(), true);
            // Keep the earlier replies if fewer nodes answered this time, as when the timeout was
            // nearly used up.
            nodes = later.replies().size() < nodes.replies().size() ? nodes : later;
        }
        Verdict verdict = verdict(nodes);
        if (nodes.replies().isEmpty()) {
            return CommandRunner.failed(
                    Failure.nobodyAnswers(), spec.commandLine(), json(nodes, verdict));
        }
        if (json()) {
            out().println(json(nodes, verdict));
        } else {
            print(nodes, verdict);
        }
        return verdict == Verdict.EQUAL ? ExitCode.DONE : ExitCode.FAILED;
    }

    private enum Verdict {
        EQUAL("all nodes have the same state"),
        DIFFERENT("STATES DIFFER at the same position"),
        OPEN("nodes were at different positions, or did not answer: try again");

        private final String sentence;

        Verdict(String sentence) {
            this.sentence = sentence;
        }
    }

    private static Verdict verdict(NodeReplies nodes) {
        Map<Long, String> byPosition = new HashMap<>();

        for (StatusReply reply : nodes.replies().values()) {
            String before = byPosition.put(reply.getDigestPosition(), hex(reply));
            if (before != null && !before.equals(hex(reply))) {
                return Verdict.DIFFERENT;
            }
        }
        return byPosition.size() == 1 && nodes.failures().isEmpty() ? Verdict.EQUAL : Verdict.OPEN;
    }

    private static String hex(StatusReply reply) {
        return HexFormat.of().formatHex(reply.getDigest().toByteArray());
    }

    private void print(NodeReplies nodes, Verdict verdict) {
        Table table = new Table("node", "endpoint", "position", "digest");
        for (Map.Entry<String, StatusReply> node : nodes.replies().entrySet()) {
            StatusReply reply = node.getValue();
            table.row(reply.getNode(), node.getKey(), reply.getDigestPosition(), shown(hex(reply)));
        }
        nodes.failures().forEach((endpoint, why) -> table.row("?", endpoint, "-", why));
        table.print(out());
        out().println(verdict.sentence);
    }

    private String shown(String digits) {
        return Terminal.isTerminal(out()) && digits.length() > TERMINAL_DIGITS
                ? digits.substring(0, TERMINAL_DIGITS) + "..."
                : digits;
    }

    private static Json json(NodeReplies nodes, Verdict verdict) {
        return new Json()
                .put("verdict", verdict.name().toLowerCase(Locale.ROOT))
                .put("nodes", nodes.toJson(ClusterDigestCommand::json));
    }

    private static Json json(String endpoint, StatusReply reply) {
        return new Json()
                .put("node", reply.getNode())
                .put("endpoint", endpoint)
                .put("position", reply.getDigestPosition())
                .put("digest", hex(reply));
    }
}
