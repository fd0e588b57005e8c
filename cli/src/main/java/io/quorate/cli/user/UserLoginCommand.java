package io.quorate.cli.user;

import io.quorate.admin.json.Json;
import io.quorate.api.Bytes;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.PasswordFile;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.protocol.KvToken;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate user login}. */
@Command(
        name = "login",
        description = {
            "Turns a user's password into a token, for --token-file and for Quorate's own clients.",
            "The token is valid as long as the password is."
        },
        footer = {
            "  quorate user login root --save root.token",
            "  quorate user login root --password-file root.password --dir safe --save safe/tokens/admin.token"
        })
final class UserLoginCommand extends UserCommand {

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "The file whose first line is the password (default: ask for it).")
    private @Nullable Path passwordFile;

    @Mixin
    private NewToken newToken = new NewToken();

    @Override
    public Integer call() throws IOException {
        Bytes password = Bytes.utf8(password());
        KvToken token;
        try (KvAdmin admin = connect()) {
            token = admin.logIn(name, password);
        }
        newToken.save(token);
        report(newToken.addTo(new Json().put("name", name), token), newToken.text(token));
        requireOutput();
        return ExitCode.DONE;
    }

    private String password() {
        if (passwordFile != null) {
            return PasswordFile.read("--password-file", passwordFile);
        }
        char[] typed = Optional.ofNullable(System.console())
                .map(terminal -> terminal.readPassword("password of %s: ", name))
                .orElseThrow(() -> new UsageException("no password was typed; name a file with --password-file"));
        return new String(typed);
    }
}
