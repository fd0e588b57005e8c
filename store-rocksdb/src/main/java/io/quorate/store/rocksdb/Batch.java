package io.quorate.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.KvOperation;
import io.quorate.kv.PositionedOperation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The changes since the last commit. Those of the last command can be undone. For one thread. */
final class Batch {

    /** An empty value deletes its key. */
    private final NavigableMap<Bytes, Optional<Bytes>> changes = new TreeMap<>();

    /** What {@link #changes} had before the last command; nothing for the keys that it lacked. */
    private final Map<Bytes, Optional<Optional<Bytes>>> replaced = new HashMap<>();

    NavigableMap<Bytes, Optional<Bytes>> changes() {
        return Collections.unmodifiableNavigableMap(changes);
    }

    void set(Bytes key, Optional<Bytes> value) {
        replaced.putIfAbsent(key, Optional.ofNullable(changes.put(key, value)));
    }

    void keepCommand() {
        replaced.clear();
    }

    void undoCommand() {
        replaced.forEach(
                (key, before) ->
                        before.ifPresentOrElse(
                                value -> changes.put(key, value), () -> changes.remove(key)));
        replaced.clear();
    }

    /** Returns the changes as operations, and forgets them. */
    List<PositionedOperation> take(long position) {
        List<PositionedOperation> operations = new ArrayList<>(changes.size());
        changes.forEach(
                (key, value) ->
                        operations.add(
                                new PositionedOperation(
                                        position,
                                        value.isPresent()
                                                ? new KvOperation.Put(
                                                        Layout.FAMILY, key, value.get())
                                                : new KvOperation.Delete(Layout.FAMILY, key))));
        clear();
        return operations;
    }

    void clear() {
        changes.clear();
        replaced.clear();
    }
}
