package io.quorate.runtime.database;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.DurableStateMachine;
import io.quorate.api.NodeId;
import io.quorate.runtime.session.DatabaseOwner;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the {@link GroupMark} into a database, and refuses a database with another one. Used by one thread at a time,
 * except where a method says otherwise.
 *
 * <p>Invariant: whichever state a crash leaves, the {@link DatabaseRecord} knows it. A snapshot may have any mark or
 * none, as after a restore from a backup; the next commit replaces that.
 */
final class Ownership implements DatabaseOwner {

    private final NodeId self;
    private final DatabaseRecord record;
    private final Supplier<GroupMark> own;

    /** The mark in the database; empty bytes for none. */
    private volatile Bytes stored = Bytes.EMPTY;

    /** The mark that this object has last committed, unless a snapshot has replaced it. */
    private @Nullable GroupMark written;

    Ownership(NodeId self, DatabaseRecord record, Supplier<GroupMark> own) {
        this.self = self;
        this.record = record;
        this.own = own;
    }

    /** The mark in the database; empty bytes for none. May be called on any thread. */
    Bytes stored() {
        return stored;
    }

    private static Bytes markIn(Map<Bytes, Bytes> rows) {
        return rows.getOrDefault(GroupMark.KEY, Bytes.EMPTY);
    }

    @Override
    public void onStart(long position, Map<Bytes, Bytes> rows) {
        Bytes found = markIn(rows);
        if (!found.equals(own.get().encode()) && !record.knows(position, found)) {
            throw new ConsensusError.Invalid(
                            "node %s is a replica of %s, but its state machine has the database of %s, at position %d. That database was not changed. Start the replica with its own database, or with an empty one, which it then rebuilds"
                                    .formatted(
                                            self,
                                            own.get(),
                                            found.isEmpty()
                                                    ? "a group that has left no mark in it"
                                                    : GroupMark.describe(found),
                                            position))
                    .asException();
        }
        record.create();
        stored = found;
    }

    @Override
    public void beforeRestore(long position) {
        record.beginRestore(position);
    }

    @Override
    public void onRestored(long position, Map<Bytes, Bytes> rows) {
        stored = markIn(rows);
        written = null;
        record.endRestore(position, stored);
    }

    @Override
    public boolean hasChange() {
        return !own.get().equals(written);
    }

    @Override
    public void commit(DurableStateMachine state, long position, Map<Bytes, Optional<Bytes>> changes) {
        // A store may put off a commit that does not move the position.
        if (!hasChange() || position <= state.lastApplied()) {
            state.commit(position, changes);
            return;
        }
        GroupMark mark = own.get();
        Bytes row = mark.encode();
        record.addMark(row);
        if (!row.equals(stored)) {
            changes.put(GroupMark.KEY, Optional.of(row));
        }
        state.commit(position, changes);
        stored = row;
        written = mark;
        // A state machine that only takes proposals may have got away with dropping its rows.
        if (!record.isMarked() && markIn(state.sessionRows()).equals(row)) {
            record.markedFrom(position);
        }
    }
}
