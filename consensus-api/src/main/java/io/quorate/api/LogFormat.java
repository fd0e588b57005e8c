package io.quorate.api;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the repair of a damaged log needs to know about an engine's records.
 *
 * <p>A position and an epoch together identify one command, on all nodes and permanently. The <em>outline</em> of a
 * record is the same record with empty commands. A storage keeps outlines separately from its log, so it can restore a
 * lost record from its outline and the commands of any other node.
 */
public interface LogFormat {

    /** Supplies the replacement for each command of a record. */
    @FunctionalInterface
    interface Substitution {
        /** The bytes that replace {@code command}. */
        Bytes of(long position, long epoch, Bytes command);
    }

    /**
     * The entries that a log holds: its commands, and the engine's own, such as changes of members.
     *
     * @param epochs the epoch of each entry, by its position
     * @param decided the entries up to this position are known to be the decided ones
     */
    record Entries(SortedMap<Long, Long> epochs, long decided) {}

    /** Returns a copy of {@code record} in which {@code substitution} has replaced each command. */
    Bytes substitute(Bytes record, Substitution substitution);

    /** Returns the record's outline: a copy with empty commands. Called for each record that is written. */
    default Bytes outline(Bytes record) {
        return substitute(record, (position, epoch, command) -> Bytes.EMPTY);
    }

    /**
     * Compacts a log. The result preserves the votes and promises that the given log records, but omits the commands
     * that later records replace or that the snapshot contains.
     *
     * @param outlines all records of a log, in order, each with empty commands (see {@link #outline})
     * @param snapshot the snapshot that the node will start with: its own, or a newer one of a peer
     * @return the outlines of the compacted log, at most as many as were given
     * @throws IllegalArgumentException if the log begins after the end of the snapshot
     */
    List<Bytes> compact(List<Bytes> outlines, Optional<SnapshotInfo> snapshot);

    /**
     * The entries of a log that no later record has replaced. Of those that the snapshot contains, it has only decided
     * ones.
     *
     * <p>A salvage up to a point takes a position without an entry for a gap. This default finds only the commands
     * after the snapshot, so override it to allow such a salvage.
     *
     * @param outlines as for {@link #compact}
     * @param snapshot the node's own
     */
    default Entries entries(List<Bytes> outlines, Optional<SnapshotInfo> snapshot) {
        SortedMap<Long, Long> epochs = new TreeMap<>();
        for (Bytes outline : compact(outlines, snapshot)) {
            substitute(outline, (position, epoch, command) -> {
                epochs.put(position, epoch);
                return command;
            });
        }
        return new Entries(epochs, snapshot.map(SnapshotInfo::position).orElse(0L));
    }

    /**
     * The initial log records of a node that has only a peer's snapshot, and that must ignore all leaders of epochs
     * before {@code epoch}. Empty if this engine cannot start that way.
     *
     * @param epoch the {@link EngineStatus#epoch} of the leader that took the snapshot
     */
    default List<Bytes> startingAt(SnapshotInfo snapshot, long epoch) {
        return List.of();
    }

    /**
     * All memberships in a log and its snapshot, decided or not, in any order. A repair contacts their members, and the
     * members that the node was started with.
     */
    default List<Membership> memberships(List<Bytes> outlines, Optional<SnapshotInfo> snapshot) {
        return List.of();
    }
}
