package io.quorate.cli.cluster;

import com.google.protobuf.ByteString;
import io.quorate.admin.json.Json;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Table;
import io.quorate.cli.command.Terminal;
import io.quorate.kv.v1.MemberDigest;
import io.quorate.kv.v1.StatusReply;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;

/** {@code quorate cluster digest}. */
@Command(
        name = "digest",
        description = {
            "Compares digests of the nodes' complete states.",
            "The nodes take them at the same position of the log, also while clients write. Exit code 1 if states differ, or could not be compared."
        },
        footer = {"  quorate cluster digest", "  quorate cluster digest --timeout 60 --json"})
final class ClusterDigestCommand extends ClusterCommand {

    private static final int ATTEMPTS_MAX = 5;

    /** How long the growth of the log is measured. */
    private static final long SAMPLE_MILLIS = 250;

    private static final String EQUAL = "equal";
    private static final String NOT_COMPARED = "not-compared";
    private static final Set<String> CONCERNS = Set.of("diverged", "states-differ");

    /**
     * How many hex digits of a digest are shown in a terminal. The full digest would make a row
     * wider than 80 columns.
     */
    private static final int TERMINAL_DIGITS = 32;

    @Override
    public Integer call() throws InterruptedException {
        NodeReplies nodes = ask(0);
        Optional<StatusReply> compared =
                nodes.replies().values().stream()
                        .filter(reply -> reply.getMemberDigestsCount() > 0)
                        .min(Comparator.comparingLong(reply -> count(reply, NOT_COMPARED)));
        return compared.isPresent()
                ? reportOfApplication(compared.get(), nodes)
                : compareServers(nodes);
    }

    /** One replica of an application compares all, so the others need not be asked. */
    private NodeReplies ask(long position) {
        try (StatusRound round = new StatusRound(endpoints().config(), true)) {
            return round.withoutRelays().at(position).run();
        }
    }

    private static long count(StatusReply reply, String verdict) {
        return reply.getMemberDigestsList().stream()
                .filter(member -> verdictOf(member).equals(verdict))
                .count();
    }

    /** Release 0.4.0 calls a member equal, with a remark, if only its counts of bytes match. */
    private static String verdictOf(MemberDigest member) {
        return member.getVerdict().equals(EQUAL) && !member.getDetail().isEmpty()
                ? NOT_COMPARED
                : member.getVerdict();
    }

    private int reportOfApplication(StatusReply reply, NodeReplies nodes) {
        long open = count(reply, NOT_COMPARED);
        Verdict verdict =
                open + count(reply, EQUAL) < reply.getMemberDigestsCount()
                        ? Verdict.DIFFERENT
                        : open > 0 ? Verdict.OPEN : Verdict.EQUAL;
        List<Json> rows =
                reply.getMemberDigestsList().stream().map(member -> json(reply, member)).toList();
        report(
                json(verdict).put("nodes", rows),
                () -> {
                    print(reply, verdict);
                    printAdvice(nodes);
                });
        return verdict.exitCode();
    }

    private void print(StatusReply reply, Verdict verdict) {
        Table table = new Table("node", "position", "verdict", "digest");
        for (MemberDigest member : reply.getMemberDigestsList()) {
            boolean isGiven = !member.getDigest().isEmpty();
            table.row(
                    member.getNode(),
                    isGiven ? reply.getDigestPosition() : "-",
                    verdictOf(member),
                    isGiven ? shown(hex(member.getDigest())) : "-");
        }
        table.print(out());
        reply.getMemberDigestsList().stream()
                .filter(member -> !member.getDetail().isEmpty())
                .forEach(
                        member ->
                                out().println(
                                                "node "
                                                        + member.getNode()
                                                        + ": "
                                                        + member.getDetail()));
        out().println(
                        verdict == Verdict.OPEN
                                ? "not all nodes could be compared"
                                : verdict.sentence);
    }

    private void printAdvice(NodeReplies nodes) {
        nodes.verdict().concerns().stream()
                .filter(concern -> CONCERNS.contains(concern.kind()))
                .map(concern -> concern.advice(endpoints().sameCluster()))
                .map(endpoints()::inNamespace)
                .distinct()
                .forEach(out()::println);
    }

    private int compareServers(NodeReplies first) throws InterruptedException {
        NodeReplies nodes = first;
        for (int attempts = 1;
                attempts < ATTEMPTS_MAX
                        && verdict(nodes) == Verdict.OPEN
                        && endpoints().isTimeLeft();
                attempts++) {
            NodeReplies later = ask(positions(nodes) > 1 ? positionAhead(attempts) : 0);
            // Keep the earlier replies if fewer nodes answered this time, as when the timeout was
            // nearly used up.
            nodes = later.replies().size() < nodes.replies().size() ? nodes : later;
        }
        Verdict verdict = verdict(nodes);
        if (nodes.replies().isEmpty()) {
            return CommandRunner.failed(
                    nodes.whyNoReply(), spec.commandLine(), json(nodes, verdict));
        }
        if (json()) {
            out().println(json(nodes, verdict));
        } else {
            print(nodes, verdict);
        }
        return verdict.exitCode();
    }

    /** A position that the log will reach soon, further ahead in each attempt; 0 if it rests. */
    private long positionAhead(int attempt) throws InterruptedException {
        long before = decided();
        Thread.sleep(SAMPLE_MILLIS);
        long now = decided();
        return now > before ? now + (attempt + 1) * (now - before) : 0;
    }

    private long decided() {
        return NodeReplies.ask(endpoints().config(), false).replies().values().stream()
                .mapToLong(StatusReply::getDecided)
                .max()
                .orElse(0);
    }

    /** What two digests must share to be comparable. */
    private record Basis(long position, boolean isOfSnapshot) {
        static Basis of(StatusReply reply) {
            return new Basis(reply.getDigestPosition(), reply.getDigestOfSnapshot());
        }
    }

    private static long positions(NodeReplies nodes) {
        return nodes.replies().values().stream().map(Basis::of).distinct().count();
    }

    private enum Verdict {
        EQUAL("all nodes have the same state"),
        DIFFERENT("STATES DIFFER at the same position"),
        OPEN("nodes were at different positions, or did not answer: try again");

        private final String sentence;

        Verdict(String sentence) {
            this.sentence = sentence;
        }

        int exitCode() {
            return this == EQUAL ? ExitCode.DONE : ExitCode.FAILED;
        }
    }

    private static Verdict verdict(NodeReplies nodes) {
        Map<Basis, String> byPosition = new HashMap<>();

        for (StatusReply reply : nodes.replies().values()) {
            String before = byPosition.put(Basis.of(reply), hex(reply.getDigest()));
            if (before != null && !before.equals(hex(reply.getDigest()))) {
                return Verdict.DIFFERENT;
            }
        }
        return byPosition.size() == 1 && nodes.failures().isEmpty() ? Verdict.EQUAL : Verdict.OPEN;
    }

    private static String hex(ByteString digest) {
        return HexFormat.of().formatHex(digest.toByteArray());
    }

    private void print(NodeReplies nodes, Verdict verdict) {
        Table table = new Table("node", "endpoint", "position", "digest");
        for (Map.Entry<String, StatusReply> node : nodes.replies().entrySet()) {
            StatusReply reply = node.getValue();
            table.row(
                    reply.getNode(),
                    node.getKey(),
                    reply.getDigestPosition(),
                    shown(hex(reply.getDigest())));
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

    private static Json json(Verdict verdict) {
        return new Json().put("verdict", verdict.name().toLowerCase(Locale.ROOT));
    }

    private static Json json(StatusReply reply, MemberDigest member) {
        return new Json()
                .put("node", member.getNode())
                .put("position", reply.getDigestPosition())
                .put("digest", hex(member.getDigest()))
                .put("verdict", verdictOf(member))
                .put("detail", member.getDetail());
    }

    private static Json json(NodeReplies nodes, Verdict verdict) {
        return json(verdict).put("nodes", nodes.toJson(ClusterDigestCommand::json));
    }

    private static Json json(String endpoint, StatusReply reply) {
        return new Json()
                .put("node", reply.getNode())
                .put("endpoint", endpoint)
                .put("position", reply.getDigestPosition())
                .put("digest", hex(reply.getDigest()));
    }
}
