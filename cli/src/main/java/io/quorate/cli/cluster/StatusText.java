package io.quorate.cli.cluster;

import io.quorate.admin.status.CommandOptions;
import io.quorate.admin.status.GroupStatus;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.Colour;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.Table;
import io.quorate.cli.command.Terminal;
import io.quorate.cli.command.TypedName;
import io.quorate.kv.health.ClusterVerdict;
import io.quorate.kv.health.Concern;
import io.quorate.kv.health.ConfigSummary;
import io.quorate.kv.health.NodeVerdict;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.v1.FrontEndStatus;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** Prints the text of {@code status} within 80 columns: a summary of the cluster's health, then a table of nodes. */
final class StatusText {

    private static final String UNKNOWN = "-";

    private final Map<Integer, StatusReply> replies = new TreeMap<>();
    private final Map<Integer, String> addresses = new TreeMap<>();
    private final ClusterVerdict verdict;
    private final Instant now;
    private final boolean isApplication;

    /** @param replies the replies from the nodes of one cluster, by endpoint */
    StatusText(Map<String, StatusReply> replies, Instant now) {
        this.verdict = ClusterVerdict.of(replies.values(), now);
        this.now = now;
        this.isApplication = isApplication(replies.values());
        for (StatusReply reply : replies.values()) {
            for (MemberStatus member : reply.getMembersList()) {
                // The replicas of an application have no address for clients.
                addresses.put(member.getNode(), isApplication ? member.getAddress() : member.getClientAddress());
            }
            this.replies.put(reply.getNode(), reply);
        }
        if (!isApplication) {
            replies.forEach((endpoint, reply) -> addresses.put(reply.getNode(), endpoint));
        }
    }

    private static boolean isApplication(Collection<StatusReply> replies) {
        return replies.stream().anyMatch(GroupStatus::isOfApplication);
    }

    /** Prints each cluster that the nodes belong to; usually there is only one. */
    static void print(PrintWriter out, NodeReplies nodes, Endpoints endpoints) {
        Instant now = Instant.now();
        Map<String, Map<String, StatusReply>> clusters = nodes.clusters();
        clusters.forEach((name, replies) -> {
            if (clusters.size() > 1) {
                out.println("cluster " + name);
            }
            new StatusText(replies, now).print(out);
        });
        if (clusters.isEmpty()) {
            out.println(ClusterVerdict.of(List.of(), now).text(Instant::toString));
        }
        for (Map.Entry<String, String> failure : nodes.failures().entrySet()) {
            if (nodes.nodeAt(failure.getKey()) == 0) {
                out.println(failure.getValue());
            }
        }
        if (clusters.size() == 1) {
            Consumer<String> print = line -> out.println(TypedName.in(line));
            CommandOptions options = endpoints.commandOptions();
            for (Concern other : new ConfigSummary(nodes.replies().values()).otherEngines()) {
                print.accept(other.advice(options::complete));
            }
            remedies(nodes, options).forEach(print);
            advice(nodes, endpoints.target()::canRestart, endpoints.target()::isWiped, options)
                    .ifPresent(print);
        }
    }

    /** The advice for each of the cluster's concerns: lasting problems that need an operator. */
    static List<String> remedies(NodeReplies nodes, CommandOptions options) {
        return nodes.verdict().concerns().stream()
                .map(concern -> concern.advice(options::complete))
                .distinct()
                .toList();
    }

    /**
     * Suggests the next command to run; empty if the cluster is healthy, or if it serves, all nodes are up, and
     * {@link #remedies} has advice for the remaining problems.
     *
     * @param canRestart whether {@code quorate up} can restart a node
     * @param isWiped whether a node has lost its data, and so must be replaced
     */
    static Optional<String> advice(
            NodeReplies nodes, IntPredicate canRestart, IntPredicate isWiped, CommandOptions options) {
        ClusterVerdict verdict = nodes.verdict();
        boolean allUp =
                verdict.nodes().stream().allMatch(node -> node.condition().isUp());
        // A group that waits has a quorum, and its concern says how to end the wait.
        boolean isAdvised = (verdict.state() == ClusterVerdict.State.WAITING
                        || (verdict.state().serves() && allUp))
                && !verdict.concerns().isEmpty();
        if (verdict.state() == ClusterVerdict.State.HEALTHY || isAdvised) {
            return Optional.empty();
        }
        List<Integer> down = verdict.nodes().stream()
                .filter(node -> node.condition() == NodeVerdict.Condition.DOWN)
                .map(NodeVerdict::node)
                .toList();
        if (!down.isEmpty() && isApplication(nodes.replies().values())) {
            return Optional.of(applicationAdvice(nodes, down.get(0), options));
        }
        Optional<Integer> wiped = down.stream().filter(isWiped::test).findFirst();
        // A replacement changes the members, which needs a quorum.
        if (wiped.isPresent() && verdict.state().serves()) {
            return Optional.of("node %d has lost its data; replace it: %s"
                    .formatted(wiped.get(), options.complete("quorate cluster replace " + wiped.get())));
        }
        boolean upHelps = down.stream().anyMatch(canRestart::test);
        return Optional.of(
                upHelps
                        ? "start what is down: " + options.complete("quorate up")
                        : "see why: " + options.complete("quorate cluster explain"));
    }

    /** The command neither starts an application's replicas, nor sees their folders. */
    private static String applicationAdvice(NodeReplies nodes, int down, CommandOptions options) {
        boolean hasGroups = nodes.replies().values().stream().anyMatch(StatusReply::hasGroup);
        ClusterVerdict.State state = nodes.verdict().state();
        if (!state.serves() && state != ClusterVerdict.State.WAITING) {
            return "start the nodes that are down; if they are lost for good, restore a backup, or see: "
                    + (hasGroups
                            ? "quorate cluster salvage --help"
                            : "quorate cluster recover --help (on one machine), or quorate cluster salvage --help (on several)");
        }
        // Only the application has the state machines of a node with many groups.
        String remedy = hasGroups
                ? ", call ReplicaNode.replace on a node with a new ID"
                : ": " + options.complete("quorate cluster replace " + down);
        return "start node %s again; if it has lost its data%s".formatted(down, remedy);
    }

    void print(PrintWriter out) {
        printVerdict(out);
        Map<String, Function<NodeVerdict, String>> columns = columns();
        Table table = new Table(columns.keySet().toArray(String[]::new));
        for (NodeVerdict node : verdict.nodes()) {
            table.row(
                    columns.values().stream().map(column -> column.apply(node)).toArray());
        }
        table.print(
                out,
                Stream.of("library", "version", "data", "lag")
                        .filter(columns::containsKey)
                        .toArray(String[]::new));
        EngineText.lines(replies.values()).forEach(out::println);
        new ConfigSummary(replies.values()).transports().forEach(out::println);
        replies.values().stream()
                .map(StatusReply::getApplicationVersionInUse)
                .filter(version -> version > 0)
                .max(Comparator.naturalOrder())
                .ifPresent(version -> out.println("commands have required app version " + version));
        BackupText.lines(replies.values()).forEach(out::println);
        FeedText.lines(replies.values()).forEach(out::println);
        printFrontEnds(out);
    }

    /** The columns of the table of nodes, by their titles. */
    private Map<String, Function<NodeVerdict, String>> columns() {
        Map<String, Function<NodeVerdict, String>> columns = new LinkedHashMap<>();
        columns.put("node", node -> String.valueOf(node.node()));
        columns.put("role", node -> node.role().isEmpty() ? node.condition().word() : node.role());
        columns.put("lag", StatusText::lag);
        columns.put("heard", this::lastContact);
        if (verdict.nodes().stream().anyMatch(node -> applicationVersion(node) > 0)) {
            columns.put(
                    "app", node -> applicationVersion(node) > 0 ? String.valueOf(applicationVersion(node)) : UNKNOWN);
        }
        columns.put(isApplication ? "library" : "version", ofReply(StatusReply::getVersion));
        // The files of a node with many groups belong to all of them.
        if (replies.values().stream().noneMatch(StatusReply::hasGroup)) {
            columns.put("data", ofReply(reply -> size(reply.hasDataBytes(), reply.getDataBytes())));
        }
        columns.put("free", ofReply(reply -> size(reply.getDiskSize() > 0, reply.getDiskFree())));
        if (replies.values().stream().anyMatch(reply -> !reply.getDigest().isEmpty())) {
            columns.put("digest", ofReply(StatusText::digest));
        } else {
            columns.put("address", node -> addresses.getOrDefault(node.node(), UNKNOWN));
        }
        return columns;
    }

    /** A node's own version, or else the one that it has last announced to others; 0 if none. */
    private int applicationVersion(NodeVerdict node) {
        StatusReply own = replies.get(node.node());
        return (own == null ? replies.values() : List.of(own))
                .stream()
                        .flatMap(reply -> reply.getMembersList().stream())
                        .filter(member -> member.getNode() == node.node())
                        .mapToInt(MemberStatus::getApplicationVersion)
                        .max()
                        .orElse(0);
    }

    /** A column that is known only for the nodes that have replied. */
    private Function<NodeVerdict, String> ofReply(Function<StatusReply, String> value) {
        return node -> Optional.ofNullable(replies.get(node.node())).map(value).orElse(UNKNOWN);
    }

    private static String size(boolean isKnown, long bytes) {
        return isKnown ? Amount.ofBytes(bytes) : UNKNOWN;
    }

    /** Prints a table of the client protocols other than gRPC, if any node serves one. */
    private void printFrontEnds(PrintWriter out) {
        if (replies.values().stream().allMatch(reply -> reply.getFrontEndsCount() <= 1)) {
            return;
        }
        Table table = new Table("protocol", "node", "address", "connections", "calls");
        for (StatusReply reply : replies.values()) {
            for (FrontEndStatus each : reply.getFrontEndsList()) {
                if (!each.getProtocol().equals(KvProtocol.DEFAULT)) {
                    table.row(
                            each.getProtocol(),
                            reply.getNode(),
                            each.getAddress(),
                            each.hasConnections() ? each.getConnections() : UNKNOWN,
                            each.getCalls());
                }
            }
        }
        table.print(out, "calls", "connections");
    }

    private void printVerdict(PrintWriter out) {
        List<String> reasons = new ArrayList<>(verdict.reasons(this::time));
        String word = verdict.state().word();
        StringBuilder line = new StringBuilder(word + ": " + reasons.remove(0));
        boolean first = true;
        for (String reason : reasons) {
            if (line.length() + reason.length() + 2 > Terminal.columns()) {
                print(out, word, first, line + ";");
                first = false;
                line = new StringBuilder("  " + reason);
            } else {
                line.append("; ").append(reason);
            }
        }
        print(out, word, first, line.toString());
    }

    private void print(PrintWriter out, String word, boolean first, String line) {
        out.println(first ? colour().of(word, out) + line.substring(word.length()) : line);
    }

    private Colour colour() {
        return switch (verdict.state()) {
            case HEALTHY -> Colour.GREEN;
            case DEGRADED -> Colour.YELLOW;
            default -> Colour.RED;
        };
    }

    private String time(Instant at) {
        boolean isRecent = Duration.between(at, now).toHours() < 20;
        return DateTimeFormatter.ofPattern(isRecent ? "HH:mm" : "yyyy-MM-dd HH:mm")
                .withZone(ZoneId.systemDefault())
                .format(at);
    }

    /** The time of the last contact. A new leader may only know when the connection was lost. */
    private String lastContact(NodeVerdict node) {
        if (replies.containsKey(node.node())) {
            return "now";
        }
        if (node.sinceContactMillis().isPresent()) {
            return Amount.ago(Duration.ofMillis(node.sinceContactMillis().getAsLong()));
        }
        // Only the time since the connection was lost is known. It is a lower bound, since a
        // connection to a hanging node takes a while to time out.
        return node.since()
                .map(lost -> ">" + Amount.ago(Duration.between(lost, now)))
                .orElse(UNKNOWN);
    }

    /** The lag of a node. A node that is down never shows 0, which would suggest that it is fine. */
    private static String lag(NodeVerdict node) {
        long least = node.condition() == NodeVerdict.Condition.DOWN ? 1 : 0;
        long lag = node.lag().orElse(-1);
        return lag < least ? UNKNOWN : Long.toString(lag);
    }

    private static String digest(StatusReply reply) {
        String hex = HexFormat.of().formatHex(reply.getDigest().toByteArray());
        return hex.isEmpty() ? UNKNOWN : hex.substring(0, 12);
    }
}
