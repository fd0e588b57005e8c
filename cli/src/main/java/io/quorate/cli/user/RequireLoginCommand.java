package io.quorate.cli.user;

import io.quorate.admin.json.Json;
import io.quorate.admin.v1.Secrets;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.wire.Role;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.protocol.access.UserEditor;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate user require-login}. */
@Command(
        name = "require-login",
        description = {
            "Refuses callers without a token, password or certificate in all protocols, or admits them again.",
            "A node with the file server.users always refuses them."
        },
        footer = {"  quorate user require-login on", "  quorate user require-login off --token-file ops.token"})
final class RequireLoginCommand extends UsersCommand {

    enum Choice {
        ON,
        OFF
    }

    @Parameters(paramLabel = "on|off", description = "Whether a login is required.")
    private Choice choice = Choice.ON;

    @Override
    public Integer call() {
        boolean isRequired = choice == Choice.ON;
        change(isRequired ? RequireLoginCommand::require : RequireLoginCommand::waive);
        report(
                new Json().put("login_required", isRequired),
                isRequired
                        ? "a login is required"
                        : "no login is required, except at nodes with the file server.users");
        return ExitCode.DONE;
    }

    private static void require(UserEditor editor) {
        // Operators can administer any further namespace.
        if (editor.original().getNamespace().isEmpty()
                && editor.original().getUsersList().stream().noneMatch(RequireLoginCommand::administers)) {
            throw new UsageException(
                    "no stored user could administer the cluster then; first run 'quorate user add NAME --role admin'");
        }
        editor.setLoginRequired(true);
    }

    private static boolean administers(StoredUser user) {
        Secrets secrets = user.getSecrets();
        return !user.getDisabled()
                && !user.getConfined()
                && Rights.of(user, List.of()).has(Role.ADMIN)
                && (secrets.getPasswordsCount() + secrets.getTokensCount() > 0 || user.getByCertificate());
    }

    private static void waive(UserEditor editor) {
        if (editor.user(AccessControl.DEFAULT_USER)
                .filter(user -> user.getDisabled() || !user.getAnyPassword())
                .isPresent()) {
            throw new UsageException(
                    "the user default is disabled or has a password, which requires a login too; first run 'quorate user remove default'");
        }
        editor.setLoginRequired(false);
    }
}
