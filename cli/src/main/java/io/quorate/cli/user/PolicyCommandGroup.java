package io.quorate.cli.user;

import io.quorate.admin.json.Json;
import io.quorate.admin.v1.Policy;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Subcommands;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorate policy}. */
@Command(
        name = "policy",
        description = {
            "Manages policies: named rights that several users share. They are the roles of RBAC, and etcd calls them roles.",
            "'quorate user list' shows them."
        },
        footer = {
            "  quorate policy grant patroni --read-write etcd:/service/",
            "  quorate user grant db1 --policy patroni",
            "  quorate policy remove patroni"
        })
public final class PolicyCommandGroup extends UsersGroup {

    @Override
    public Subcommands subcommands() {
        return new Subcommands()
                .with("grant", Granting.class)
                .with("revoke", Revoking.class)
                .with("remove", Removing.class);
    }

    /** {@code quorate policy grant}. */
    @Command(
            name = "grant",
            description = "Adds rights to a policy, and creates it if there is none.",
            footer = "  quorate policy grant patroni --read-write etcd:/service/")
    static final class Granting extends PolicyCommand {
        @Mixin
        private GrantOptions grants = new GrantOptions();

        @Override
        public Integer call() {
            grants.requireSome();
            return changePolicy(
                    policy -> grants.addedTo(policy.map(Policy::getGrantsList).orElse(List.of())));
        }
    }

    /** {@code quorate policy revoke}. */
    @Command(
            name = "revoke",
            description = "Takes from a policy its rights within a prefix.",
            footer = "  quorate policy revoke patroni --write etcd:/service/")
    static final class Revoking extends PolicyCommand {
        @Mixin
        private GrantOptions grants = new GrantOptions();

        @Override
        public Integer call() {
            grants.requireSome();
            return changePolicy(policy ->
                    grants.removedFrom(policy.orElseThrow(this::missing).getGrantsList()));
        }
    }

    /** {@code quorate policy remove}. */
    @Command(
            name = "remove",
            description = "Removes a policy, and takes it from its users.",
            footer = "  quorate policy remove patroni")
    static final class Removing extends PolicyCommand {
        @Override
        public Integer call() {
            change(editor -> {
                if (!editor.removePolicy(name)) {
                    throw missing();
                }
            });
            report(new Json().put("removed", name), "removed policy " + name);
            return ExitCode.DONE;
        }
    }
}
