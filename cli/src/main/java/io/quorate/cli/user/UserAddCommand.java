package io.quorate.cli.user;

import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.PasswordFile;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.Passwords;
import io.quorate.kv.protocol.access.UserEditor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate user add}. */
@Command(
        name = "add",
        description = {
            "Adds a user. Unless it has a password or a certificate, it gets a token.",
            "Rights protect keys only once a login is required: see 'quorate user require-login'."
        },
        footer = {
            "  quorate user add ops --role admin --save ops.token",
            "  quorate user add prometheus --role monitor",
            "  quorate user add shop --read-write redis:shop: --read-write channels:shop: --password-file shop.password",
            "  quorate user add tenant1 --read-write etcd:/tenant1/ --certificate"
        })
final class UserAddCommand extends UserCommand {

    @Option(names = "--role", paramLabel = "ROLE", description = "Rights for all keys: ${COMPLETION-CANDIDATES}.")
    private @Nullable Role role;

    @Mixin
    private GrantOptions grants = new GrantOptions();

    @Option(names = "--policy", paramLabel = "POLICY", description = "The rights of this policy.")
    private List<String> policies = new ArrayList<>();

    @Option(names = "--may-destroy", description = "It may flush or drop what it may write.")
    private boolean mayDestroy;

    @Option(names = "--password-file", paramLabel = "FILE", description = "The file whose first line is its password.")
    private @Nullable Path passwordFile;

    @Option(names = "--certificate", description = "A trusted certificate whose common name is USER identifies it.")
    private boolean byCertificate;

    @Mixin
    private NewToken newToken = new NewToken();

    @Override
    public Integer call() throws IOException {
        StoredUser.Builder user = described();
        if ((passwordFile != null || byCertificate) && !newToken.isSaved()) {
            StoredUser added = add(user);
            report(UserText.json(added), UserText.text(added));
            return ExitCode.DONE;
        }
        KvToken plain = NewToken.make(name);
        user.getSecretsBuilder().addTokens(NewToken.stored(plain));
        KvToken token = withPrefix(plain);
        StoredUser added = newToken.saveAnd(token, () -> add(user));
        report(
                newToken.addTo(UserText.json(added), token),
                UserText.text(added) + System.lineSeparator() + newToken.text(token));
        requireOutput();
        return ExitCode.DONE;
    }

    private StoredUser.Builder described() {
        StoredUser.Builder user = UserEditor.newUser(name)
                .setRole(role == null ? "" : role.word())
                .addAllGrants(grants.addedTo(List.of()))
                .addAllPolicies(policies.stream().distinct().toList())
                .setMayDestroy(mayDestroy)
                .setByCertificate(byCertificate);
        if (passwordFile != null) {
            Bytes password = Bytes.utf8(PasswordFile.read("--password-file", passwordFile));
            user.getSecretsBuilder().addPasswords(Passwords.stored(user.getSecrets(), password));
        }
        return user;
    }

    private StoredUser add(StoredUser.Builder user) {
        if (name.equals(AccessControl.DEFAULT_USER)) {
            throw new UsageException(
                    "the user default stands for callers without a login; take another name, or see 'quorate user require-login'");
        }
        return user(change(editor -> {
            if (editor.user(name).isPresent()) {
                throw new UsageException(
                        "user " + name + " exists; see 'quorate user change' and 'quorate user grant'");
            }
            editor.put(user.build());
        }));
    }
}
