package io.quorate.kv.grpc;

import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvCaller;

/** Makes connections for the targets of other packages. */
public final class ServedConnections {

    private ServedConnections() {}

    /** The only connection of a front end, from an anonymous client. */
    public static ServedConnection only(FrontEndLimits limits) {
        ClientBudget budget = ClientBudget.of(limits);
        return new ServedConnection(
                KvCaller.ofPeer(null, null), budget.addPort().accept(() -> {}).orElseThrow(), budget);
    }
}
