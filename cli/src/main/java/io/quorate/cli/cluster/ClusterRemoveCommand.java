package io.quorate.cli.cluster;

import io.quorate.api.NodeId;
import io.quorate.cli.command.TypedName;
import io.quorate.cli.command.Warning;
import io.quorate.kv.client.KvAdmin;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorate cluster remove}. */
@Command(
        name = "remove",
        description = {
            "Removes a member; it may be the leader. If it has replicas of namespaces, first run 'quorate cluster drain'; or else add --force, and then run 'quorate cluster rebalance'.",
            "Stop its process afterwards; in a cluster of 'quorate up', the next 'quorate up' stops"
                    + " it, and drops it from the config. Never use its number again."
        },
        footer = {"  quorate cluster remove 1", "  quorate cluster remove 1 --if-version 12 --json"})
final class ClusterRemoveCommand extends MemberChangeCommand {

    @Mixin
    private ForceOption force = new ForceOption();

    @Override
    Result change(KvAdmin admin, NodeId node, OptionalLong ifVersion) {
        boolean wasMember = admin.members().membership().contains(node);
        if (force.isSet()
                && KnownNamespaces.of(endpoints()).stream()
                        .anyMatch(each -> each.getEntry().getNodesList().contains(node.value()))) {
            Warning.print(
                    err(),
                    TypedName.in("namespaces lack the replicas of node "
                            + node
                            + " until you run: "
                            + endpoints().offer("quorate cluster rebalance")));
        }
        String next = ManagedNodes.of(this, spec).isPresent()
                ? endpoints().offer("quorate up") + " stops it, and updates the config"
                : "stop its process";
        return new Result(
                wasMember ? "was removed; next: " + next : "is not a member; nothing was changed",
                admin.remove(node, ifVersion, force.isSet()));
    }
}
