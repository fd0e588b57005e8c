package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KvException;
import io.quorate.kv.program.Work;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Charges the operations of a {@link Draft} to its {@link Work}.
 *
 * <p>Invariant: a charge depends on the commands alone, never on the store, its caches or the batches. The prices
 * decide which calls fail, so changing a price requires a new version of {@link LimitedCall} and of every program that
 * sets its own limit.
 */
final class Charges {

    private static final int ACCESS_STEPS = 32;
    private static final int KEY_STEPS = 128;
    private static final int READ_STEPS = 512;
    private static final int SKIP_STEPS = 384;
    private static final int SCAN_STEPS = 4_096;

    /**
     * The price of creating or clearing a table. It is high, because a store syncs several files when it creates or
     * drops a column family.
     */
    private static final int TABLE_STEPS = 1 << 23;

    private static final int BYTES_PER_STEP = 4;
    private static final int SCANNED_BYTES_PER_STEP_OF_QUERY = 16;

    private final Work work = new Work();
    private final Set<String> tables = new HashSet<>();

    /** Whether the run is a query. A query delays no other command, so its scans are charged less. */
    private final boolean isQuery;

    /**
     * The error with which the work limit interrupted an operation, which may have made only some of its changes; null
     * if that has not happened.
     */
    private @Nullable KvException interruption;

    Charges(boolean isQuery) {
        this.isQuery = isQuery;
    }

    Work work() {
        return work;
    }

    /** Charges a key look-up, even one that is answered from the call's own uncommitted changes. */
    void lookUp(Bytes key) {
        charge(ACCESS_STEPS + (long) key.size());
    }

    /** Charges a look-up that cannot be answered from the call's own uncommitted changes. */
    void read(long valueBytes) {
        charge(READ_STEPS + valueBytes / BYTES_PER_STEP);
    }

    void write(Bytes key, long valueBytes) {
        charge(KEY_STEPS + key.size() + valueBytes / BYTES_PER_STEP);
    }

    void beginScan() {
        charge(SCAN_STEPS);
    }

    /** Charges a key that a scan visits, whether the program receives it or not. */
    void scanned(Bytes key, long valueBytes) {
        charge(KEY_STEPS + key.size() + valueBytes / (isQuery ? SCANNED_BYTES_PER_STEP_OF_QUERY : BYTES_PER_STEP));
    }

    /** Charges extra for an expired or deleted key that a scan skips. */
    void skipped() {
        charge(isQuery ? 0 : SKIP_STEPS);
    }

    /**
     * Charges the creation or clearing of a table. The full price applies once for each table and command, since the
     * store does the work only once.
     */
    void resetTable(String table) {
        charge(tables.add(table) ? TABLE_STEPS : ACCESS_STEPS);
    }

    private void charge(long steps) {
        try {
            work.charge(steps);
        } catch (KvException e) {
            interruption = e;
            throw e;
        }
    }

    /** Throws if the work limit has interrupted an operation, even if the program has caught the exception. */
    void requireUninterrupted() {
        if (interruption != null) {
            throw interruption;
        }
    }

    void changesDiscarded() {
        tables.clear();
        interruption = null;
    }
}
