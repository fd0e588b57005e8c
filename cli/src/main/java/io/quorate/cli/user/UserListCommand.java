package io.quorate.cli.user;

import io.quorate.admin.json.Json;
import io.quorate.admin.v1.UserTable;
import io.quorate.cli.command.ExitCode;
import io.quorate.kv.client.KvAdmin;
import picocli.CommandLine.Command;

/** {@code quorate user list}. */
@Command(
        name = "list",
        description =
                "Lists the stored users and policies. Users of the file server.users are not among them.",
        footer = {"  quorate user list", "  quorate user list --json"})
final class UserListCommand extends UsersCommand {

    @Override
    public Integer call() {
        UserTable table;
        try (KvAdmin admin = connect()) {
            table = admin.users();
        }
        report(
                new Json()
                        .put("revision", table.getRevision())
                        .put("login_required", table.getLoginRequired())
                        .put("users", table.getUsersList().stream().map(UserText::json).toList())
                        .put(
                                "policies",
                                table.getPoliciesList().stream().map(UserText::json).toList()),
                () -> print(table));
        return ExitCode.DONE;
    }

    private void print(UserTable table) {
        table.getUsersList().forEach(user -> out().println(UserText.text(user)));
        table.getPoliciesList().forEach(policy -> out().println(UserText.text(policy)));
        if (table.getUsersCount() == 0) {
            out().println("the cluster stores no users");
        }
        if (table.getLoginRequired()) {
            out().println("a login is required");
        }
    }
}
