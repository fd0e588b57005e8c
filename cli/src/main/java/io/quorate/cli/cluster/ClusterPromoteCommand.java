package io.quorate.cli.cluster;

import io.quorate.api.NodeId;
import io.quorate.kv.client.KvAdmin;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorate cluster promote}. */
@Command(
        name = "promote",
        description = "Turns a learner into a voter, once it has caught up.",
        footer = {
            "  quorate cluster promote 4",
            "  quorate cluster promote 4 --no-wait",
            "  quorate cluster promote 4 --wait 3600 --json"
        })
final class ClusterPromoteCommand extends MemberChangeCommand {

    @Mixin
    private CatchUpOptions catchUp = new CatchUpOptions();

    @Override
    Result change(KvAdmin admin, NodeId node, OptionalLong ifVersion) throws InterruptedException {
        catchUp.await(admin, node, this, "nothing was changed");
        return new Result("is a voter", admin.promote(node, ifVersion));
    }
}
