package io.quorate.cli.namespace;

import io.quorate.admin.json.Json;
import io.quorate.admin.v1.MovePlan;
import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Table;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code quorate namespace list}. */
@Command(
        name = "list",
        description = "Lists the namespaces besides default, with their sizes and nodes.",
        footer = {"  quorate namespace list", "  quorate namespace list --json"})
final class NamespaceListCommand extends NamespaceCommand {

    @Override
    public Integer call() {
        NamespaceOverview overview;
        try (NamespaceClient client = connect()) {
            overview = client.anyOverview();
        }
        List<NamespaceText> all = overview.getNamespacesList().stream()
                .sorted(Comparator.comparing(each -> each.getEntry().getName()))
                .map(each -> new NamespaceText(overview, each))
                .toList();
        Shares shares = new Shares(
                overview,
                MovePlan.newBuilder().addAllDrained(overview.getDrainedList()).build());
        report(
                new Json()
                        .put("confirmed", overview.getConfirmed())
                        .put("namespaces", all.stream().map(NamespaceText::json).toList())
                        .put("nodes", shares.json()),
                () -> print(all, shares));
        return ExitCode.DONE;
    }

    private void print(List<NamespaceText> all, Shares shares) {
        if (all.isEmpty()) {
            printHint(
                    "there is only the namespace default; next: " + endpoints().offer("quorate namespace create NAME"));
            return;
        }
        Table table = NamespaceText.newTable();
        all.forEach(each -> each.addRow(table));
        table.print(out(), "PORTS", "ENGINE");
        out().println();
        shares.print(out());
    }
}
