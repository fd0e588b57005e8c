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

/**
 * The tentative changes of one program call or time tick, which can still be discarded. Reads
 * through the draft see them.
 */
final class Draft {

    /** Counted for each changed key, so that many tiny changes also reach the limit. */
    private static final int OVERHEAD_BYTES = 32;

    private final StateReader below;
    private final boolean writable;
    private final Map<String, Overlay> families = new LinkedHashMap<>();
    private final Charges charges;
    private @Nullable ScanCache scans;
    private long changedBytes;
    private long changedBytesMax = ProgramContext.CHANGED_BYTES_MAX;
    private boolean wasDiscarded;
    private @Nullable RuntimeException storeFailure;

    private Draft(StateReader below, boolean writable) {
        this.below = below;
        this.writable = writable;
        this.charges = new Charges(!writable);
    }

    static Draft ofCommand(StateReader below) {
        return new Draft(below, true);
    }

    /** A read-only draft, for a query. */
    static Draft ofQuery(StateView state) {
        return new Draft(state, false);
    }

    boolean isWritable() {
        return writable;
    }

    Optional<Long> incarnation(String family) {
        return below.incarnation(family);
    }

    Charges charges() {
        return charges;
    }

    Optional<Bytes> get(String family, Bytes key) {
        charges.lookUp(key);
        return overlay(family).get(key, () -> getBelow(family, key));
    }

    private Optional<Bytes> getBelow(String family, Bytes key) {
        Optional<Bytes> value;
        try {
            value = below.get(family, key);
        } catch (RuntimeException e) {
            storeFailure = e;
            throw e;
        }
        charges.read(sizeOf(value));
        return value;
    }

    void forEach(KeyRange range, Changes.Visitor visitor) {
        charges.beginScan();
        // An exception of the visitor must not count as a failure of the store.
        List<RuntimeException> thrown = new ArrayList<>();
        Overlay.Visitor catching =
                (key, value) -> {
                    try {
                        return visit(key, value, visitor);
                    } catch (RuntimeException e) {
                        thrown.add(e);
                        return false;
                    }
                };
        try {
            overlay(range.columnFamily())
                    .forEach(range, stored -> forEachBelow(range, stored), catching);
        } catch (RuntimeException e) {
            storeFailure = e;
            throw e;
        }
        if (!thrown.isEmpty()) {
            throw thrown.get(0);
        }
    }

    private boolean visit(Bytes key, Optional<Bytes> value, Changes.Visitor visitor) {
        charges.scanned(key, sizeOf(value));
        if (value.isEmpty()) {
            charges.skipped();
            return true;
        }
        return visitor.entry(key, value.get());
    }

    private void forEachBelow(KeyRange range, Changes.Visitor visitor) {
        if (scans == null) {
            scans = new ScanCache(below::forEach);
        }
        scans.forEach(
                range,
                row ->
                        visitor.entry(
                                row.key(),
                                row.value()
                                        .or(() -> below.get(range.columnFamily(), row.key()))
                                        .orElseThrow()));
    }

    /**
     * Rethrows a failure of the store, even if the program has caught it. Such a failure is local
     * to this replica, so it must not become the outcome of the call.
     */
    void rethrowStoreFailure() {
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
        charges.write(key, sizeOf(value));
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
        charges.resetTable(table);
        families.put(table, new Overlay(true));
    }

    /** Discards all changes. */
    void discard() {
        families.clear();
        changedBytes = 0;
        wasDiscarded = true;
        charges.changesDiscarded();
    }

    boolean wasDiscarded() {
        return wasDiscarded;
    }

    /** The size of the changes, including the before-images that they cause. */
    long changedBytes() {
        return changedBytes;
    }

    /** Throws unless the draft is writable and within the size limit. */
    void requireCapacity() {
        if (!writable) {
            throw new KvException(
                    new KvError.Invalid("the program writes, so it cannot run as a query"));
        }
        if (changedBytes > changedBytesMax) {
            throw new KvException(tooManyChanges());
        }
    }

    private KvError tooManyChanges() {
        KvError error = new KvError.TooLarge("a program's change", changedBytes, changedBytesMax);
        return changedBytesMax >= ProgramContext.CHANGED_BYTES_MAX
                ? error
                : new KvError.Invalid(
                        error.message()
                                + "; split the call, or give the nodes more memory, which raises this limit");
    }

    void limitChanges(long bytesMax) {
        changedBytesMax = bytesMax;
    }

    Map<String, Overlay> families() {
        return families;
    }

    private Overlay overlay(String family) {
        return families.computeIfAbsent(family, name -> new Overlay(false));
    }
}
