package io.quorate.kv.protocol;

/**
 * The connections and the memory that all front ends of a node share.
 *
 * @param limits the limits of each front end, and of each of its connections
 */
public record ClientBudget(FrontEndLimits limits, ConnectionLimit connections, BufferLimit buffers) {

    /** A budget for a single front end, which shares it with no other. */
    public static ClientBudget of(FrontEndLimits limits) {
        return of(limits, limits.connectionsMax());
    }

    /** A budget with {@code connectionsMax} connections for all front ends together. */
    public static ClientBudget of(FrontEndLimits limits, int connectionsMax) {
        return new ClientBudget(
                limits,
                new ConnectionLimit(connectionsMax),
                new BufferLimit(limits.bufferedBytesMax(), System::nanoTime));
    }

    /**
     * The view of one further namespace. From the first call on, each namespace gets only a fair share of the
     * connections and the memory. The node's own budget is the view of the namespace {@code default}. Internal.
     *
     * @hidden
     */
    public ClientBudget ofNamespace(String name) {
        return new ClientBudget(limits, connections.ofNamespace(name), buffers.ofNamespace(name));
    }

    /**
     * Counts a connection for this view's namespace, and no longer for another. Returns false if the namespace has its
     * share already; the connection must then be refused. Internal.
     *
     * @hidden
     */
    public boolean admit(ConnectionLimit.Permit permit) {
        return permit.assignTo(connections);
    }

    /** Registers the port of a front end. Each front end calls this once, when it starts. */
    public ConnectionLimit.Port addPort() {
        return connections.addPort(limits.connectionsMax());
    }
}
