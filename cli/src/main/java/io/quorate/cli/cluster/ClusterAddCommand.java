package io.quorate.cli.cluster;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.cli.command.TypedName;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.client.ClusterMembers;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate cluster add}. */
@Command(
        name = "add",
        description = {
            "Adds a node as a learner: it receives every committed command, but does not vote.",
            "Choose a number that this cluster has never used.",
            "In a cluster of 'quorate up', leave out the addresses: this command then chooses"
                    + " ports, updates the config and the certificates, and starts the node.",
            "Otherwise start the node first, with the current members and itself in its list; in a"
                    + " server's config, with role = \"learner\"."
        },
        footer = {
            "  quorate cluster add 4 --voter",
            "  quorate cluster add 4 --address host4:7100 --voter --endpoints localhost:7200",
            "  quorate cluster add 4 --address localhost:7382 --client-address localhost:50054",
            "  quorate cluster add 4 --address localhost:7382 --client-address localhost:50054" + " --voter"
        })
final class ClusterAddCommand extends MemberChangeCommand {

    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            description = "Its address for traffic between nodes (default: a free port, in a cluster of 'quorate up').")
    private String address = "";

    @Option(
            names = "--client-address",
            paramLabel = "HOST:PORT",
            description = "Its address for clients; an application needs none.")
    private String clientAddress = "";

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            description = "Its zone, in a cluster of 'quorate up'. Elsewhere, set it in the node's config.")
    private String zone = "";

    @Option(names = "--voter", description = "Waits until it has caught up, then lets it vote.")
    private boolean voter;

    @Mixin
    private CatchUpOptions catchUp = new CatchUpOptions();

    @Override
    void validate() {
        requireEndpoint(clientAddress);
        if (!zone.isEmpty() && !address.isEmpty()) {
            throw new UsageException(
                    "--zone goes without --address; otherwise set zone in the node's table in its config");
        }
        if (!voter) {
            given().ignore("without --voter", "--wait", "--no-wait");
        }
    }

    @Override
    Result change(KvAdmin admin, NodeId id, OptionalLong ifVersion) throws IOException, InterruptedException {
        ClusterMembers members = add(admin, id, ifVersion);
        if (!KnownNamespaces.of(endpoints()).isEmpty()) {
            err().println(TypedName.in("to give node "
                    + id
                    + " its share of the namespaces: "
                    + endpoints().offer("quorate cluster rebalance")));
        }
        if (!voter) {
            return new Result("is a learner; next: " + endpoints().offer("quorate cluster promote " + id), members);
        }
        try {
            catchUp.await(admin, id, this, "it stays a learner; " + LearnerWait.REPEAT);
            return new Result("is a voter", admin.promote(id, OptionalLong.empty()));
        } catch (KvClientException e) {
            throw LearnerWait.unfinished(id, e);
        }
    }

    private ClusterMembers add(KvAdmin admin, NodeId id, OptionalLong ifVersion)
            throws IOException, InterruptedException {
        Optional<ManagedNodes> managed = ManagedNodes.of(this, spec).map(nodes -> nodes.inZone(zone));
        if (address.isEmpty()) {
            return managed.orElseThrow(() -> new UsageException(
                            "name the node's --address, or the --dir of a cluster" + " that 'quorate up' has started"))
                    .add(admin, id, address, clientAddress, ifVersion);
        }
        try {
            ClusterMembers members = admin.add(new Member(id, address, clientAddress, Member.Role.LEARNER), ifVersion);
            endpoints().target().configWithout(clientAddress).ifPresent(config -> printHowToStart(config, id));
            return members;
        } catch (KvClientException e) {
            if (managed.isEmpty() || !e.code().equals(KvErrorCode.PROGRAM_MISSING)) {
                throw e;
            }
            // If the cluster uses programs (functions that every replica runs), the leader asks a
            // new node which programs it has before adding it. So start the node first.
            return managed.get().add(admin, id, address, clientAddress, ifVersion);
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
                        TypedName.in(endpoints().offer("quorate up")));
    }
}
