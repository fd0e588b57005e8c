package io.quorate.server.users;

import io.quorate.admin.access.Caller;
import io.quorate.admin.access.TokenText;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.NamespacePrefix;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Recognizes the prefixes of namespaces on the credentials that one namespace is shown. Where no login is needed, wrong
 * credentials are ignored; those of another namespace must not be, or their owner would write to the wrong one.
 *
 * @param own empty for {@code default}
 * @param areInUse whether the cluster has ever had a further namespace
 * @param areRequired whether a further namespace requires a login, so that an unknown name may be one of its users
 *     without the prefix
 */
record CredentialPrefixes(Optional<String> own, BooleanSupplier areInUse, BooleanSupplier areRequired) {

    static final CredentialPrefixes NONE = new CredentialPrefixes(Optional.empty(), () -> false, () -> false);

    /** Whether a token has a form that only namespaces give out: a prefix, and then a token. */
    static boolean isOnToken(String token) {
        return NamespacePrefix.of(token)
                .flatMap(name -> NamespacePrefix.strip(name, token))
                .filter(rest -> rest.startsWith(UserIndex.ANY_PASSWORD) || TokenText.isToken(rest))
                .isPresent();
    }

    /** Whether a certificate's name has a prefix. One with more dots is taken for a host's. */
    static boolean isOnCommonName(String name) {
        return name.indexOf('.') == name.lastIndexOf('.')
                && NamespacePrefix.of(name).isPresent();
    }

    /** The text without the own prefix; empty if it does not have that. */
    Optional<String> strip(String text) {
        return own.flatMap(name -> NamespacePrefix.strip(name, text));
    }

    /** A token as it is given out. */
    KvToken addTo(KvToken token) {
        return own.map(name -> KvToken.shown(NamespacePrefix.add(name, token.secret())))
                .orElse(token);
    }

    /** Whether a name or a password begins as those of another namespace do. */
    private boolean looksForeign(String text) {
        Optional<String> prefix = NamespacePrefix.of(text);
        return prefix.isPresent() && !prefix.equals(own);
    }

    /**
     * Whether a token, or a password that is sent alone, is of another namespace. That namespace need not exist yet. A
     * token of {@code default} has a dot too, after the name of its user.
     */
    boolean isForeignSecret(String secret) {
        return looksForeign(secret) && (isOnToken(secret) || !TokenText.isToken(secret));
    }

    /** Whether a caller's token or certificate is of another namespace, unless a user has it. */
    boolean isForeign(Caller caller, UserIndex users) {
        if (caller.token().isPresent()) {
            return isForeignSecret(caller.token().get());
        }
        return caller.certificate().isPresent()
                && areInUse.getAsBoolean()
                && isForeignCommonName(
                        UserIndex.commonName(caller.certificate().get().subject()), users);
    }

    private boolean isForeignCommonName(String name, UserIndex users) {
        return isOnCommonName(name) && looksForeign(name) && !users.has(name);
    }
}
