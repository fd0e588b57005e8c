package io.quorate.kv.protocol;

import io.quorate.admin.wire.Role;

/**
 * The permissions of a caller, if callers must authenticate. Each role includes the roles before
 * it, and {@link #MONITOR}. Each call of the protocol needs one role.
 */
public enum KvRole {
    /** May read data and the status of nodes. */
    READ(Role.READ),
    /** May write data. */
    WRITE(Role.WRITE),
    /**
     * May act as a node of the same cluster: forward calls, and fetch digests and complete states.
     */
    NODE(Role.NODE),
    /** May make administrative calls. */
    ADMIN(Role.ADMIN),
    /** May read the status and the metrics of nodes, and no data. */
    MONITOR(Role.MONITOR);

    private final Role role;

    KvRole(Role role) {
        this.role = role;
    }

    /** Whether a caller with this role may make calls that need {@code needed}. */
    public boolean includes(KvRole needed) {
        return role.includes(needed.role);
    }

    /** The role's name in configuration files, such as {@code read}. */
    public String word() {
        return role.word();
    }
}
