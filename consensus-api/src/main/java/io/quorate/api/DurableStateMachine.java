package io.quorate.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A state machine whose state survives a restart, and that supports {@link Replica#submit}.
 *
 * <p>Most applications extend {@link TransactionalStateMachine} instead, which implements this interface. Here, a
 * command cannot be undone, so any exception stops the replica.
 *
 * <p>To apply each command once, a replica keeps a table of sessions and idempotency keys, which must change atomically
 * with the state. So this state machine stores the table's rows, as opaque bytes, in the same transaction as its own
 * data. Its snapshots must contain them too. One row names the group, so that no other group accepts this state.
 *
 * <p>The state may have data at position 0. Every member that is added later begins from a snapshot, and so gets that
 * data. The initial members are compared if this is a {@link CanonicalState}; otherwise a group with data must begin
 * with one voter.
 */
public interface DurableStateMachine extends StateMachine {

    /**
     * Applies one decision within the open transaction, and returns its result. Later decisions see its effect; readers
     * and {@link #lastApplied} do so only after {@link #commit}. The rules of {@link #apply} hold.
     */
    Bytes execute(Decision decision);

    /**
     * Commits atomically: the decisions executed since the last commit, which may be none, the new value of
     * {@link #lastApplied}, and the changed rows of the session table. It need not sync.
     *
     * @param sessionRows the new value for each key; an empty one deletes the row, if it exists
     */
    void commit(long position, Map<Bytes, Optional<Bytes>> sessionRows);

    /** All committed rows of the session table. Called at startup, and after {@link #restore}. */
    Map<Bytes, Bytes> sessionRows();

    /** Executes and commits the decisions, without changing any session rows. Do not override it. */
    @Override
    default List<Bytes> apply(List<Decision> decisions) {
        List<Bytes> results = new ArrayList<>(decisions.size());
        for (Decision decision : decisions) {
            results.add(execute(decision));
        }
        commit(decisions.get(decisions.size() - 1).position(), Map.of());
        return results;
    }

    @Override
    default void skipTo(long position) {
        commit(position, Map.of());
    }
}
