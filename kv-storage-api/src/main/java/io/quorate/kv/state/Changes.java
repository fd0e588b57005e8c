package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStore;
import io.quorate.kv.PositionedOperation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The changes of a batch of commands that are not stored yet. Later commands of the batch see these changes on top of
 * the stored state.
 */
final class Changes {

    /** The approximate heap size of a pending change, excluding its key and value. */
    private static final int OVERHEAD_BYTES = 128;

    private final KvStore store;
    private final Families clientFamilies;
    private final VersionHistory history;
    private final List<PositionedOperation> operations = new ArrayList<>();
    private final Map<String, Overlay> families = new HashMap<>();
    private long position;
    private long heldBytes;
    private long rows;
    private long rowBytes;

    Changes(KvStore store, Families clientFamilies, VersionHistory history) {
        this.store = store;
        this.clientFamilies = clientFamilies;
        this.history = history;
    }

    /** Assigns the following changes to the command at {@code newPosition}. */
    void moveTo(long newPosition) {
        StateInvariant.check(newPosition > position, "a batch goes from position %d to %d", position, newPosition);
        position = newPosition;
    }

    Optional<Bytes> get(String family, Bytes key) {
        Long incarnation = deferringIncarnation(family);
        return incarnation == null
                ? getStored(family, key)
                : history.window().valueAt(Long.MAX_VALUE, incarnation, key, () -> getStored(family, key));
    }

    private Optional<Bytes> getStored(String family, Bytes key) {
        return pending(family).get(key, () -> store.get(family, key));
    }

    /**
     * The incarnation of a client column family, which is the version that created it. Null if the column family does
     * not exist, or if writes are not deferred.
     */
    private @Nullable Long deferringIncarnation(String family) {
        return history.defersWrites() ? clientFamilies.find(family) : null;
    }

    /** Receives entries, in the order of their keys. */
    interface Visitor {
        /** Receives an entry, and returns whether to continue. */
        boolean entry(Bytes key, Bytes value);
    }

    void forEach(KeyRange range, boolean reverse, Visitor visitor) {
        Long incarnation = deferringIncarnation(range.columnFamily());
        if (incarnation == null) {
            forEachStored(range, reverse, visitor);
            return;
        }
        Window window = history.window();
        WindowMerge merge = new WindowMerge(
                window.keys(window.droppedThrough(), incarnation, range, reverse),
                (key, stored) -> window.valueAt(Long.MAX_VALUE, incarnation, key, () -> stored),
                visitor);
        forEachStored(range, reverse, merge);
        merge.finish();
    }

    private void forEachStored(KeyRange range, boolean reverse, Visitor visitor) {
        pending(range.columnFamily())
                .forEach(
                        range,
                        reverse,
                        stored -> store.read(view -> {
                            StateRecords.scan(view, range, reverse, stored);
                            return range;
                        }),
                        (key, value) -> value.isEmpty() || visitor.entry(key, value.get()));
    }

    /** Sets or removes a key in a client column family or in a table. */
    void write(String family, Bytes key, Optional<Bytes> value) {
        writeUnread(family, key, value);
        pending(family).values().put(key, value);
    }

    /** As {@link #write}, for a key that no later command of the batch reads. */
    void writeUnread(String family, Bytes key, Optional<Bytes> value) {
        add(value.isPresent() ? new KvOperation.Put(family, key, value.get()) : new KvOperation.Delete(family, key));
    }

    /** Sets a record of the hidden column family that later commands of the batch may read. */
    void putReadable(Bytes key, Bytes record) {
        put(key, record);
        pending(Layout.FAMILY).values().put(key, Optional.of(record));
    }

    /** Sets a record of the hidden column family that no command of the batch reads. */
    void put(Bytes key, Bytes record) {
        add(new KvOperation.Put(Layout.FAMILY, key, record));
    }

    /** Removes a record of the hidden column family that is never read again. */
    void delete(Bytes key) {
        add(new KvOperation.Delete(Layout.FAMILY, key));
    }

    void createFamily(String name) {
        add(new KvOperation.CreateColumnFamily(name));
        families.put(name, new Overlay(true));
    }

    void dropFamily(String name) {

        StateInvariant.check(!name.equals(Layout.FAMILY), "version %d drops the history and the sessions", position);
        add(new KvOperation.DropColumnFamily(name));
        families.put(name, new Overlay(true));
    }

    private Overlay pending(String family) {
        return families.computeIfAbsent(family, name -> new Overlay(false));
    }

    private void add(KvOperation operation) {
        StateInvariant.check(position > 0, "a change belongs to no command");
        operations.add(new PositionedOperation(position, operation));
        heldBytes += OVERHEAD_BYTES;
        if (operation instanceof KvOperation.Put put) {
            countRow((long) put.key().size() + put.value().size());
        } else if (operation instanceof KvOperation.Delete delete) {
            countRow(delete.key().size());
        }
    }

    private void countRow(long bytes) {
        heldBytes += bytes;
        rowBytes += bytes;
        rows++;
    }

    /** The number of puts and deletes. */
    long rows() {
        return rows;
    }

    /** The size of their keys and values. */
    long rowBytes() {
        return rowBytes;
    }

    /** Counts bytes in {@link #heldBytes} in advance, for changes that will not be added until the batch ends. */
    void reserve(long bytes) {
        StateInvariant.check(bytes >= 0, "a batch reserves %d bytes", bytes);
        heldBytes += bytes;
    }

    /** The position of the newest command of the batch. */
    long position() {
        return position;
    }

    /** The approximate heap size of the changes. */
    long heldBytes() {
        return heldBytes;
    }

    List<PositionedOperation> operations() {
        return operations;
    }
}
