package io.quorate.cli.namespace;

import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.JsonCommand;
import io.quorate.cli.command.Subcommands;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorate namespace}. */
@Command(
        name = "namespace",
        description = {
            "Manages namespaces: each has keys and users of its own, on some of the cluster's nodes.",
            "Each namespace is a consensus group with its own leader, as in multi-Raft.",
            "Servers allow that only if their config does: see 'quorate config keys server.admin'."
        },
        footer = {
            "  quorate namespace create shop --engine paxos",
            "  quorate namespace list",
            "  quorate namespace describe shop",
            "  quorate namespace update shop --quota 20GiB",
            "  quorate namespace delete shop"
        })
public final class NamespaceCommandGroup extends JsonCommand implements Subcommands.Group {

    @Mixin
    private Endpoints endpoints = new Endpoints();

    @Override
    public Subcommands subcommands() {
        return new Subcommands()
                .with("create", NamespaceCreateCommand.class)
                .with("list", NamespaceListCommand.class)
                .with("describe", NamespaceDescribeCommand.class)
                .with("update", NamespaceUpdateCommand.class)
                .with("delete", NamespaceDeleteCommand.class);
    }

    @Override
    public Integer call() {
        throw CommandRunner.noCommandNamed(spec);
    }

    Endpoints endpoints() {
        return endpoints;
    }
}
