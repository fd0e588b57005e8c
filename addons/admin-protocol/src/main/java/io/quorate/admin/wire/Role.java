package io.quorate.admin.wire;

import java.util.Locale;

/**
 * The permissions of a caller, if callers must authenticate. Each role includes the roles before it. Each call of the
 * protocol needs one role.
 */
public enum Role {
    /** May read the status and the metrics of nodes, and no data. */
    MONITOR,
    /** May read data. */
    READ,
    /** May write data. */
    WRITE,
    /** May act as a node of the same cluster: forward calls, and fetch complete states. */
    NODE,
    /** May make administrative calls. */
    ADMIN;

    /** Whether a caller with this role may make calls that need {@code needed}. */
    public boolean includes(Role needed) {
        return compareTo(needed) >= 0;
    }

    /** The role's name in configuration files, such as {@code read}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
