package io.quorate.kv.etcd.service;

import io.quorate.kv.protocol.meter.RequestKind;

/** Where a request gets its answer, which decides how current the node's users must be. */
enum Route {
    /** From the node's own status, at once. */
    STATUS(RequestKind.OTHER),
    /** From the node's own state, unless that is known to be too old. */
    STALE_READ(RequestKind.READ),
    READ(RequestKind.READ),
    WRITE(RequestKind.WRITE),
    /** From the node's copy of the users. */
    LOGIN(RequestKind.OTHER),
    /** From the users of the cluster. */
    USERS(RequestKind.OTHER);

    final RequestKind kind;

    Route(RequestKind kind) {
        this.kind = kind;
    }

    boolean needsQuorum() {
        return this == READ || this == WRITE || this == USERS;
    }
}
