package io.quorate.kv.rocksdb;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactionOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Steers the compactions of a database when its disk is short of space. Callers hold the lock that fixes the families,
 * except for {@link #needsRescaling} and {@link #mayLackScale}.
 */
final class Compactions {

    private static final long ADVANCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final NativeDatabase db;
    private final RocksTuning tuning;

    /** The scales that differ from the one at opening, by the numbers of their families. */
    private final Map<Integer, FileScale> changed = new HashMap<>();

    private volatile FileScale scale;
    private volatile boolean hasChanged;

    Compactions(NativeDatabase db, RocksTuning tuning) {
        this.db = db;
        this.tuning = tuning;
        this.scale = db.openingScale();
    }

    /** Chooses the scale for this much free space, and returns whether families may lack it. */
    boolean needsRescaling(long free) throws IOException {
        scale = FileScale.of(free / 2, 0).equals(FileScale.FULL) ? FileScale.FULL : scale.next(free, db.storedBytes());
        return mayLackScale();
    }

    /** Whether families may lack the scale that was last chosen. */
    boolean mayLackScale() {
        return hasChanged || !scale.equals(db.openingScale());
    }

    /** Gives families the chosen scale. Tiny ones keep theirs, since each change is slow. */
    void rescale(Collection<ColumnFamilyHandle> families) throws IOException {
        FileScale wanted = scale;
        for (ColumnFamilyHandle family : families) {
            if (!changed.getOrDefault(family.getID(), db.openingScale()).equals(wanted)
                    && FamilyLoad.of(db, family).bytes() >= FileScale.FILE_BYTES_MIN
                    && db.hasSpaceForFamilies()) {
                try {
                    db.rocksDb().setOptions(family, wanted.change(tuning));
                } catch (RocksDBException e) {
                    throw db.failure("cannot change the size of its files", e);
                }
                changed.put(family.getID(), wanted);
            }
        }
        changed.keySet().retainAll(db.handles().keySet());
        changed.values().removeIf(db.openingScale()::equals);
        hasChanged = !changed.isEmpty();
    }

    /**
     * Moves files of these families down for about a second, which brings deletions nearer to the values that they
     * free. RocksDB would leave them where they are until more writes come.
     *
     * @return whether nothing is left that can be compacted
     */
    boolean advance(Collection<ColumnFamilyHandle> families) throws IOException {
        long deadline = System.nanoTime() + ADVANCE_NANOS;
        try {
            for (ColumnFamilyHandle family : families) {
                for (Optional<CompactionStep> step = next(family); step.isPresent(); step = next(family)) {
                    if (db.isClosing() || System.nanoTime() - deadline > 0 || !run(family, step.get())) {
                        return false;
                    }
                }
            }
            return db.rocksDb().getLongProperty("rocksdb.num-running-compactions") == 0;
        } catch (RocksDBException e) {
            throw db.failure("cannot be compacted", e);
        }
    }

    private Optional<CompactionStep> next(ColumnFamilyHandle family) {
        return CompactionStep.next(db.rocksDb().getColumnFamilyMetaData(family).levels(), db.freeBytes());
    }

    /** Returns false if RocksDB's own compactions have taken some of the files. */
    private boolean run(ColumnFamilyHandle family, CompactionStep step) throws RocksDBException {
        try (CompactionOptions options = new CompactionOptions()
                .setCompression(tuning.compression())
                .setOutputFileSizeLimit(scale.fileBytes())) {
            db.rocksDb().compactFiles(options, family, step.files(), step.outputLevel(), 0, null);
            return true;
        } catch (RocksDBException e) {
            if (RocksErrors.has(e, Status.Code.Aborted) || RocksErrors.has(e, Status.Code.InvalidArgument)) {
                return false;
            }
            throw e;
        }
    }
}
