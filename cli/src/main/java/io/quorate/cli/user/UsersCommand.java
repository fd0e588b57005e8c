package io.quorate.cli.user;

import io.quorate.admin.v1.UserTable;
import io.quorate.api.Bytes;
import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Uses;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.protocol.access.NamespacePrefix;
import io.quorate.kv.protocol.access.UserEditor;
import java.util.function.Consumer;
import picocli.CommandLine.ParentCommand;

/** A subcommand of {@code quorate user} or {@code quorate policy}. */
@Uses({Uses.CONNECTION, Uses.JSON})
abstract class UsersCommand extends BaseCommand {

    @ParentCommand
    private UsersGroup group = new UserCommandGroup();

    final KvAdmin connect() {
        return group.endpoints().connectAdmin();
    }

    /** A token as its user gets it: with the prefix of the namespace that this command reaches. */
    final KvToken withPrefix(KvToken token) {
        try (KvAdmin admin = connect()) {
            String namespace = admin.users().getNamespace();
            return namespace.isEmpty() ? token : KvToken.of(NamespacePrefix.add(namespace, token.secret()));
        }
    }

    /** Changes the stored users, and returns them. The edit may run more than once. */
    final UserTable change(Consumer<UserEditor> edit) {
        try (KvAdmin admin = connect()) {
            return admin.changeUsers(table -> {
                UserEditor editor = new UserEditor(table);
                edit.accept(editor);
                return checked(editor);
            });
        }
    }

    private static UserTable checked(UserEditor editor) {
        try {
            return editor.table();
        } catch (KvFailure invalid) {
            throw new UsageException(invalid.detail().getMessage());
        }
    }

    static String quote(String name) {
        return Grants.quote(Bytes.utf8(name));
    }
}
