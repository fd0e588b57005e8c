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

/** The pending changes of a batch of commands, which later commands of the batch see. */
final class Changes {

    /** The approximate memory of a pending change without its bytes. */
    private static final int OVERHEAD_BYTES = 128;

    private final KvStore store;
    private final RecentValues recent;
    private final List<PositionedOperation> operations = new ArrayList<>();
    private final Map<String, Overlay> families = new HashMap<>();
    private long position;
    private long heldBytes;

    /** Begins without changes. */
    Changes(KvStore store, RecentValues recent) {
        this.store = store;
        this.recent = recent;
    }

    /** The changes that follow belong to {@code newPosition}. */
    void moveTo(long newPosition) {
        position = newPosition;
    }

    Optional<Bytes> get(String family, Bytes key) {
        return pending(family).get(key, () -> store.get(family, key));
    }

    /**
     * The same as {@link #get} for a key that only {@link #write} changes, and faster if it did so
     * lately.
     */
    Optional<Bytes> getWritten(String family, Bytes key) {
        Bytes known = recent.image(family, key);
        return known != null ? Layout.valueOf(known) : get(family, key);
    }

    /** The before-image that a write of a key that clients see leaves. */
    Bytes image(String family, Bytes key) {
        Bytes known = recent.image(family, key);
        return known != null ? known : Layout.image(get(family, key));
    }

    /** Receives entries, in the order of their keys. */
    interface Visitor {
        /** Receives an entry, and returns whether to continue. */
        boolean entry(Bytes key, Bytes value);
    }

    /** Visits the entries of a range. */
    void forEach(KeyRange range, Visitor visitor) {
        pending(range.columnFamily())
                .forEach(
                        range,
                        stored -> store.read(view -> StateRecords.scan(view, range, stored)),
                        visitor);
    }

    /** Sets or removes a key of clients or of a table. */
    void write(String family, Bytes key, Optional<Bytes> value) {
        add(
                value.isPresent()
                        ? new KvOperation.Put(family, key, value.get())
                        : new KvOperation.Delete(family, key));
        pending(family).values().put(key, value);
        recent.written(family, key, value);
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

    /** Removes a record of the hidden column family that nobody reads again. */
    void delete(Bytes key) {
        add(new KvOperation.Delete(Layout.FAMILY, key));
    }

    void createFamily(String name) {
        recent.forget(name);
        add(new KvOperation.CreateColumnFamily(name));
        families.put(name, new Overlay(true));
    }

    void dropFamily(String name) {
        recent.forget(name);
        add(new KvOperation.DropColumnFamily(name));
        families.put(name, new Overlay(true));
    }

    private Overlay pending(String family) {
        return families.computeIfAbsent(family, name -> new Overlay(false));
    }

    private void add(KvOperation operation) {
        operations.add(new PositionedOperation(position, operation));
        heldBytes += OVERHEAD_BYTES;
        if (operation instanceof KvOperation.Put put) {
            heldBytes += (long) put.key().size() + put.value().size();
        } else if (operation instanceof KvOperation.Delete delete) {
            heldBytes += delete.key().size();
        }
    }

    /** The approximate memory of the changes. */
    long heldBytes() {
        return heldBytes;
    }

    List<PositionedOperation> operations() {
        return operations;
    }
}
