package io.quorate.admin.access;

import java.util.Locale;

/** The addresses from which operators may call a node. */
public enum AdminAccess {
    /** Operators may not call from any address. */
    CLOSED,
    /** The loopback address: every process of the node's own machine. */
    LOCAL,
    /** Every address that can reach the node. */
    OPEN;

    /** The name of this value in a config file. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The access with this name in a config. */
    public static AdminAccess of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
