package io.quorate.runtime.host;

import io.quorate.api.NodeId;
import io.quorate.api.Storage;
import io.quorate.runtime.host.KnownBoots.Boot;

/**
 * Reads and writes a storage's {@link KnownBoots} while no engine runs on it. An incarnation is one
 * storage of a node: a node whose storage is wiped and created again has a new incarnation.
 */
public final class Incarnations {

    private Incarnations() {}

    /**
     * Marks a new storage as the replacement of all earlier storages of its node, from {@code
     * position} on. Peers then accept the node although it has lost data. Such a node must not
     * count in quorums, so the storage must already have a snapshot in which the node is a learner.
     */
    public static void replaceAt(long position, Storage storage, int group) {
        storage.putNote(group, KnownBoots.replacingAt(position).encode());
    }

    /**
     * Whether {@code own}, the storage of {@code node}, conflicts with what {@code witness}, a
     * peer's storage, remembers about that node. That is the case if {@code witness} has recorded a
     * different incarnation of the node, and {@code own} is not marked as the replacement of that
     * incarnation.
     */
    public static boolean isDisowned(NodeId node, Storage own, Storage witness, int group) {
        Boot known = boots(witness, group).known(node);
        return known != null
                && !known.incarnation().equals(own.incarnation())
                && !boots(own, group).hasReplaced(known);
    }

    private static KnownBoots boots(Storage storage, int group) {
        return storage.note(group).map(KnownBoots::decode).orElseGet(KnownBoots::new);
    }
}
