package io.quorate.runtime.storage;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.LogFormat;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.Storage;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.storage.file.AtomicFile;
import io.quorate.runtime.storage.snapshot.SnapshotFormat;
import io.quorate.runtime.storage.wal.GroupLog;
import io.quorate.runtime.storage.wal.Manifest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The storage of a node with many groups: one {@link WalStorage} in which logs are created and destroyed at run time.
 * Thread-safe.
 *
 * <p>A log's number is never used twice while any of its data exists. The number's low bits are the log's
 * <em>kind</em>, which identifies the engine that writes the log. So the number alone tells the storage which
 * {@link LogFormat} produces a record's outline (the record without its commands).
 */
public final class SharedStorage implements AutoCloseable {

    /**
     * The name that the manifest of a shared storage holds in place of an engine name. Older builds, which cannot read
     * records that were moved between segments, do not know this name, and so refuse the storage.
     */
    public static final String OWNER = Manifest.SHARED_OWNER;

    /**
     * The number of the catalog: the log in which the node lists its groups. The redundant copies that are kept for
     * repair (outlines) hold its records in full, whereas for other logs they omit the commands.
     */
    public static final int CATALOG = 0;

    private static final int KIND_BITS = Manifest.KIND_BITS;

    /**
     * A placeholder for a log that does not exist. It stays empty, because its {@linkplain #kindOf kind} is 0, which no
     * engine has.
     */
    public static final int UNUSED = 1 << KIND_BITS;

    private static final int KINDS_MAX = 1 << KIND_BITS;

    /**
     * The key of the metadata record that lists the engine names. The first engine in the list writes logs of kind 1,
     * the second of kind 2, and so on.
     */
    private static final int ENGINES_NOTE = 0;

    private static final LogFormat VERBATIM = new LogFormat() {
        @Override
        public Bytes substitute(Bytes record, Substitution substitution) {
            return record;
        }

        @Override
        public List<Bytes> compact(List<Bytes> outlines, Optional<SnapshotInfo> snapshot) {
            return outlines;
        }
    };

    private final RepairableStorage files;
    private final WalStorage wal;
    private final List<String> engines;
    private int lastSerial;

    /**
     * Takes ownership of a storage, which must have been opened with the engine name {@link #OWNER} and the log formats
     * of {@link #formats}.
     */
    public SharedStorage(RepairableStorage files) {
        this.files = files;
        this.wal = files.wal();
        this.engines = new ArrayList<>(enginesIn(wal::note));
        wal.logNumbers().forEach(this::reserve);
    }

    /** The {@link LogFormat} of each kind of log in a shared storage; see {@link #kindOf}. */
    public static LogFormats formats(Function<String, Optional<LogFormat>> ofEngine) {
        return (owner, notes) -> {
            SortedMap<Integer, LogFormat> formats = new TreeMap<>(Map.of(kindOf(CATALOG), VERBATIM));
            List<String> names = enginesIn(notes);
            for (String name : names) {
                ofEngine.apply(name).ifPresent(format -> formats.put(names.indexOf(name) + 1, format));
            }
            return formats;
        };
    }

    private static List<String> enginesIn(IntFunction<Optional<Bytes>> notes) {
        return notes.apply(ENGINES_NOTE)
                .map(note -> note.toUtf8().lines().toList())
                .orElse(List.of());
    }

    /**
     * The kind of a log: the low bits of its number, which identify the engine that writes it. The kind is the log's
     * key in {@link #formats}.
     */
    public static int kindOf(int log) {
        return Manifest.kindOf(log);
    }

    /**
     * The storage, for logs that {@link #allocate} has returned. Callers may use the metadata records with keys from 1
     * on.
     */
    public Storage storage() {
        return wal;
    }

    /**
     * The underlying storage with its repair data. It is used to scrub the files for damage, and to serve peers that
     * are repairing their own storage.
     */
    public RepairableStorage files() {
        return files;
    }

    private synchronized void reserve(int log) {
        lastSerial = Math.max(lastSerial, log >>> KIND_BITS);
    }

    /** Allocates the number of a new, empty log. The first call for each engine blocks on the disk. */
    public synchronized int allocate(String engine) {
        if (lastSerial == Integer.MAX_VALUE >>> KIND_BITS
                || (!engines.contains(engine) && engines.size() + 1 == KINDS_MAX)) {
            throw new ConsensusError.Invalid(
                            "this node has had too many logs or engines; move its groups to a new node")
                    .asException();
        }
        if (!engines.contains(engine)) {
            addEngine(engine);
        }
        return ++lastSerial << KIND_BITS | (engines.indexOf(engine) + 1);
    }

    private void addEngine(String engine) {
        wal.putNote(
                ENGINES_NOTE,
                Bytes.utf8(Stream.concat(engines.stream(), Stream.of(engine)).collect(Collectors.joining("\n"))));
        try {
            wal.files().redundancy().logOpens(wal.manifest());
        } catch (IOException e) {
            throw failed("the list of engines cannot be read", e);
        }
        engines.add(engine);
    }

    /**
     * Blocks until all records of a log are durable. Other logs share the sync.
     *
     * @throws ConsensusException with {@link ConsensusError.StorageFailed}, or with {@link ConsensusError.DiskFull} if
     *     the records still wait for space
     */
    public void awaitDurable(int log) {
        if (!wal.records(log).map(wal::awaitDurable).orElse(true)) {
            throw failure()
                    .orElseGet(() -> new ConsensusError.DiskFull(
                            files.disk().description() + " has no space for the next segment of the log"))
                    .asException();
        }
    }

    /** Appends to a closed log that has had records, and waits as {@link #awaitDurable} does. */
    public void appendDurably(int log, List<Bytes> records) {
        wal.lane().append(wal.records(log).orElseThrow(), records);
        awaitDurable(log);
    }

    /** Releases the records of a log below an LSN, so that not even a crash brings them back. */
    public void releaseDurably(int log, long lsn) {
        try {
            wal.files().release(log, lsn);
        } catch (IOException e) {
            throw failed("the manifest cannot be written", e);
        }
        wal.records(log).orElseThrow().release(lsn);
        wal.maintenance().reclaimSoon();
    }

    /** Opens the temporary file for the repair of a log. */
    public DiskFile openScratch(int log) throws IOException {
        return files.disk().open(scratchName(log), true);
    }

    public void removeScratch(int log) throws IOException {
        files.disk().remove(scratchName(log));
    }

    private static String scratchName(int log) {
        return "repair-" + log + AtomicFile.TEMPORARY_SUFFIX;
    }

    /** Creates the error for damage in this storage. */
    public ConsensusException corrupt(String problem) {
        return new ConsensusError.Corrupt(files.disk().description(), 0, problem).asException();
    }

    /** Why the log has failed, if it has. */
    public Optional<ConsensusError> failure() {
        return Optional.ofNullable(wal.lane().failure());
    }

    /**
     * Frees the records and snapshots of a closed log. A crash may bring them back; {@link #retainOnly} then frees them
     * again.
     */
    public void destroy(int log) {
        try {
            wal.destroy(log);
        } catch (IOException e) {
            throw failed("the files of log " + log + " cannot be removed", e);
        }
    }

    /**
     * Destroys all logs except {@code logs} and the catalog (the log that lists the node's groups). Call it once,
     * before {@link #allocate}.
     */
    public void retainOnly(Set<Integer> logs) {
        logs.forEach(this::reserve);
        wal.logNumbers().stream()
                .filter(log -> log != CATALOG && !logs.contains(log))
                .forEach(this::destroy);
        Set<String> receptions =
                logs.stream().map(SnapshotFormat::receptionName).collect(Collectors.toSet());
        try {
            for (String name : files.disk().list()) {
                if (SnapshotFormat.isReceptionName(name) && !receptions.contains(name)) {
                    files.disk().remove(name);
                }
            }
        } catch (IOException e) {
            throw failed("unfinished snapshots cannot be removed", e);
        }
        wal.maintenance().reclaimSoon();
    }

    /** The space that the unreleased records of a log take. */
    public long bytes(int log) {
        return wal.records(log).map(GroupLog::bytes).orElse(0L);
    }

    /** The size of the segments that hold records. */
    public long logBytes() {
        return Math.max(wal.files().segmentBytes(), wal.files().bytes(0, Long.MAX_VALUE));
    }

    /** The number of syncs of the log since it was created. It never decreases, unless data is lost. */
    public long batches() {
        return wal.lane().batches();
    }

    /**
     * Whether records of any log wait for a sync. Never blocks. Internal.
     *
     * @hidden
     */
    public boolean awaitsSync() {
        return wal.lane().isBusy();
    }

    private ConsensusException failed(String what, IOException e) {
        return new ConsensusException(
                new ConsensusError.StorageFailed(files.disk().description() + ": " + what + ": " + e), e);
    }

    @Override
    public void close() {
        wal.close();
    }
}
