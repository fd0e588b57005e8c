package io.quorate.examples.locks;

import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** One replica of the lock table. */
public final class LockNode implements AutoCloseable {

    private final LockTable table = new LockTable();
    private final Replica replica;

    /**
     * Starts a replica, on the engine and the transport that are on the class path.
     *
     * @param members all replicas, including this one; the list must be the same on each
     * @param folder the directory for this replica's log, which nothing else may use
     */
    public LockNode(NodeId self, List<Member> members, Path folder) {
        replica = Replica.builder(self, members, folder, table).cluster("locks").start();
    }

    /**
     * Grants a lock to {@code owner} if it is free. Safe to retry after any outcome.
     *
     * @return the holder after the command; fails if this replica does not lead, or the outcome is unknown
     */
    public CompletionStage<Optional<Holder>> lock(String lock, String owner) {
        return propose(new LockCommand(LockCommand.Verb.LOCK, lock, owner));
    }

    /**
     * Releases a lock if {@code owner} holds it. Safe to retry after any outcome.
     *
     * @return the holder after the command; fails if this replica does not lead, or the outcome is unknown
     */
    public CompletionStage<Optional<Holder>> unlock(String lock, String owner) {
        return propose(new LockCommand(LockCommand.Verb.UNLOCK, lock, owner));
    }

    private CompletionStage<Optional<Holder>> propose(LockCommand command) {
        return replica.propose(command.encoded())
                .thenApply(result -> Holder.decoded(result.orElseThrow().result()));
    }

    /** Reads the current holder of a lock. The read is linearizable, and works on any replica. */
    public CompletionStage<Optional<Holder>> holder(String lock) {
        return replica.read(() -> table.holder(lock));
    }

    /** The status of this replica: the leader that it knows, and its position. */
    public EngineStatus status() {
        return replica.engine().status();
    }

    /** Hands over leadership if this replica leads, and stops it. */
    @Override
    public void close() {
        replica.close();
    }
}
