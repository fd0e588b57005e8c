package io.quorate.cli.cluster;

import io.quorate.api.NodeId;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.client.ClusterMembers;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientConfig;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that changes the membership for one node, and prints the new membership. */
abstract class MemberChangeCommand extends ClusterCommand implements Endpoints.WholeCluster {

    @Parameters(paramLabel = "NODE", description = "The number of the node.")
    private String node = "";

    @Option(
            names = "--if-version",
            paramLabel = "V",
            description = "Only if the membership has this version, as 'cluster members' shows it.")
    private @Nullable Long ifVersion;

    /**
     * The result of a change.
     *
     * @param outcome the end of a sentence that begins with the node, such as {@code is a voter}
     * @param members the membership after the change
     */
    record Result(String outcome, ClusterMembers members) {}

    /** Checks the command's own options, before any node is called. */
    void validate() {}

    abstract Result change(KvAdmin admin, NodeId node, OptionalLong ifVersion) throws IOException, InterruptedException;

    @Override
    public final Integer call() throws IOException, InterruptedException {
        NodeId id = OptionValues.node(node);
        validate();
        Result result;
        try (KvAdmin admin = endpoints().connectAdmin()) {
            result = change(admin, id, ifVersion == null ? OptionalLong.empty() : OptionalLong.of(ifVersion));
        } catch (IllegalArgumentException e) {
            // The change does not fit the current membership.
            throw new UsageException(CommandRunner.message(e));
        }
        updateFolder(result.members(), id);
        MembersText.warnOfTwoVoters(err(), result.members());
        if (!json()) {
            printHint("node " + id + " " + result.outcome());
        }
        report(MembersText.json(result.members()), () -> MembersText.print(out(), result.members()));
        return ExitCode.DONE;
    }

    /** Updates the cluster's folder. A failure is only a warning, since the membership has already changed. */
    private void updateFolder(ClusterMembers members, NodeId changed) {
        Optional<ManagedNodes> nodes = ManagedNodes.of(this, spec);
        try {
            if (nodes.isPresent()) {
                nodes.get().members().follow(members.membership(), changed);
            }
        } catch (IOException e) {
            err().println("warning: " + CommandRunner.message(e));
        }
    }

    /** Rejects a client address that no client could call. It may be empty. */
    static void requireEndpoint(String address) {
        if (!address.isEmpty()) {
            UsageException.ifInvalid(() -> KvClientConfig.of(List.of(address)));
        }
    }
}
