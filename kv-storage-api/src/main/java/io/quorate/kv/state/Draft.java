package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.ColumnFamilies;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Scan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The tentative changes of one program call or time tick, which can still be discarded. Reads through the draft see
 * them.
 */
final class Draft {

    /**
     * The bytes that each changed key adds to the draft's size, so that many tiny changes also reach the size limit.
     */
    private static final int OVERHEAD_BYTES = 32;

    /** What a changed key takes on the heap until it is stored, beside its key and its value. */
    private static final int HEAP_OVERHEAD_BYTES = 192;

    private static final int CACHED_READS_MAX = 4_096;
    private static final int CACHED_BYTES_MAX = 8 << 20;

    /** What the program run that uses this draft may do. */
    enum Mode {
        QUERY,
        /** A program run that tells the program of expired keys. It may read and emit events, but not write. */
        NOTICE,
        COMMAND
    }

    private final StateReader below;
    private final Mode mode;
    private final Map<String, Overlay> families = new LinkedHashMap<>();
    private final Charges charges;

    /**
     * Caches values from the underlying state, since a write to a table reads its key's old value again, and each call
     * of a script reads its text. The cache affects neither results nor the work that a call is charged.
     */
    private final Map<WriteSet.QualifiedKey, Optional<Bytes>> reads = new HashMap<>();

    private long cachedBytes;
    private @Nullable ScanCache scans;
    private final List<Bytes> events = new ArrayList<>();
    private final List<List<Bytes>> attachments = new ArrayList<>();

    /** For each table of a program, the expired keys that were deleted or overwritten. */
    private final Map<String, List<Bytes>> expired = new LinkedHashMap<>();

    private long wakeMillis = Keyspace.NEVER;
    private long changedBytes;
    private long changedBytesMax = ProgramContext.CHANGED_BYTES_MAX;
    private @Nullable CallLimits heapLimits;
    private boolean wasDiscarded;
    private @Nullable RuntimeException storeFailure;

    Draft(StateReader below, Mode mode) {
        this.below = below;
        this.mode = mode;
        this.charges = new Charges(mode == Mode.QUERY);
    }

    /** A read-only draft, for a query. */
    static Draft ofQuery(StateView state) {
        return new Draft(state, Mode.QUERY);
    }

    boolean isWritable() {
        return mode == Mode.COMMAND;
    }

    boolean isQuery() {
        return mode == Mode.QUERY;
    }

    Optional<Long> incarnation(String family) {
        return below.incarnation(family);
    }

    /** Whether a table exists in the underlying state, or will be created by the changes so far. */
    boolean exists(String table) {
        Overlay overlay = overlay(table);
        return !overlay.values().isEmpty() || (!overlay.isFresh() && below.exists(table));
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
            value = isWritable() ? getCached(family, key) : below.get(family, key);
        } catch (RuntimeException e) {
            storeFailure = e;
            throw e;
        }
        charges.read(sizeOf(value));
        return value;
    }

    private Optional<Bytes> getCached(String family, Bytes key) {
        WriteSet.QualifiedKey place = new WriteSet.QualifiedKey(family, key);
        Optional<Bytes> value = reads.get(place);
        if (value == null) {
            value = below.get(family, key);
            long bytes = key.size() + sizeOf(value);
            if (reads.size() < CACHED_READS_MAX && cachedBytes + bytes <= CACHED_BYTES_MAX) {
                cachedBytes += bytes;
                reads.put(place, value);
            }
        }
        return value;
    }

    void forEach(String family, Scan scan, Changes.Visitor visitor) {
        charges.beginScan();
        if (scan.includes(scan.first())) {
            forEach(new KeyRange(family, scan.first(), scan.end()), scan.isBackward(), visitor);
        }
    }

    private void forEach(KeyRange range, boolean reverse, Changes.Visitor visitor) {
        // An exception of the visitor must not count as a failure of the store.
        List<RuntimeException> thrown = new ArrayList<>();
        Overlay.Visitor catching = (key, value) -> {
            try {
                return visit(key, value, visitor);
            } catch (RuntimeException e) {
                thrown.add(e);
                return false;
            }
        };
        try {
            overlay(range.columnFamily())
                    .forEach(range, reverse, stored -> forEachBelow(range, reverse, stored), catching);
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

    private void forEachBelow(KeyRange range, boolean reverse, Changes.Visitor visitor) {
        if (scans == null) {
            scans = new ScanCache(below::forEach);
        }
        scans.forEach(
                range,
                reverse,
                row -> visitor.entry(
                        row.key(),
                        row.value()
                                .or(() -> below.get(range.columnFamily(), row.key()))
                                .orElseThrow()));
    }

    /**
     * Rethrows a failure of the store, even if the program has caught it. Such a failure is local to this replica, so
     * it must not become the outcome of the call.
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
        changedBytes += sizeOf(value) + (replaced == null ? overheadBytes() + key.size() : -sizeOf(replaced));
    }

    private int overheadBytes() {
        return heapLimits == null ? OVERHEAD_BYTES : HEAP_OVERHEAD_BYTES;
    }

    private static long sizeOf(Optional<Bytes> value) {
        return value.isPresent() ? value.get().size() : 0;
    }

    /** Removes all keys of a table. */
    void clear(String table) {
        charges.resetTable(table);
        families.put(table, new Overlay(true));
    }

    void emit(Bytes event) {
        if (mode != Mode.NOTICE) {
            requireCapacity();
        }
        charges.write(Bytes.EMPTY, event.size());
        changedBytes += overheadBytes() + (long) event.size();
        events.add(event);
        requireCapacityIfLimited();
    }

    List<Bytes> events() {
        return events;
    }

    List<List<Bytes>> attachments() {
        return attachments;
    }

    void noteExpired(String table, Bytes key) {
        expired.computeIfAbsent(table, name -> new ArrayList<>()).add(key);
    }

    Map<String, List<Bytes>> expired() {
        return expired;
    }

    void wakeAt(long timeMillis) {
        requireCapacity();
        wakeMillis = Math.min(wakeMillis, timeMillis);
    }

    /** The earliest time that was passed to {@link #wakeAt}, or {@link Keyspace#NEVER}. */
    long wakeMillis() {
        return wakeMillis;
    }

    /** Discards all changes. */
    void discard() {
        families.clear();
        events.clear();
        attachments.clear();
        expired.clear();
        wakeMillis = Keyspace.NEVER;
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

    /** What the changes add to the keys and values; negative if they free space. */
    long growthBytes() {
        return new SizeChange(below, this).bytes();
    }

    /** Throws unless the draft is writable and within the size limit. */
    void requireCapacity() {
        if (!isWritable()) {
            throw new KvException(new KvError.Invalid("the program writes, so it cannot run as a query"));
        }
        if (changedBytes > changedBytesMax) {
            throw heapLimits == null
                    ? new KvException(tooManyChanges())
                    : heapLimits.tooLarge("what the command writes");
        }
    }

    /**
     * Checks the limit on the size of the changes right after a write, if the program's run has a limit on its
     * {@code Work}. Such a run fails at the write that exceeds the size limit, so the program knows which write it was.
     */
    void requireCapacityIfLimited() {
        if (isWritable() && charges.work().isLimited()) {
            requireCapacity();
        }
    }

    private KvError tooManyChanges() {
        KvError error = new KvError.TooLarge("a program's change", changedBytes, changedBytesMax);
        return changedBytesMax >= ProgramContext.CHANGED_BYTES_MAX
                ? error
                : new KvError.Invalid(
                        error.message() + "; split the call, or give the nodes more memory, which raises this limit");
    }

    void limitChanges(long bytesMax) {
        changedBytesMax = bytesMax;
    }

    void limitChanges(CallLimits limits) {
        heapLimits = limits;
        changedBytesMax = limits.bytesMax();
    }

    Map<String, Overlay> families() {
        return families;
    }

    private Overlay overlay(String family) {
        return families.computeIfAbsent(family, name -> new Overlay(false));
    }
}
