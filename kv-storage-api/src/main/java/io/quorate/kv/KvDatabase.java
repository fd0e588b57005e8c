package io.quorate.kv;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The key-value database that a node offers its clients. Every method can be called by any thread and does not block.
 *
 * <p>A stage that completes exceptionally carries a {@link KvException} (the request is invalid, or conflicts), or a
 * {@link io.quorate.api.ConsensusException}. A command that completes exceptionally with either never took effect,
 * unless it is an {@link OutcomeUnknownException}.
 */
public interface KvDatabase extends AutoCloseable {

    /**
     * Runs a command. Completes with its version as soon as it is durable and applied here.
     *
     * @param session the session and the number of the command in it: a retry with the same number is not executed
     *     again, and completes with the original outcome
     */
    CompletionStage<Long> execute(KvCommand.Action action, Optional<SessionCall> session);

    /**
     * Like {@link #execute}, but runs a program, and completes with the version of the command and the program's reply.
     */
    CompletionStage<KvOutcome.Replied> run(KvCommand.Run run, Optional<SessionCall> session);

    /**
     * Runs a program that only reads, on this node alone.
     *
     * @return its reply; completes exceptionally with {@link ProgramMissingException} if this node lacks the program
     */
    CompletionStage<Bytes> query(ProgramCall call, ReadMode mode);

    /** Executes a single write, outside of a session. */
    default CompletionStage<Long> write(KvOperation operation) {
        return execute(new KvCommand.Write(operation), Optional.empty());
    }

    /**
     * Returns a version that is as fresh as {@code mode} requires. Several reads at that version all see the same
     * state.
     */
    CompletionStage<Long> readVersion(ReadMode mode);

    /** The value of a key. */
    CompletionStage<Optional<Bytes>> get(String columnFamily, Bytes key, ReadMode mode);

    /**
     * The value that a key had at a version.
     *
     * @param mode how up to date this node must be before it reads; reading a version that it has not applied yet fails
     *     with {@link KvError.VersionAhead}
     */
    CompletionStage<Optional<Bytes>> snapshotGet(String columnFamily, Bytes key, long version, ReadMode mode);

    /** Reads a range of a column family. */
    CompletionStage<RangeResult> range(RangeQuery query, ReadMode mode);

    /** Reads a range as it was at a version. The {@code mode} has the same meaning as in {@link #snapshotGet}. */
    CompletionStage<RangeResult> snapshotRange(RangeQuery query, long version, ReadMode mode);

    /**
     * Pins a version that this node has applied, so that it stays readable after it has left the history window. Empty
     * if this node's store cannot pin versions.
     */
    Optional<HeldVersion> hold(long version);

    /**
     * Reads one page of the changes from a version on. Successive pages contain each change once and in order. The next
     * page begins after {@link ChangePage#throughVersion}, and may be read from this node or another. The page is empty
     * if there are no changes yet.
     *
     * @param mode as in {@link #snapshotGet}
     * @return completes exceptionally with {@link KvError.VersionTooOld} if some of the changes are no longer kept, and
     *     with {@link KvError.UnknownColumnFamily} if the column family did not exist at that version, or does not
     *     exist now
     */
    CompletionStage<ChangePage> changes(ChangeQuery query, ReadMode mode);

    /**
     * All {@link #changes} that this node has applied, if it can tell them at once. Internal.
     *
     * @hidden
     */
    default Optional<ChangePage> appliedChanges(ChangeQuery query) {
        return Optional.empty();
    }

    /** Adds a listener, which is called whenever there may be more {@link #changes}. It must return quickly. */
    void addChangeListener(Runnable listener);

    /** The names of the column families, in alphabetical order. */
    CompletionStage<List<String>> columnFamilies(ReadMode mode);

    /** Statistics of this node's own state. */
    KvStatistics statistics();

    /** As {@link #statistics}, but asynchronous, since counting keys may take a while. */
    CompletionStage<KvStatistics> countStatistics();

    /** The digest of this node's current state. Reads all data. */
    CompletionStage<StateDigest> digest();

    /**
     * Makes this node simulate a fault. It replaces an earlier fault of the same kind on the same operations.
     *
     * @throws KvException with {@link KvError.Invalid} if fault injection is disabled on this node
     */
    default void setFault(Fault fault) {
        throw new KvException(
                new KvError.Invalid("this node simulates no faults; set kv.fault_injection = true to let it"));
    }

    /** Aborts all pending calls. */
    @Override
    void close();
}
