package io.quorate.cli.user;

import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.v1.UserTable;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.protocol.access.UserEditor;
import java.util.function.BiConsumer;
import picocli.CommandLine.Parameters;

/** A command about one user. */
abstract class UserCommand extends UsersCommand {

    @Parameters(paramLabel = "USER", description = "The user's name.")
    String name = "";

    /** Changes the user, who must exist, and prints it. */
    final int changeUser(BiConsumer<UserEditor, StoredUser.Builder> edit) {
        StoredUser user = user(changed(edit));
        report(UserText.json(user), UserText.text(user));
        return ExitCode.DONE;
    }

    final UserTable changed(BiConsumer<UserEditor, StoredUser.Builder> edit) {
        return change(editor -> {
            StoredUser.Builder user = editor.user(name).orElseThrow(this::missing).toBuilder();
            edit.accept(editor, user);
            editor.put(user.build());
        });
    }

    final StoredUser user(UserTable table) {
        return new UserEditor(table).user(name).orElseThrow();
    }

    final UsageException missing() {
        return new UsageException("the cluster stores no user "
                + quote(name)
                + "; see 'quorate user list'. Users of the file server.users are changed there");
    }
}
