package io.quorate.kv;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A local key-value store that remembers how far it has been written.
 *
 * <p>{@link #apply}, {@link #skipTo}, {@link #snapshot}, {@link #restore} and {@link #close} are
 * called by one thread at a time. Any thread may query at the same time, and sees each {@link
 * #apply} completely or not at all. After {@link #close} every method but {@link #close} throws a
 * {@link io.quorate.api.ConsensusException} with {@link io.quorate.api.ConsensusError.Closed}.
 *
 * <p>Every method that reads or writes throws {@link java.io.UncheckedIOException} if the store
 * cannot be read or written; the message names its directory. After a failed write, writes fail
 * until the store is opened again.
 *
 * <p>The effect of an operation depends on the contents and the operation alone. In particular, a
 * store accepts keys and values of any size: the caller checks {@link KvLimits}.
 */
public interface KvStore extends AutoCloseable {

    /** The column family that always exists. */
    String DEFAULT_COLUMN_FAMILY = "default";

    /**
     * The position of the newest operation in this store, 0 if there is none. Stored in one step
     * with the data, so after a crash the store holds exactly the operations up to here.
     */
    long appliedPosition();

    /**
     * Applies operations in order, all in one step together with the position of the last one.
     *
     * @param operations with positions above {@link #appliedPosition} that never decrease;
     *     operations at the same position are parts of one change
     * @return one outcome for each, in their order. A rejected operation changes nothing, and the
     *     ones after it are still applied
     * @throws IllegalArgumentException if the positions are not in order; nothing is applied then
     */
    List<KvOutcome> apply(List<PositionedOperation> operations);

    /**
     * Moves {@link #appliedPosition} up to {@code position}, because there was nothing to apply in
     * between. It is stored with the next write. Does nothing if the position is not higher.
     */
    void skipTo(long position);

    /**
     * The value of a key.
     *
     * @throws KvException with {@link KvError.UnknownColumnFamily}
     */
    Optional<Bytes> get(String columnFamily, Bytes key);

    /**
     * A part of a column family, as of one moment: no more than a {@link RangePage} takes.
     *
     * @throws KvException with {@link KvError.UnknownColumnFamily}
     */
    RangeResult range(RangeQuery query);

    /**
     * Runs a query whose reads all see the same state. It must be short, since it may delay a
     * {@link #restore}.
     */
    <T> T read(Function<KvView, T> query);

    /**
     * Holds the present state for later queries. Can be called by any thread, as a query. Empty if
     * this kind of store does not support this.
     */
    default Optional<HeldState> hold() {
        return Optional.empty();
    }

    /**
     * Whether the history of many versions may be packed into one entry, which saves most entries
     * of a write. Packs differ between replicas. So a store that returns true computes {@link
     * #digest}, {@link #snapshot} and {@link #view} from {@code
     * io.quorate.kv.state.UnpackedContents}.
     */
    default boolean packsHistory() {
        return false;
    }

    /**
     * Whether a new value may stay in the packed history, and reach its column family only when its
     * version leaves the window. That saves a read for each write. So a store that returns true
     * computes {@link #digest}, {@link #snapshot} and {@link #view} from {@code
     * UnpackedContents.withDeferredWrites}, and its clients read through {@code VersionedStore}.
     * Counts only together with {@link #packsHistory}, and must never change from true to false.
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

    /** A fingerprint of the whole state as of one moment. Reads all data. */
    StateDigest digest();

    /**
     * The present state, to be written as a snapshot. It does not change while operations are
     * applied or another state is restored; it ends with {@link #close}.
     *
     * <p>Once its {@link StateSnapshot#writeTo} has returned, no crash takes a store that survives
     * its process back below its position: the log before it may be deleted.
     */
    StateSnapshot snapshot();

    /**
     * The present state, to be read: its {@link StateSnapshot#writeTo} makes nothing durable, and
     * writes equal bytes for equal states at equal positions, whatever the kind of store. Can be
     * called by any thread, as a query.
     */
    default StateSnapshot view() {
        return snapshot();
    }

    /**
     * Replaces the whole state by the {@link #snapshot} of any store. If it throws, the contents
     * are unchanged. Once it returns, no crash takes a store that survives its process back below
     * {@code position}.
     *
     * @param position the position of the snapshot
     * @param in its bytes; not closed here
     * @throws IOException if they cannot be read or stored, or are not a valid snapshot
     */
    void restore(long position, InputStream in) throws IOException;

    /**
     * Makes the data durable if the store survives its process, and releases all resources. Waits
     * for running queries. Does nothing the second time.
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
     * As {@link #verify}, for the next small part of the files, while the store is in use. One call
     * at a time.
     *
     * @return the number of bytes that were checked
     */
    default long scrub() {
        return 0;
    }
}
