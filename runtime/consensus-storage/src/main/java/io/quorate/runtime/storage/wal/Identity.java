package io.quorate.runtime.storage.wal;

import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.api.StorageContext;
import java.util.UUID;

/** The cluster, node and engine that a storage belongs to. Only the engine can change. */
public record Identity(ClusterId cluster, NodeId node, String engine, UUID incarnation) {

    public static Identity of(StorageContext context, UUID incarnation) {
        return new Identity(context.cluster(), context.node(), context.engine(), incarnation);
    }

    /**
     * Throws if the storage belongs to another cluster, node or engine than {@code context} names.
     *
     * @param where the storage's location, for the error message
     */
    public void checkOwner(StorageContext context, String where) {
        check("cluster", where, context.cluster(), cluster);
        check("node", where, context.node(), node);
        check("engine", where, context.engine(), engine);
    }

    private static void check(String what, String where, Object expected, Object found) {
        if (!expected.equals(found)) {
            throw new ConsensusError.Mismatch(what + " in " + where, expected.toString(), found.toString())
                    .asException();
        }
    }
}
