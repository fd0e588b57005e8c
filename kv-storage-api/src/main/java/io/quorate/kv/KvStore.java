package io.quorate.kv;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A local key-value store that records the log position up to which it has applied operations.
 *
 * <p>{@link #apply}, {@link #skipTo}, {@link #snapshot}, {@link #restore} and {@link #close} are called by one thread
 * at a time. Any thread may query at the same time, and sees each {@link #apply} completely or not at all. After
 * {@link #close} every method but {@link #close} throws a {@link io.quorate.api.ConsensusException} with
 * {@link io.quorate.api.ConsensusError.Closed}.
 *
 * <p>Every method that reads or writes throws {@link java.io.UncheckedIOException} if the store cannot be read or
 * written; the message names its directory. After a failed write, writes fail until the store is opened again.
 *
 * <p>The effect of an operation depends on the contents and the operation alone. In particular, a store accepts keys
 * and values of any size: the caller checks {@link KvLimits}.
 */
public interface KvStore extends AutoCloseable {

    /** The column family that always exists. */
    String DEFAULT_COLUMN_FAMILY = "default";

    /**
     * The position of the newest operation in this store, 0 if there is none. It is stored atomically with the data, so
     * after a crash the store holds exactly the operations up to here.
     */
    long appliedPosition();

    /**
     * Applies operations in order. They and the position of the last one are stored atomically.
     *
     * @param operations with positions above {@link #appliedPosition} that never decrease; operations at the same
     *     position are parts of one change
     * @return one outcome for each, in their order. A rejected operation changes nothing, and the ones after it are
     *     still applied
     * @throws IllegalArgumentException if the positions are not in order; nothing is applied then
     */
    List<KvOutcome> apply(List<PositionedOperation> operations);

    /**
     * Moves {@link #appliedPosition} up to {@code position}, because the positions in between have no operations. The
     * position is stored with the next write. Does nothing if the position is not higher.
     */
    void skipTo(long position);

    /**
     * The value of a key.
     *
     * @throws KvException with {@link KvError.UnknownColumnFamily}
     */
    Optional<Bytes> get(String columnFamily, Bytes key);

    /**
     * Reads a range from a point-in-time view, up to the limits of a {@link RangePage}.
     *
     * @throws KvException with {@link KvError.UnknownColumnFamily}
     */
    RangeResult range(RangeQuery query);

    /** Runs a query whose reads all see the same state. It must be short, since it may delay a {@link #restore}. */
    <T> T read(Function<KvView, T> query);

    /**
     * Pins the current state for later queries. Any thread may call this. Empty if this kind of store cannot pin
     * states.
     */
    default Optional<HeldState> hold() {
        return Optional.empty();
    }

    /** As {@link #hold}, for an export of the whole state. That is rare, so it may cost as much as a {@link #view}. */
    default Optional<HeldState> holdForExport() {
        return hold();
    }

    /**
     * Whether the history of many versions may be packed into one entry of this store, so that a write needs far fewer
     * entries. How versions are grouped into these entries differs between replicas, so a store that returns true must
     * compute {@link #digest}, {@link #snapshot} and {@link #view} through
     * {@code io.quorate.kv.state.UnpackedContents}.
     */
    default boolean packsHistory() {
        return false;
    }

    /**
     * Whether writes may be deferred: a new value is first stored only in the packed history, and is written to its
     * column family when its version leaves the history window. A write then need not read the old value. A store that
     * returns true must compute {@link #digest}, {@link #snapshot} and {@link #view} through
     * {@code UnpackedContents.withDeferredWrites}, and its clients read through {@code VersionedStore}. Has an effect
     * only together with {@link #packsHistory}, and must never change from true to false.
     */
    default boolean defersWrites() {
        return false;
    }

    /** The names of the column families, in alphabetical order. */
    List<String> columnFamilies();

    /**
     * The approximate size of a column family. Does not read its keys.
     *
     * @throws KvException with {@link KvError.UnknownColumnFamily}
     */
    StoreSize size(String columnFamily);

    /** The digest of a point-in-time view of the complete state. Reads all data. */
    StateDigest digest();

    /**
     * The current state, to be written as a snapshot. It does not change while operations are applied or another state
     * is restored. It becomes invalid on {@link #close}.
     *
     * <p>Once its {@link StateSnapshot#writeTo} has returned, a persistent store is durable up to the snapshot's
     * position, so the log up to there may be deleted.
     */
    StateSnapshot snapshot();

    /**
     * The current state, for reading only. Unlike with {@link #snapshot}, {@link StateSnapshot#writeTo} makes nothing
     * durable, and writes the same bytes for the same state and position in every kind of store. Any thread may call
     * this.
     */
    default StateSnapshot view() {
        return snapshot();
    }

    /**
     * Replaces the complete state by the {@link #snapshot} of any store. If this throws, the contents are unchanged.
     * Once it returns, a persistent store is durable up to {@code position}.
     *
     * @param position the position of the snapshot
     * @param in its bytes; not closed here
     * @throws IOException if they cannot be read or stored, or are not a valid snapshot
     */
    void restore(long position, InputStream in) throws IOException;

    /**
     * Makes the data of a persistent store durable, and releases all resources. Waits for running queries. Does nothing
     * the second time.
     */
    @Override
    void close();

    /**
     * Checks all files of this store for damage.
     *
     * @throws io.quorate.api.ConsensusException with {@link io.quorate.api.ConsensusError.Corrupt}
     */
    default void verify() {}

    /**
     * As {@link #verify}, but checks only the next small part of the files, while the store is in use. Calls must not
     * overlap.
     *
     * @return the number of bytes that were checked
     */
    default long scrub() {
        return 0;
    }

    /**
     * Tries to resume writes that a full disk has paused. A server calls this once a second on a separate thread, and
     * reports its disk as full while the pause lasts.
     *
     * @return empty if this store can write its files
     */
    default Optional<WritePause> resumeWrites() {
        return Optional.empty();
    }

    /**
     * Advances the work that frees the space of deleted data. A server calls this once a second on a separate thread,
     * while its disk is full.
     *
     * @return whether no such work is left
     */
    default boolean reclaimSpace() {
        return true;
    }
}
