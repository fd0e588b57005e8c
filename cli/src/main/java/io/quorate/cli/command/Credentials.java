package io.quorate.cli.command;

import io.quorate.api.internal.TypedText;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvTls;
import io.quorate.kv.protocol.KvToken;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Chooses the TLS files and the token of a command: from the options, the environment, or the cluster's folder. */
record Credentials(ConnectionOptions options, Optional<FolderAccess> folder, Map<String, String> environment) {

    static final String TOKEN = "QUORATE_TOKEN";
    static final String TOKEN_FILE = "QUORATE_TOKEN_FILE";

    KvSecurity security() {
        KvSecurity plain = new KvSecurity(tls(), token(), options.plainToken, false);
        KvSecurity security =
                options.namespace(environment).map(plain::inNamespace).orElse(plain);
        OptionalInt group = options.group();
        return group.isPresent() ? security.inGroup(group.getAsInt()) : security;
    }

    /** A warning for each credential that was given, but has no effect. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (usesFolderToken()) {
            warnings.addAll(overriddenByFolder());
        } else if (options.tokenFile == null && isSet(TOKEN_FILE) && isSet(TOKEN)) {
            warnings.add(TOKEN + " has no effect, since " + TOKEN_FILE + " is set");
        }
        if (options.plainToken && (tls().isPresent() || token().isEmpty())) {
            warnings.add("--plain-token has no effect " + (tls().isPresent() ? "with TLS" : "without a token"));
        }
        return warnings;
    }

    private List<String> overriddenByFolder() {
        String sent = "the admin token in " + folder.orElseThrow().path() + " is sent";
        List<String> warnings = new ArrayList<>();
        if (isSet(TOKEN_FILE) || isSet(TOKEN)) {
            warnings.add("%s has no effect: %s; to send your own, name that folder with --dir"
                    .formatted(isSet(TOKEN_FILE) ? TOKEN_FILE : TOKEN, sent));
        }
        if (options.tlsCertificate != null) {
            warnings.add("--tls-certificate does not identify you: "
                    + sent
                    + "; to send none, name the cluster with --endpoints and --tls-trust");
        }
        return warnings;
    }

    private boolean isSet(String variable) {
        return environment.containsKey(variable);
    }

    private Optional<KvTls> tls() {
        Optional<KvTls> ofFolder = folder.flatMap(FolderAccess::tls);
        if (!options.isTlsGiven()) {
            return ofFolder;
        }
        Optional<Path> trust = Optional.ofNullable(options.tlsTrust)
                .or(() -> options.tls ? Optional.empty() : ofFolder.flatMap(KvTls::trust));
        return Optional.of(
                new KvTls(Optional.ofNullable(options.tlsCertificate), Optional.ofNullable(options.tlsKey), trust));
    }

    private Optional<KvToken> token() {
        if (options.tokenFile != null) {
            return Optional.of(KvToken.read(options.tokenFile));
        }
        return usesFolderToken() ? folderToken() : environmentToken();
    }

    /**
     * Whether to use the token in the cluster's folder. A token in the environment may belong to another cluster, so it
     * overrides the folder's token only if the user chose the folder explicitly with {@code --dir}.
     */
    private boolean usesFolderToken() {
        boolean isOverridden = options.directory != null && (isSet(TOKEN_FILE) || isSet(TOKEN));
        return options.tokenFile == null && !isOverridden && folderToken().isPresent();
    }

    private Optional<KvToken> folderToken() {
        return folder.flatMap(FolderAccess::token);
    }

    private Optional<KvToken> environmentToken() {
        return Variables.value(environment, TOKEN_FILE)
                .map(file -> KvToken.read(Path.of(file)))
                .or(() -> Variables.value(environment, TOKEN).map(Credentials::parse));
    }

    private static KvToken parse(String token) {
        try {
            return KvToken.of(TypedText.stripped(token));
        } catch (IllegalArgumentException e) {
            throw new UsageException(TOKEN + ": " + e.getMessage());
        }
    }
}
