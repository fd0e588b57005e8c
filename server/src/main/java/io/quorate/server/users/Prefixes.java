package io.quorate.server.users;

import io.quorate.admin.access.TokenText;
import io.quorate.kv.protocol.access.NamespacePrefix;

/** Recognizes the credentials of namespaces by their form alone. */
final class Prefixes {

    private Prefixes() {}

    /** Whether a token has a form that only namespaces give out: a prefix, and then a token. */
    static boolean isOnToken(String token) {
        return NamespacePrefix.of(token)
                .flatMap(name -> NamespacePrefix.strip(name, token))
                .filter(rest -> rest.startsWith(UserIndex.ANY_PASSWORD) || TokenText.isToken(rest))
                .isPresent();
    }

    /** Whether a certificate's name has a prefix. One with more dots is taken for a host's. */
    static boolean isOnCommonName(String name) {
        return name.indexOf('.') == name.lastIndexOf('.') && NamespacePrefix.of(name).isPresent();
    }
}
