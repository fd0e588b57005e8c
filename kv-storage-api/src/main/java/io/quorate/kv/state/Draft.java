package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.ColumnFamilies;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.program.ProgramContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The changes of one command, which can still be discarded. Its reads see them. */
final class Draft {

    /** Makes many tiny changes count as well. */
    private static final int OVERHEAD_BYTES = 32;

    private final StateReader below;
    private final boolean writable;
    private final Map<String, Overlay> families = new LinkedHashMap<>();
    private long changedBytes;
    private @Nullable RuntimeException storeFailure;

    private Draft(StateReader below, boolean writable) {
        this.below = below;
        this.writable = writable;
    }

    static Draft ofCommand(StateReader below) {
        return new Draft(below, true);
    }

    /** A draft that refuses changes. */
    static Draft ofQuery(StateView state) {
        return new Draft(state, false);
    }

    boolean isWritable() {
        return writable;
    }

    Optional<Long> incarnation(String family) {
        return below.incarnation(family);
    }

    Optional<Bytes> get(String family, Bytes key) {
        try {
            return overlay(family).get(key, () -> below.get(family, key));
        } catch (RuntimeException e) {
            storeFailure = e;
            throw e;
        }
    }

    void forEach(KeyRange range, Changes.Visitor visitor) {
        // An exception of the visitor must not count as a failure of the store.
        List<RuntimeException> thrown = new ArrayList<>();
        Changes.Visitor catching =
                (key, value) -> {
                    try {
                        return visitor.entry(key, value);
                    } catch (RuntimeException e) {
                        thrown.add(e);
                        return false;
                    }
                };
        try {
            overlay(range.columnFamily())
                    .forEach(range, stored -> below.forEach(range, stored), catching);
        } catch (RuntimeException e) {
            storeFailure = e;
            throw e;
        }
        if (!thrown.isEmpty()) {
            throw thrown.get(0);
        }
    }

    /**
     * Throws again if the store has failed. That is local, so no program may turn it into an
     * outcome.
     */
    void requireSoundStore() {
        if (storeFailure != null) {
            throw storeFailure;
        }
    }

    void put(String family, Bytes key, Bytes value) {
        set(family, key, Optional.of(value));
    }

    void delete(String family, Bytes key) {
        set(family, key, Optional.empty());
    }

    private void set(String family, Bytes key, Optional<Bytes> value) {
        Map<Bytes, Optional<Bytes>> values = overlay(family).values();
        if (!ColumnFamilies.isHidden(family) && !values.containsKey(key)) {
            changedBytes += sizeOf(get(family, key));
        }
        Optional<Bytes> replaced = values.put(key, value);
        changedBytes +=
                sizeOf(value)
                        + (replaced == null ? OVERHEAD_BYTES + key.size() : -sizeOf(replaced));
    }

    private static long sizeOf(Optional<Bytes> value) {
        return value.isPresent() ? value.get().size() : 0;
    }

    /** Removes all keys of a table. */
    void clear(String table) {
        families.put(table, new Overlay(true));
    }

    /** The size of the changes, with the before-images that they leave. */
    long changedBytes() {
        return changedBytes;
    }

    /** Checks that a program may make a further change. */
    void requireRoom() {
        if (!writable) {
            throw new KvException(
                    new KvError.Invalid("the program writes, so it cannot run as a query"));
        }
        if (changedBytes > ProgramContext.CHANGED_BYTES_MAX) {
            throw new KvException(
                    new KvError.TooLarge(
                            "a program's change", changedBytes, ProgramContext.CHANGED_BYTES_MAX));
        }
    }

    Map<String, Overlay> families() {
        return families;
    }

    private Overlay overlay(String family) {
        return families.computeIfAbsent(family, name -> new Overlay(false));
    }
}
