package io.quorate.cli.cluster;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.cli.command.TypedName;
import io.quorate.kv.client.ClusterMembers;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientException;
import java.nio.file.Path;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate cluster add}. */
@Command(
        name = "add",
        description = {
            "Adds a node as a learner: it receives every committed command, but does not vote.",
            "Its number must never have been used in this cluster.",
            "Start the node itself with a config that lists it with role = \"learner\" "
                    + "beside the current members. For a cluster of 'quorate up', this command "
                    + "prints what to add to its config.",
            "Once the cluster uses programs or deadlines, the node must run before it is added."
        },
        footer = {
            "  quorate cluster add 4 --address localhost:7382 --client-address localhost:50054",
            "  quorate cluster add 4 --address localhost:7382 --client-address localhost:50054"
                    + " --voter"
        })
final class ClusterAddCommand extends MemberChangeCommand {

    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            required = true,
            description = "Its address for traffic between nodes.")
    private String address = "";

    @Option(
            names = "--client-address",
            paramLabel = "HOST:PORT",
            description = "Its address for clients.")
    private String clientAddress = "";

    @Option(
            names = "--voter",
            description =
                    "Waits until it has caught up, then lets it vote. The node must be running.")
    private boolean voter;

    @Mixin private CatchUpOptions catchUp = new CatchUpOptions();

    @Override
    void validate() {
        requireEndpoint(clientAddress);
    }

    @Override
    Result change(KvAdmin admin, NodeId id, OptionalLong ifVersion) throws InterruptedException {
        ClusterMembers members =
                admin.add(new Member(id, address, clientAddress, Member.Role.LEARNER), ifVersion);
        endpoints()
                .target()
                .configWithout(clientAddress)
                .ifPresent(config -> printHowToStart(config, id));
        if (!voter) {
            return new Result(
                    "is a learner; next: quorate cluster promote " + id + endpoints().again(),
                    members);
        }
        try {
            catchUp.await(admin, id, this);
            return new Result("is a voter", admin.promote(id, OptionalLong.empty()));
        } catch (KvClientException e) {
            throw new IllegalStateException(
                    "node " + id + " is a learner, and not a voter yet: " + e.getMessage(), e);
        }
    }

    private void printHowToStart(Path config, NodeId id) {
        err().printf(
                        """
    To start node %s on this machine, add these lines to %s

    [[cluster.members]]
    id = %s
    address = "%s"
    client_address = "%s"
    role = "learner"

    and run: %s
    """,
                        id,
                        config,
                        id,
                        address,
                        clientAddress,
                        TypedName.in("quorate up" + endpoints().again()));
    }
}
