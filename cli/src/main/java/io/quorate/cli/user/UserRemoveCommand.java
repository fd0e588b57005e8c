package io.quorate.cli.user;

import io.quorate.admin.json.Json;
import io.quorate.cli.command.ExitCode;
import io.quorate.kv.protocol.access.AccessControl;
import picocli.CommandLine.Command;

/** {@code quorate user remove}. */
@Command(
        name = "remove",
        description = "Removes a user. Its open connections lose their rights, and its keys stay.",
        footer = "  quorate user remove shop")
final class UserRemoveCommand extends UserCommand {

    @Override
    public Integer call() {
        change(editor -> {
            if (!editor.removeUser(name)) {
                throw missing();
            }
            // Otherwise callers without a login would be administrators again.
            if (name.equals(AccessControl.DEFAULT_USER)) {
                editor.setLoginRequired(true);
            }
        });
        report(new Json().put("removed", name), "removed user " + name);
        return ExitCode.DONE;
    }
}
