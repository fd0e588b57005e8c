package io.quorate.cli.cluster;

import io.quorate.cli.command.ExitCode;
import io.quorate.kv.client.ClusterMembers;
import io.quorate.kv.client.KvAdmin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate cluster members}. */
@Command(
        name = "members",
        description = "Lists the members with their roles, addresses and version, as the leader sees" + " them.",
        footer = {"  quorate cluster members", "  quorate cluster members --local --endpoints localhost:50052 --json"})
final class ClusterMembersCommand extends ClusterCommand {

    @Option(names = "--local", description = "Shows the view of the node at the first endpoint, even without a leader.")
    private boolean local;

    @Override
    public Integer call() {
        try (KvAdmin admin = endpoints().connectAdmin()) {
            ClusterMembers members =
                    local ? admin.membersAt(endpoints().target().endpoints().get(0)) : admin.members();
            report(MembersText.json(members), () -> MembersText.print(out(), members));
        }
        return ExitCode.DONE;
    }
}
