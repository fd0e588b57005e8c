package io.quorate.runtime.node;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import java.util.List;

/** Finds out whether a node that is said to be lost is running. For one thread. */
final class LostNode implements AutoCloseable {

    /** How many silence timeouts a running node gets to accept a connection. */
    private static final int CALL_TIMEOUTS = 2;

    private final NodeId id;
    private final SharedParts parts;

    /** The node, once a group has told its address. */
    private List<Member> called = List.of();

    private long calledNanos;

    LostNode(NodeId id, SharedParts parts) {
        this.id = id;
        this.parts = parts;
    }

    /** Calls the node from now on, and returns whether it has had the time to answer. */
    boolean hasCalled(Member member) {
        long now = parts.control().nanoTime();
        if (called.isEmpty()) {
            called = List.of(member);
            calledNanos = now;
            parts.peers().replaceMembers(List.of(), called);
        }
        return now - calledNanos >= CALL_TIMEOUTS * parts.timeoutNanos();
    }

    /** Its heartbeats would not tell, since it sends them only to the nodes that it knows. */
    boolean isAlive() {
        return parts.transport().links().stream().anyMatch(link -> link.peer().equals(id) && link.connected());
    }

    @Override
    public void close() {
        parts.peers().replaceMembers(called, List.of());
        called = List.of();
    }
}
