package io.quorate.cli.user;

import io.quorate.admin.v1.StoredUser;
import io.quorate.api.Bytes;
import io.quorate.cli.command.PasswordFile;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.protocol.access.Passwords;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate user change}. */
@Command(
        name = "change",
        description = "Changes how a user logs in. It takes effect on open connections too.",
        footer = {"  quorate user change shop --password-file new.password", "  quorate user change shop --disable"})
final class UserChangeCommand extends UserCommand {

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "The file whose first line replaces its passwords.")
    private @Nullable Path passwordFile;

    @Option(names = "--no-password", description = "Removes its passwords.")
    private boolean removesPasswords;

    @Option(names = "--no-tokens", description = "Removes its tokens.")
    private boolean removesTokens;

    @Option(names = "--certificate", description = "A trusted certificate whose common name is USER identifies it.")
    private boolean addsCertificate;

    @Option(names = "--no-certificate", description = "No certificate does.")
    private boolean removesCertificate;

    @Option(names = "--disable", description = "Refuses it, and keeps its rights.")
    private boolean disables;

    @Option(names = "--enable", description = "Admits it again.")
    private boolean enables;

    @Override
    public Integer call() {
        boolean setsPassword = passwordFile != null;
        if ((setsPassword && removesPasswords) || (addsCertificate && removesCertificate) || (disables && enables)) {
            throw new UsageException("two options contradict each other; see --help");
        }
        if (!(setsPassword
                || removesPasswords
                || removesTokens
                || addsCertificate
                || removesCertificate
                || disables
                || enables)) {
            throw new UsageException(
                    "name a change; see --help. Rights change with 'quorate user grant' and 'quorate user revoke'");
        }
        Optional<Bytes> password =
                Optional.ofNullable(passwordFile).map(file -> Bytes.utf8(PasswordFile.read("--password-file", file)));
        return changeUser((editor, user) -> apply(user, password));
    }

    private void apply(StoredUser.Builder user, Optional<Bytes> password) {
        if (password.isPresent() || removesPasswords) {
            user.setAnyPassword(false).getSecretsBuilder().clearPasswords();
        }
        password.ifPresent(text -> user.getSecretsBuilder().addPasswords(Passwords.stored(user.getSecrets(), text)));
        if (removesTokens) {
            user.getSecretsBuilder().clearTokens();
        }
        user.setByCertificate(addsCertificate || (user.getByCertificate() && !removesCertificate));
        user.setDisabled(disables || (user.getDisabled() && !enables));
    }
}
