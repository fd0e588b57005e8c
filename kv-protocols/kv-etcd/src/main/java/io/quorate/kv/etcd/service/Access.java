package io.quorate.kv.etcd.service;

import io.quorate.admin.wire.Role;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.access.AccessControl;
import java.util.concurrent.CompletableFuture;

/** What the calls of a node need to know of its users and its leader. */
final class Access {

    private static final KvCaller NOBODY = KvCaller.ofPeer(null, null);

    private final KvNode node;
    private final AccessControl control;

    Access(KvNode node) {
        this.node = node;
        this.control = AccessControl.of(node);
    }

    AccessControl control() {
        return control;
    }

    /**
     * Completes once a request may be authorized. One that needs no quorum waits only while there is a leader to ask.
     */
    CompletableFuture<Void> catchUp(boolean needsQuorum) {
        return control.isCurrent() || !(needsQuorum || node.servingState().isServing())
                ? CompletableFuture.completedFuture(null)
                : control.confirm().toCompletableFuture().copy();
    }

    /**
     * Whether the node has lost its leader. An election of normal length does not count, so that watches survive a
     * failover.
     */
    boolean isWithoutLeader() {
        ServingState state = node.servingState();
        return state == ServingState.NO_LEADER || state == ServingState.NOT_A_MEMBER;
    }

    /** Whether a login can gain a right, which etcd's clients call enabled authentication. */
    boolean isEnabled() {
        return !control.identify(NOBODY).has(Role.ADMIN);
    }
}
