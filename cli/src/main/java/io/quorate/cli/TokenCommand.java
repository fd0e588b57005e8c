package io.quorate.cli;

import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.UsersText;
import io.quorate.admin.json.Json;
import io.quorate.admin.wire.Role;
import io.quorate.api.internal.DurableFiles;
import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.tls.SecretFiles;
import io.quorate.kv.protocol.access.NamespacePrefix;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.support.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate token}. */
@Command(
        name = "token",
        description = "Creates tokens that identify users to nodes.",
        footer = {
            "  quorate token new alice --role write",
            "  quorate token new backup --role admin --days 90 --users users --token-file b.token"
        })
final class TokenCommand extends BaseCommand {

    @Override
    public Integer call() {
        throw new UsageException("use 'quorate token new NAME --role ROLE'");
    }

    @Command(
            name = "new",
            mixinStandardHelpOptions = true,
            description = {
                "Creates a token, and its line for the users file of a server or an admin port.",
                "The token is shown only once. The line does not reveal it."
            },
            footer = {
                "  quorate token new alice --role write",
                "  quorate token new alice --role read --days 90 --users users --token-file a.token"
            })
    int create(
            @Parameters(paramLabel = "NAME", description = "The name of its user.") String name,
            @Option(
                            names = "--role",
                            required = true,
                            paramLabel = "ROLE",
                            description = "One of: ${COMPLETION-CANDIDATES}.")
                    Role role,
            @Option(
                            names = "--namespace",
                            paramLabel = "NAME",
                            defaultValue = NamespaceRouter.DEFAULT,
                            description = "The namespace of its user (default: ${DEFAULT-VALUE}).")
                    String namespace,
            @Option(names = "--days", paramLabel = "N", description = "Days until it expires (default: never).")
                    @Nullable
                    Integer days,
            @Option(
                            names = "--users",
                            paramLabel = "FILE",
                            description = "Adds the line to this file instead of printing it.")
                    @Nullable
                    Path users,
            @Option(
                            names = "--token-file",
                            paramLabel = "FILE",
                            description = "Writes the token to this new file, readable only by its"
                                    + " owner, instead of printing it.")
                    @Nullable
                    Path tokenFile,
            @Option(names = "--json", description = "Prints one JSON object.") boolean json)
            throws IOException {
        String token = UsageException.ifInvalid(() -> TokenText.make(name));
        String line = UsersText.line(token, role, further(namespace), OptionValues.expiry(days));
        if (users != null) {
            checkPath(users);
        }
        if (tokenFile != null) {
            SecretFiles.write(tokenFile, token + System.lineSeparator());
        }
        if (users != null) {
            append(users, line);
        }
        print(tokenFile == null ? token : null, users == null ? line : null, json);
        requireOutput();
        return ExitCode.DONE;
    }

    private static Optional<String> further(String namespace) {
        if (!NamespacePrefix.isName(namespace)) {
            throw new UsageException("--namespace takes 1 to 63 lower case letters, digits and -");
        }
        return Optional.of(namespace).filter(name -> !name.equals(NamespaceRouter.DEFAULT));
    }

    /**
     * Checks the path of the users file before the token is saved or printed, since a token that cannot be listed there
     * would be useless.
     */
    private static void checkPath(Path users) {
        if (Files.isDirectory(users)) {
            throw new UsageException(users + " is a folder, and not a file of users");
        }
        Path folder = users.toAbsolutePath().getParent();
        if (folder == null || !Files.isDirectory(folder)) {
            throw new UsageException(folder + " is not a folder");
        }
    }

    /**
     * Appends a line durably, in the file's existing encoding. It is a single write, so a node that reads the file
     * concurrently sees a complete line.
     */
    private static void append(Path users, String line) throws IOException {
        byte[] existing = Files.exists(users) ? Files.readAllBytes(users) : new byte[0];
        // Decoded leniently, since comments in the file may be in any encoding.
        String text = new String(existing, SavedText.encoding(existing));
        String begin = text.isEmpty() || text.endsWith("\n") ? "" : "\n";
        Files.write(
                users,
                (begin + line + "\n").getBytes(SavedText.encoding(existing)),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND,
                StandardOpenOption.SYNC);
        DurableFiles.syncDirectory(users.toAbsolutePath().resolveSibling(""));
    }

    private void print(@Nullable String token, @Nullable String line, boolean json) {
        if (json) {
            Json object = new Json();
            if (token != null) {
                object.put("token", token);
            }
            if (line != null) {
                object.put("line", line);
            }
            out().println(object);
            return;
        }
        if (token != null) {
            out().println("token, shown only once:");
            out().println(token);
        }
        if (line != null) {
            out().println("line for the file of users:");
            out().println(line);
        }
    }
}
