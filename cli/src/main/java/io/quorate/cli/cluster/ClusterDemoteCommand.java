package io.quorate.cli.cluster;

import io.quorate.api.NodeId;
import io.quorate.kv.client.KvAdmin;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorate cluster demote}. */
@Command(
        name = "demote",
        description = "Turns a voter into a learner, which receives every command but does not vote.",
        footer = {"  quorate cluster demote 4"})
final class ClusterDemoteCommand extends MemberChangeCommand {

    @Mixin
    private ForceOption force = new ForceOption();

    @Override
    Result change(KvAdmin admin, NodeId node, OptionalLong ifVersion) {
        return new Result("is a learner", admin.demote(node, ifVersion, force.isSet()));
    }
}
