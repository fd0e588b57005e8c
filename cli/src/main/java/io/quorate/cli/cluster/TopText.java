package io.quorate.cli.cluster;

import io.quorate.admin.json.TopJson;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.Table;
import io.quorate.kv.v1.TopKeySize;
import io.quorate.kv.v1.TopLoad;
import io.quorate.kv.v1.TopReply;
import io.quorate.kv.v1.TopSlowRequest;
import io.quorate.kv.v1.TopStoredKeys;
import io.quorate.kv.v1.TopSubject;
import io.quorate.server.placement.NamespaceLoad;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * The tables of {@code quorate top}.
 *
 * @param rows the most rows of each
 * @param keyLengthMax a longer key loses its middle
 */
record TopText(TopReply top, CheckScope scope, int rows, int keyLengthMax) {

    private static final String NONE = "-";

    void print(PrintWriter out) {
        printNamespaces(out);
        out.println(headline());
        if (top.getMissingNodesCount() > 0) {
            out.println("without " + nodes(top.getMissingNodesList()) + ": no answer");
        }
        if (!top.getWithKeys()) {
            out.println("keys and clients are hidden: they need the role read");
        }
        printLoads(out, "command", top.getCommandsList(), TopSubject::getCommand);
        printLoads(out, "client", top.getClientsList(), TopText::client);
        printLoads(out, "key", top.getKeysList(), this::key);
        printStored(out);
        printSlow(out, "slow request", top.getSlowList(), TopSlowRequest::getMicros);
        printSlow(out, "held up all writes", top.getCulpritsList(), TopSlowRequest::getHeldMicros);
        scope.printLeftOut(out);
    }

    private void printNamespaces(PrintWriter out) {
        List<NamespaceStatus> all =
                scope.namespaces().stream().sorted(NamespaceLoad.ORDER).toList();
        if (all.isEmpty()) {
            return;
        }
        Table table = new Table("namespace", "state", "requests in the last minute", "size");
        for (NamespaceStatus each : first(all)) {
            table.row(
                    each.getEntry().getName(),
                    each.getState(),
                    NamespaceLoad.recentRequests(each).map(String::valueOf).orElse(NONE),
                    Amount.ofBytes(each.getBytes()));
        }
        table.print(out);
        if (all.size() > rows) {
            out.println("and " + (all.size() - rows) + " more");
        }
        out.println();
        out.println("the rest is about default; --namespace NAME shows another");
    }

    private String headline() {
        String at = " at " + nodes(top.getNodesList());
        return top.getCommandsCount() == 0
                ? "no requests in the last minute" + at
                : "requests of the last "
                        + Math.max(1, top.getSpanMillis() / 1_000)
                        + " s"
                        + at
                        + (top.getSampled() ? ", estimated from a sample" : "");
    }

    private static String nodes(List<Integer> ids) {
        return (ids.size() == 1 ? "node " : "nodes ")
                + ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    private void printLoads(PrintWriter out, String title, List<TopLoad> loads, Function<TopSubject, String> name) {
        if (loads.isEmpty()) {
            return;
        }
        Table table = new Table(title, "protocol", "requests", "per s", "errors", "mean time", "bytes");
        for (TopLoad load : first(loads)) {
            table.row(
                    name.apply(load.getSubject()),
                    load.getSubject().getProtocol(),
                    load.getRequests(),
                    TopJson.perSecond(top, load),
                    load.getErrors(),
                    Amount.ofMicros(load.getMicros() / Math.max(1, load.getRequests())),
                    Amount.ofBytes(load.getBytes()));
        }
        out.println();
        table.print(out, "bytes", "errors", "requests", "mean time");
    }

    private void printStored(PrintWriter out) {
        out.println();
        out.println("stored keys: "
                + top.getStoredList().stream().map(TopText::count).collect(Collectors.joining(", ")));
        List<TopKeySize> largest = top.getStoredList().stream()
                .flatMap(keys -> keys.getLargestList().stream())
                .sorted(Comparator.comparingLong(TopKeySize::getBytes).reversed())
                .toList();
        if (!largest.isEmpty()) {
            Table table = new Table("largest key", "protocol", "size", "");
            for (TopKeySize size : first(largest)) {
                table.row(
                        key(size.getSubject()),
                        size.getSubject().getProtocol(),
                        Amount.ofBytes(size.getBytes()),
                        size.getKind());
            }
            table.print(out);
        }
        if (top.getWithKeys()) {
            top.getStoredList().forEach(keys -> scanNote(keys).ifPresent(out::println));
        }
    }

    private static String count(TopStoredKeys keys) {
        boolean isEstimate = keys.getProtocol().equals("native") && keys.getCount() != keys.getScanned();
        return keys.getProtocol()
                + " "
                + (!keys.hasCount() ? "unknown" : (isEstimate ? "about " : "") + keys.getCount());
    }

    private static Optional<String> scanNote(TopStoredKeys keys) {
        String start = "the largest keys of " + keys.getProtocol();
        if (!keys.hasAgeMillis()) {
            return Optional.of(start + " are among the " + keys.getScanned() + " read so far; ask again for more");
        }
        Duration age = Duration.ofMillis(keys.getAgeMillis());
        return age.toSeconds() < 5 ? Optional.empty() : Optional.of(start + " were read " + Amount.ago(age));
    }

    private void printSlow(
            PrintWriter out, String title, List<TopSlowRequest> requests, ToLongFunction<TopSlowRequest> micros) {
        if (requests.isEmpty()) {
            return;
        }
        Table table = new Table(title, "protocol", "time", "when", "node", "key", "client");
        for (TopSlowRequest request : first(requests)) {
            TopSubject subject = request.getSubject();
            boolean isOk =
                    request.getOutcome().isEmpty() || request.getOutcome().equals("ok");
            table.row(
                    subject.getCommand() + (isOk ? "" : " (" + request.getOutcome() + ")"),
                    subject.getProtocol(),
                    Amount.ofMicros(micros.applyAsLong(request)),
                    Amount.ago(Duration.ofMillis(Math.max(0, System.currentTimeMillis() - request.getAtMillis()))),
                    request.getNode() == 0 ? NONE : request.getNode(),
                    key(subject),
                    client(subject));
        }
        out.println();
        table.print(out, "protocol", "node");
    }

    private <T> List<T> first(List<T> all) {
        return all.subList(0, Math.min(rows, all.size()));
    }

    private String key(TopSubject subject) {
        String key = subject.getKey();
        if (key.codePointCount(0, key.length()) > keyLengthMax) {
            int half = (keyLengthMax - 1) / 2;
            key = key.substring(0, key.offsetByCodePoints(0, half))
                    + "…"
                    + key.substring(key.offsetByCodePoints(key.length(), -half));
        }
        return join(key, "in ", subject.getScope());
    }

    private static String client(TopSubject subject) {
        String user = subject.getUser().isEmpty() ? "" : subject.getUser() + "@";
        return join(user + subject.getAddress(), "named ", subject.getClient());
    }

    private static String join(String main, String word, String detail) {
        String text = detail.isEmpty() ? main : (main.isEmpty() ? "" : main + " ") + word + detail;
        return text.isEmpty() ? NONE : text;
    }
}
