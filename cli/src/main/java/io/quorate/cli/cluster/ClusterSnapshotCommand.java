package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Failure;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.Table;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.client.KvAdmin;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate cluster snapshot}. */
@Command(
        name = "snapshot",
        description = {
            "Makes nodes take snapshots of their state, so that older parts of their logs can"
                    + " be deleted.",
            "Exit code 1 if one of them could not."
        },
        footer = {"  quorate cluster snapshot", "  quorate cluster snapshot --node 2 --json"})
final class ClusterSnapshotCommand extends ClusterCommand {

    private static final String NO_ADDRESS =
            "its address for clients is not known; set it with 'cluster move --client-address'";

    @Option(names = "--node", paramLabel = "N", description = "Only this node (default: all).")
    private @Nullable String node;

    @Override
    public Integer call() {
        List<Json> rows = new ArrayList<>();
        Table table = new Table("node", "snapshot at position", "");
        boolean failed = false;
        List<Member> members = chosen();
        Function<Member, NodeRoute> routes = routes();
        int left = members.size();
        for (Member member : members) {
            Json row = new Json().put("node", member.id().value());
            NodeRoute route = routes.apply(member);
            if (route.endpoint().isEmpty()) {
                failed = true;
                table.row(member.id(), "-", NO_ADDRESS);
                rows.add(row.put("error", NO_ADDRESS));
                left--;
                continue;
            }
            try (KvAdmin admin = KvAdmin.create(route.in(endpoints().configForShare(left--)))) {
                long position = admin.snapshotAt(route.endpoint());
                table.row(member.id(), position, "");
                rows.add(row.put("position", position));
            } catch (RuntimeException e) {
                failed = true;
                String why = Failure.of(e).reason(endpoints().config(), route.endpoint());
                table.row(member.id(), "-", why);
                rows.add(row.put("error", why));
            }
        }
        report(new Json().put("snapshots", rows), () -> table.print(out()));
        return failed ? ExitCode.FAILED : ExitCode.DONE;
    }

    /** The route to each member, as the first endpoint that answers describes it. */
    private Function<Member, NodeRoute> routes() {
        Answer first = firstAnswer().orElseThrow(Failure::nobodyAnswers);
        return member ->
                NodeRoute.to(first.endpoint())
                        .toMember(first.status(), member.id(), member.clientAddress());
    }

    private List<Member> chosen() {
        List<Member> members;
        try (KvAdmin admin = endpoints().connectAdmin()) {
            members = new ArrayList<>(admin.members().membership().members());
        }
        if (node != null) {
            NodeId id = OptionValues.node(node);
            members.removeIf(member -> !member.id().equals(id));
            if (members.isEmpty()) {
                throw new UsageException("node " + id + " is not a member");
            }
        }

        return members;
    }
}
