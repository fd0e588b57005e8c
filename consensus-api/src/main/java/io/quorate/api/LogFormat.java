package io.quorate.api;

import java.util.List;
import java.util.Optional;

/**
 * The knowledge about an engine's records that the repair of a damaged log needs.
 *
 * <p>A position and an epoch name one command, on all nodes and for ever. The <em>outline</em> of a
 * record is the same record with empty commands. A storage keeps outlines apart from its log, so it
 * can restore a lost record with commands from any other node.
 */
public interface LogFormat {

    /** Replaces commands. */
    @FunctionalInterface
    interface Substitution {
        /** The bytes that take the place of {@code command}. */
        Bytes of(long position, long epoch, Bytes command);
    }

    /** The record with each of its commands replaced. */
    Bytes substitute(Bytes record, Substitution substitution);

    /** The record with empty commands. Called for each record that is written. */
    default Bytes outline(Bytes record) {
        return substitute(record, (position, epoch, command) -> Bytes.EMPTY);
    }

    /**
     * A log that binds a node as the given one does, without the commands that later records
     * replace or the snapshot contains.
     *
     * @param outlines the outlines of all records of a log, in order
     * @param snapshot the snapshot that the node will start with: its own, or a newer one of a peer
     * @return outlines, at most as many as were given
     * @throws IllegalArgumentException if the log begins after the end of the snapshot
     */
    List<Bytes> compact(List<Bytes> outlines, Optional<SnapshotInfo> snapshot);

    /**
     * The memberships that a log and its snapshot name, decided or not, in any order. A repair asks
     * their members, and those that the node was started with.
     */
    default List<Membership> memberships(List<Bytes> outlines, Optional<SnapshotInfo> snapshot) {
        return List.of();
    }
}
