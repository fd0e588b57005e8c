package io.quorate.cli.cluster;

import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import io.quorate.admin.json.Json;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.cli.cluster.DigestRounds.Verdict;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.NodeProgress;
import io.quorate.cli.command.Table;
import io.quorate.cli.command.Terminal;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.kv.v1.MemberDigest;
import io.quorate.kv.v1.StatusReply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;

/** {@code quorate cluster digest}. */
@Command(
        name = "digest",
        description = {
            "Compares digests of the nodes' complete states, in every namespace unless --namespace names one.",
            "The nodes take them at the same position of the log, also while clients write. Exit code 1 if states differ, or could not be compared, or if a namespace was left out.",
            NodeProgress.HELP
        },
        footer = {"  quorate cluster digest", "  quorate cluster digest --namespace shop --json"})
final class ClusterDigestCommand extends ClusterCommand {

    private static final String EQUAL = "equal";
    private static final String NOT_COMPARED = "not-compared";
    private static final Set<String> CONCERNS = Set.of("diverged", "states-differ");

    /**
     * How many hex digits of a digest are shown in a terminal. The full digest would make a row wider than 80 columns.
     */
    private static final int TERMINAL_DIGITS = 32;

    @Override
    public Integer call() throws InterruptedException {
        NodeReplies nodes = new DigestRounds(endpoints(), err(), UnaryOperator.identity(), Map.of()).run();
        Optional<StatusReply> compared = nodes.replies().values().stream()
                .filter(reply -> reply.getMemberDigestsCount() > 0)
                .findFirst();
        return compared.isPresent() ? reportOfApplication(compared.get(), nodes) : compareServers(nodes);
    }

    private static long count(StatusReply reply, String verdict) {
        return reply.getMemberDigestsList().stream()
                .filter(member -> member.getVerdict().equals(verdict))
                .count();
    }

    private int reportOfApplication(StatusReply reply, NodeReplies nodes) {
        long open = count(reply, NOT_COMPARED);
        Verdict verdict = open + count(reply, EQUAL) < reply.getMemberDigestsCount()
                ? Verdict.DIFFERENT
                : open > 0 ? Verdict.OPEN : Verdict.EQUAL;
        List<Json> rows = reply.getMemberDigestsList().stream()
                .map(member -> json(reply, member))
                .toList();
        report(json(verdict).put("nodes", rows), () -> {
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
                    member.getVerdict(),
                    isGiven ? shown(hex(member.getDigest())) : "-");
        }
        table.print(out());
        reply.getMemberDigestsList().stream()
                .filter(member -> !member.getDetail().isEmpty())
                .forEach(member -> out().println("node " + member.getNode() + ": " + member.getDetail()));
        out().println(verdict == Verdict.OPEN ? "not all nodes could be compared" : verdict.sentence);
    }

    private void printAdvice(NodeReplies nodes) {
        nodes.verdict().concerns().stream()
                .filter(concern -> CONCERNS.contains(concern.kind()))
                .map(concern -> concern.advice(endpoints()::offer))
                .distinct()
                .forEach(out()::println);
    }

    private int compareServers(NodeReplies first) throws InterruptedException {
        if (first.replies().isEmpty()) {
            return CommandRunner.failed(first.whyNoReply(), spec.commandLine(), json(first, Verdict.OPEN));
        }
        CheckScope scope = CheckScope.of(endpoints(), first.replies());
        Map<String, NodeReplies> all = new LinkedHashMap<>(Map.of(NamespaceRouter.DEFAULT, first));
        for (NamespaceStatus namespace : scope.namespaces()) {
            all.put(namespace.getEntry().getName(), DigestRounds.compare(endpoints(), err(), namespace, first));
        }
        Verdict worst = all.values().stream()
                .map(DigestRounds::verdict)
                .reduce(
                        scope.isComplete() ? Verdict.EQUAL : Verdict.OPEN,
                        BinaryOperator.maxBy(Comparator.<Verdict>naturalOrder()));
        List<Json> results = new ArrayList<>();
        all.forEach((name, nodes) ->
                results.add(json(nodes, DigestRounds.verdict(nodes)).put("name", name)));
        report(scope.addTo(json(first, worst), results), () -> print(all, scope, worst));
        return worst.exitCode();
    }

    private void print(Map<String, NodeReplies> all, CheckScope scope, Verdict worst) {
        all.forEach((name, nodes) -> {
            if (all.size() > 1) {
                out().println("namespace " + name);
            }
            print(nodes);
        });
        scope.printLeftOut(out());
        Set<String> names = Maps.filterValues(all, nodes -> DigestRounds.verdict(nodes) == worst)
                .keySet();
        if (names.isEmpty()) {
            out().println("not all namespaces could be compared");
            return;
        }
        String where = worst == Verdict.EQUAL ? names.size() + " namespaces" : String.join(", ", names);
        out().println(worst.sentence + (all.size() > 1 ? " (in " + where + ")" : ""));
    }

    private static String hex(ByteString digest) {
        return HexFormat.of().formatHex(digest.toByteArray());
    }

    private void print(NodeReplies nodes) {
        Table table = new Table("node", "endpoint", "position", "digest");
        for (Map.Entry<String, StatusReply> node : nodes.replies().entrySet()) {
            StatusReply reply = node.getValue();
            table.row(reply.getNode(), node.getKey(), reply.getDigestPosition(), shown(hex(reply.getDigest())));
        }
        nodes.failures().forEach((endpoint, why) -> table.row("?", endpoint, "-", why));
        table.print(out());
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
                .put("verdict", member.getVerdict())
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
