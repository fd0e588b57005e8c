package io.quorate.cli.namespace;

import io.quorate.admin.json.Json;
import io.quorate.admin.v1.MovePlan;
import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.Table;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Stream;

/**
 * A plan of moves, as text and as JSON.
 *
 * @param overview the namespaces before it
 */
record PlanText(NamespaceOverview overview, MovePlan plan) {

    boolean changesAnything() {
        return plan.getMovesCount() > 0 || !plan.getDrainedList().equals(overview.getDrainedList());
    }

    /** @param now the newest overview */
    Json json(NamespaceOverview now) {
        List<Json> moves = plan.getMovesList().stream()
                .map(move -> new Json()
                        .put("namespace", move.getName())
                        .put("from", from(move))
                        .put("to", to(move))
                        .put("bytes", move.getBytes()))
                .toList();
        return new Json()
                .put("moves", moves)
                .put(
                        "underWay",
                        underWay().map(each -> each.getEntry().getName()).toList())
                .put("warnings", List.copyOf(plan.getWarningsList()))
                .put("nodes", new Shares(now, plan).json());
    }

    void print(PrintWriter out) {
        if (overview.getRevision() == 0) {
            out.println("there is only the namespace default, which is on every node; nothing was changed");
            return;
        }
        underWay().forEach(namespace -> out.println("under way: " + NamespaceText.progress(namespace)));
        if (plan.getMovesCount() == 0) {
            out.println(
                    underWay().findAny().isPresent() ? "no further replica needs to move" : "no replica needs to move");
        } else {
            Table table = new Table("NAMESPACE", "FROM", "TO", "SIZE");
            plan.getMovesList()
                    .forEach(move -> table.row(
                            move.getName(),
                            NamespaceText.joined(from(move)),
                            NamespaceText.joined(to(move)),
                            Amount.ofBytes(move.getBytes())));
            table.print(out);
        }
        out.println();
        new Shares(overview, plan).print(out);
    }

    private Stream<NamespaceStatus> underWay() {
        return overview.getNamespacesList().stream()
                .filter(each -> each.getEntry().getReady() && each.getMoving());
    }

    private static List<Integer> from(MovePlan.Move move) {
        return move.getBeforeList().stream()
                .filter(node -> !move.getAfterList().contains(node))
                .toList();
    }

    private static List<Integer> to(MovePlan.Move move) {
        return move.getAfterList().stream()
                .filter(node -> !move.getBeforeList().contains(node))
                .toList();
    }
}
