package io.quorate.cli.user;

import io.quorate.admin.json.Json;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.v1.UserTable;
import io.quorate.cli.command.ExitCode;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.protocol.access.Operators;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code quorate user list}. */
@Command(
        name = "list",
        description = "Lists the stored users and policies. Users of the file server.users are not among them.",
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
                        .put("operators", operators(table))
                        .put(
                                "users",
                                table.getUsersList().stream()
                                        .map(UserText::json)
                                        .toList())
                        .put(
                                "policies",
                                table.getPoliciesList().stream()
                                        .map(UserText::json)
                                        .toList()),
                () -> print(table));
        return ExitCode.DONE;
    }

    private static List<String> operators(UserTable table) {
        return table.getUsersList().stream()
                .filter(user -> table.getNamespace().isEmpty() && Operators.includes(user))
                .map(StoredUser::getName)
                .toList();
    }

    private void print(UserTable table) {
        table.getUsersList().forEach(user -> out().println(UserText.text(user)));
        table.getPoliciesList().forEach(policy -> out().println(UserText.text(policy)));
        if (table.getUsersCount() == 0) {
            out().println("the cluster stores no users");
        }
        List<String> operators = operators(table);
        if (!operators.isEmpty()) {
            out().println("operators, whose roles count in all namespaces: " + String.join(", ", operators));
        }
        if (table.getLoginRequired()) {
            out().println("a login is required");
        }
    }
}
