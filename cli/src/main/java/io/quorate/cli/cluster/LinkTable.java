package io.quorate.cli.cluster;

import io.quorate.admin.json.StatusJson;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.Table;
import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.StatusReply;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** Prints the table of {@code status --links}: a row for each direction between two nodes. */
final class LinkTable {

    private LinkTable() {}

    static void print(PrintWriter out, Collection<StatusReply> replies) {
        Table table = new Table(
                "link",
                "address",
                "state",
                "round trip",
                "sent",
                "in a batch",
                "wire",
                "received",
                "queued",
                "dropped",
                "connects");
        List<String> problems = new ArrayList<>();
        for (StatusReply reply : replies) {
            for (LinkStatus link : reply.getLinksList()) {
                String name = reply.getNode() + " -> " + link.getNode();
                if (!link.getConnected() && !link.getProblem().isEmpty()) {
                    problems.add(name + ": " + link.getProblem());
                }
                table.row(
                        name,
                        link.getAddress(),
                        link.getConnected() ? "connected" : "down",
                        roundTrip(link),
                        link.getSent(),
                        String.format(Locale.ROOT, "%.1f", StatusJson.inABatch(link)),
                        Amount.ofBytes(link.getWireBytes()),
                        link.getReceived(),
                        link.getQueued(),
                        link.getDropped(),
                        link.getConnects());
            }
        }
        table.print(out, "in a batch", "connects", "queued", "received", "sent", "wire");
        problems.forEach(out::println);
    }

    private static String roundTrip(LinkStatus link) {
        return !link.getConnected() || link.getRoundTripNanos() == 0
                ? "-"
                : String.format(Locale.ROOT, "%.2f ms", link.getRoundTripNanos() / 1e6);
    }
}
