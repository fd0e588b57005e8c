package io.quorate.kv.protocol.access;

import java.util.Optional;

/** The name of a namespace and a dot, before the name of a user or a token: {@code shop.alice}. */
public final class NamespacePrefix {

    private static final int NAME_LENGTH_MAX = 63;

    private NamespacePrefix() {}

    /** Whether a namespace can have this name, which must be a DNS label. */
    public static boolean isName(String name) {
        return !name.isEmpty()
                && name.length() <= NAME_LENGTH_MAX
                && !name.startsWith("-")
                && !name.endsWith("-")
                && name.chars().allMatch(c -> (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-');
    }

    /** What precedes the first dot, if a namespace can have that name. */
    public static Optional<String> of(String text) {
        int dot = text.indexOf('.');
        return dot < 0 ? Optional.empty() : Optional.of(text.substring(0, dot)).filter(NamespacePrefix::isName);
    }

    public static String add(String namespace, String text) {
        return namespace + "." + text;
    }

    /** The text without this namespace's prefix; empty if it does not have it. */
    public static Optional<String> strip(String namespace, String text) {
        return text.startsWith(namespace) && text.startsWith(".", namespace.length())
                ? Optional.of(text.substring(namespace.length() + 1))
                : Optional.empty();
    }
}
