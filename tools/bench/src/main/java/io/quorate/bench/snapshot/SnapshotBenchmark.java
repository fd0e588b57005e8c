package io.quorate.bench.snapshot;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.common.hash.HashingOutputStream;
import com.google.common.io.Closer;
import com.google.common.io.MoreFiles;
import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.Settings;
import io.quorate.api.StateSnapshot;
import io.quorate.bench.cluster.TemporaryFolder;
import io.quorate.bench.load.Threads;
import io.quorate.bench.report.Machine;
import io.quorate.bench.stats.Percentile;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Fills a store and takes a snapshot of it as an engine does: the apply thread prepares the snapshot and keeps
 * applying, while another thread writes the snapshot to a file. Then the snapshot is installed on an empty store.
 */
final class SnapshotBenchmark {

    private static final int VALUE_BYTES = 1_000;
    private static final int KEY_BYTES = Long.BYTES;
    private static final int FILL_BATCH = 512;
    private static final int BATCH = 32;
    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int BUFFER_BYTES = 1 << 16;

    /** How long it took to apply a batch of 32 writes. Batches begin at least 5 ms apart. */
    record Applies(int batches, double p50Millis, double p99Millis, double maxMillis) {

        static Applies of(List<Double> millis) {
            return new Applies(
                    millis.size(), Percentile.of(millis, 50), Percentile.of(millis, 99), Percentile.of(millis, 100));
        }
    }

    /**
     * The result of a run.
     *
     * @param beginMillis how long preparing the snapshot blocked the apply thread
     * @param takenSeconds how long it took to prepare and write the snapshot
     * @param before the apply latencies without a snapshot
     * @param during the apply latencies while the snapshot was written; the time to prepare the snapshot is included as
     *     one more sample
     * @param equal whether the store on which the snapshot was installed has exactly the snapshot's contents
     */
    record Result(
            Machine machine,
            long snapshotBytes,
            double beginMillis,
            double takenSeconds,
            Applies before,
            Applies during,
            double installedSeconds,
            boolean equal) {}

    private final KvStoreProvider provider;
    private final long bytes;
    private final Duration baseline;
    private final Consumer<String> progress;
    private final Random random = new Random(1);
    private long position;
    private long keys;

    /**
     * Creates a benchmark for one run.
     *
     * @param bytes the approximate size of the store's data
     * @param baseline how long applies are measured before the snapshot
     */
    SnapshotBenchmark(String store, long bytes, Duration baseline, Consumer<String> progress) {
        this.provider = KvStoreProvider.all().named(store);
        this.bytes = bytes;
        this.baseline = baseline;
        this.progress = progress;
    }

    /** Runs the benchmark in a temporary folder in {@code parent}. */
    Result run(Path parent) throws IOException, InterruptedException {
        Machine machine = Machine.now(progress);
        try (Closer closer = Closer.create()) {
            Path folder = TemporaryFolder.create(parent, closer);
            try (KvStore full = open(folder.resolve("full"));
                    KvStore empty = open(folder.resolve("empty"))) {
                return run(machine, full, empty, folder.resolve("snapshot"));
            }
        }
    }

    private KvStore open(Path path) throws IOException {
        Files.createDirectories(path);
        return provider.open(new KvStoreContext(path, KvLimits.DEFAULT, false, Settings.of(provider, Map.of())));
    }

    private Result run(Machine machine, KvStore full, KvStore empty, Path file)
            throws IOException, InterruptedException {
        KvStateMachine source = new KvStateMachine(new VersionedStore(full));
        fill(source);
        progress.accept("applying without a snapshot");
        long until = System.nanoTime() + baseline.toNanos();
        List<Double> before = applyUntil(source, () -> System.nanoTime() - until >= 0);

        progress.accept("taking a snapshot");
        long begin = System.nanoTime();
        StateSnapshot snapshot = source.prepareSnapshot();
        double beginMillis = millisSince(begin);
        CompletableFuture<Void> written =
                CompletableFuture.runAsync(() -> write(snapshot, file), task -> Threads.start("bench-snapshot", task));
        List<Double> during = applyUntil(source, written::isDone);
        during.add(beginMillis);
        try {
            written.join();
        } catch (CompletionException e) {
            throw new IOException("no snapshot could be taken: " + e.getCause(), e);
        }
        double takenSeconds = millisSince(begin) / 1_000;

        progress.accept("installing it on an empty store");
        long installBegin = System.nanoTime();
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES)) {
            new KvStateMachine(new VersionedStore(empty)).restore(snapshot.position(), in);
        }
        double installedSeconds = millisSince(installBegin) / 1_000;
        boolean equal = MoreFiles.asByteSource(file).hash(Hashing.sha256()).equals(hash(empty));
        return new Result(
                machine,
                Files.size(file),
                beginMillis,
                takenSeconds,
                Applies.of(before),
                Applies.of(during),
                installedSeconds,
                equal);
    }

    private void fill(KvStateMachine machine) {
        long wanted = Math.max(1, bytes / (KEY_BYTES + VALUE_BYTES));
        long reported = 0;
        while (keys < wanted) {
            machine.apply(puts(FILL_BATCH, true));
            long percent = Math.min(100, 100 * keys / wanted);
            if (percent >= reported + 20) {
                reported = percent;
                progress.accept("filled to " + percent + " %");
            }
        }
    }

    /**
     * Applies a batch at most every 5 ms until {@code done} is true, and returns how many milliseconds each batch took.
     */
    private List<Double> applyUntil(KvStateMachine machine, BooleanSupplier done) throws InterruptedException {
        List<Double> millis = new ArrayList<>();
        while (!done.getAsBoolean()) {
            List<Decision> batch = puts(BATCH, false);
            long begin = System.nanoTime();
            machine.apply(batch);
            millis.add(millisSince(begin));
            TimeUnit.NANOSECONDS.sleep(begin + PERIOD_NANOS - System.nanoTime());
        }
        return millis;
    }

    private List<Decision> puts(int count, boolean newKeys) {
        List<Decision> batch = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            long number = newKeys ? keys++ : (long) (random.nextDouble() * keys);
            Bytes key =
                    Bytes.wrap(ByteBuffer.allocate(KEY_BYTES).putLong(number).array());
            byte[] value = new byte[VALUE_BYTES];
            random.nextBytes(value);
            KvOperation put = new KvOperation.Put(KvStore.DEFAULT_COLUMN_FAMILY, key, Bytes.wrap(value));
            KvCommand command = new KvCommand(new KvCommand.Write(put), Optional.empty(), 0);
            batch.add(new Decision(++position, 1, KvCommandCodec.encode(command)));
        }
        return batch;
    }

    private static void write(StateSnapshot snapshot, Path file) {
        try (snapshot;
                FileOutputStream to = new FileOutputStream(file.toFile());
                OutputStream out = new BufferedOutputStream(to, BUFFER_BYTES)) {
            snapshot.writeTo(out);
            out.flush();
            to.getFD().sync();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static HashCode hash(KvStore store) throws IOException {
        HashingOutputStream hashing = new HashingOutputStream(Hashing.sha256(), OutputStream.nullOutputStream());
        try (StateSnapshot view = store.view();
                OutputStream out = new BufferedOutputStream(hashing, BUFFER_BYTES)) {
            view.writeTo(out);
        }
        return hashing.hash();
    }

    private static double millisSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e6;
    }
}
