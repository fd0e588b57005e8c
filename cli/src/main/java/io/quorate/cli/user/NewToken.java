package io.quorate.cli.user;

import io.quorate.admin.access.TokenText;
import io.quorate.admin.json.Json;
import io.quorate.admin.v1.Secrets;
import io.quorate.api.internal.DurableFiles;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.tls.SecretFiles;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.Passwords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Hands a token to the operator: in a file, or on standard output. */
final class NewToken {

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "Writes the token to this new file, readable only by its owner, instead of printing it.")
    private @Nullable Path file;

    boolean isSaved() {
        return file != null;
    }

    static KvToken make(String user) {
        return KvToken.of(TokenText.make(TokenText.isName(user) ? user : "user"));
    }

    static Secrets.Token.Builder stored(KvToken token) {
        return Secrets.Token.newBuilder().setDigest(Passwords.digest(token));
    }

    void save(KvToken token) throws IOException {
        if (file != null) {
            DurableFiles.createDirectories(file.toAbsolutePath().resolveSibling(""));
            SecretFiles.write(file, token.secret() + System.lineSeparator());
        }
    }

    /** Saves the token first, so that the cluster never has one that was lost. */
    <T> T saveAnd(KvToken token, Supplier<T> store) throws IOException {
        save(token);
        try {
            return store.get();
        } catch (UsageException | KvClientException refused) {
            if (file != null) {
                DurableFiles.delete(file);
            }
            throw refused;
        }
    }

    Json addTo(Json json, KvToken token) {
        return file == null ? json.put("token", token.secret()) : json.put("token_file", file.toString());
    }

    String text(KvToken token) {
        return file == null
                ? "token, shown only once:" + System.lineSeparator() + token.secret()
                : "its token is in " + file;
    }
}
