package io.quorate.client.grpc;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.netty.NettySslContextChannelCredentials;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.quorate.admin.wire.TlsContent;
import io.quorate.admin.wire.TlsFiles;
import io.quorate.api.HostPort;
import io.quorate.api.internal.TypedText;
import io.quorate.calls.Endpoints;
import io.quorate.support.Reloadable;
import io.quorate.support.SavedText;
import io.quorate.support.tls.TlsVersions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * How a client encrypts its calls and identifies itself. Thread-safe.
 *
 * @param tls empty for plain text
 * @param allowsPlainTokens whether the token may travel to other machines without TLS
 */
public record Credentials(
        Optional<Reloadable<TlsContent>> tls, Optional<Reloadable<String>> token, boolean allowsPlainTokens) {

    private static final Pattern TOKEN = Pattern.compile("[!-~]{1,512}");

    /** A token that never changes. */
    public static Reloadable<String> fixedToken(String secret) {
        return new Reloadable<>(List.of(), () -> checked(secret, "the token"), same -> same);
    }

    /** The token in a file, which may be replaced. */
    public static Reloadable<String> tokenIn(Path file) {
        return new Reloadable<>(List.of(file), () -> read(file), old -> read(file));
    }

    private static String read(Path file) {
        try {
            return checked(TypedText.stripped(SavedText.read(file)), "the token in " + file);
        } catch (IOException e) {
            throw new IllegalArgumentException("the token file " + file + " cannot be read: " + e, e);
        }
    }

    private static String checked(String secret, String what) {
        if (!TOKEN.matcher(secret).matches()) {
            throw new IllegalArgumentException(what + " must have 1 to 512 visible ASCII characters, and no spaces");
        }
        return secret;
    }

    /** Why the client must not call an endpoint; empty if it may. */
    public Optional<String> problemAt(String endpoint) {
        HostPort address;
        try {
            address = Endpoints.parse(endpoint);
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        return token.isEmpty() || tls.isPresent() || allowsPlainTokens || HostPort.isLoopback(address.host())
                ? Optional.empty()
                : Optional.of(
                        "the token would travel to " + endpoint + " as plain text: use TLS, or allow plain tokens");
    }

    /** The present token; empty for none. Never blocks. */
    String secret() {
        return token.isEmpty() ? "" : token.get().get();
    }

    /** Reads the files again if they have changed. Those that cannot be used change nothing. */
    void reload() {
        tls.ifPresent(Reloadable::reload);
        token.ifPresent(Reloadable::reload);
    }

    ChannelCredentials forChannel() {
        if (tls.isEmpty()) {
            return InsecureChannelCredentials.create();
        }
        return NettySslContextChannelCredentials.create(new JdkSslContext(
                TlsFiles.sslContext(tls.get()),
                /* isClient= */ true,
                /* ciphers= */ null,
                IdentityCipherSuiteFilter.INSTANCE,
                new ApplicationProtocolConfig(
                        ApplicationProtocolConfig.Protocol.ALPN,
                        ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                        ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                        ApplicationProtocolNames.HTTP_2),
                ClientAuth.NONE,
                TlsVersions.names(),
                /* startTls= */ false));
    }
}
