package io.quorate.cli.command;

import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvTls;
import io.quorate.kv.protocol.KvToken;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Chooses the TLS files and the token of a command: from the options, the environment, or the
 * cluster's folder.
 */
record Credentials(
        ConnectionOptions options, Optional<FolderAccess> folder, Map<String, String> environment) {

    KvSecurity security() {
        return new KvSecurity(tls(), token(), options.plainToken, false);
    }

    private Optional<KvTls> tls() {
        if (!options.isTlsGiven()) {
            return folder.flatMap(FolderAccess::tls);
        }
        return Optional.of(
                new KvTls(
                        Optional.ofNullable(options.tlsCertificate),
                        Optional.ofNullable(options.tlsKey),
                        Optional.ofNullable(options.tlsTrust)));
    }

    private Optional<KvToken> token() {
        if (options.tokenFile != null) {
            return Optional.of(KvToken.read(options.tokenFile));
        }
        // A token in the environment may belong to another cluster, so it takes precedence over the
        // folder's token only if --dir names the folder.
        return options.directory == null
                ? folderToken().or(this::environmentToken)
                : environmentToken().or(this::folderToken);
    }

    private Optional<KvToken> folderToken() {
        return folder.flatMap(FolderAccess::token);
    }

    private Optional<KvToken> environmentToken() {
        return Variables.value(environment, "QUORATE_TOKEN_FILE")
                .map(file -> KvToken.read(Path.of(file)))
                .or(() -> Variables.value(environment, "QUORATE_TOKEN").map(Credentials::parse));
    }

    private static KvToken parse(String token) {
        try {
            return KvToken.of(token);
        } catch (IllegalArgumentException e) {
            throw new UsageException("QUORATE_TOKEN: " + e.getMessage());
        }
    }
}
