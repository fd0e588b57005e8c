package io.quorate.cli.cluster;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.client.ClusterMembers;
import io.quorate.kv.client.KvAdmin;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;

/** A change of the members by a command, and its output. */
final class MemberEdit implements AutoCloseable {

    private final PrintWriter out;
    private final PrintWriter err;
    private final boolean json;
    private final Endpoints endpoints;
    private final KvAdmin admin;

    MemberEdit(CommandSpec spec, ClusterCommandGroup cluster) {
        this.out = spec.commandLine().getOut();
        this.err = spec.commandLine().getErr();
        this.json = cluster.json();
        this.endpoints = cluster.endpoints();
        this.admin = endpoints.connectAdmin();
    }

    PrintWriter err() {
        return err;
    }

    /** Restarts the timeout, after a wait that has a limit of its own. */
    void beginAgain() {
        endpoints.beginAgain();
    }

    ClusterMembers members() {
        return admin.members();
    }

    ClusterMembers add(Member member, OptionalLong ifVersion) {
        return sensible(() -> admin.add(member, ifVersion));
    }

    ClusterMembers promote(NodeId node, OptionalLong ifVersion) {
        return sensible(() -> admin.promote(node, ifVersion));
    }

    ClusterMembers move(
            NodeId node,
            Optional<String> address,
            Optional<String> clientAddress,
            OptionalLong ifVersion) {
        return sensible(() -> admin.move(node, address, clientAddress, ifVersion));
    }

    ClusterMembers demote(NodeId node, OptionalLong ifVersion, Forced forced) {
        return sensible(() -> admin.demote(node, ifVersion, forced.isSet()));
    }

    ClusterMembers remove(NodeId node, OptionalLong ifVersion, Forced forced) {
        return sensible(() -> admin.remove(node, ifVersion, forced.isSet()));
    }

    /** A change that does not fit the present members is wrong usage. */
    private static ClusterMembers sensible(Supplier<ClusterMembers> change) {
        try {
            return change.get();
        } catch (IllegalArgumentException e) {
            throw new UsageException(CommandRunner.message(e));
        }
    }

    /** Prints the members after the change. */
    void done(String sentence, ClusterMembers members) {
        if (members.membership().voters().size() == 2) {
            err.println("warning: there are two voters: the loss of either stops both");
        }
        if (json) {
            out.println(MembersText.json(members));
        } else {
            out.println(sentence);
            MembersText.print(out, members);
        }
    }

    @Override
    public void close() {
        admin.close();
    }
}
