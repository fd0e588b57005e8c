package io.quorate.microbench;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.Settings;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Applies decided puts to the replicated state of the key-value server, with versions and history: the work that each
 * replica does for a write in addition to the engine's.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(1)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
public class StateBench {

    /** How many keys are written again and again. */
    private static final int KEYS = 10_000;

    /** Scatters the keys. Multiplying by an odd number maps distinct numbers to distinct keys. */
    private static final long SCATTER = 0x9E3779B97F4A7C15L;

    @Param({"memory", "rocksdb"})
    private String store = "memory";

    /** Commands that are applied together. */
    @Param({"1", "64", "1024"})
    private int batch = 1;

    /** Whether each put creates a new key, or replaces a value. */
    @Param({"new", "overwrite"})
    private String keys = "new";

    /** Bytes of a value. */
    @Param("128")
    private int size = 128;

    private Path directory = Path.of(".");
    private @Nullable KvStore opened;
    private @Nullable KvStateMachine machine;
    private long position;

    @Setup
    public void open() throws IOException {
        directory = TemporaryFolder.create();
        KvStoreProvider provider = KvStoreProvider.all().named(store);
        opened = provider.open(new KvStoreContext(directory, KvLimits.DEFAULT, false, Settings.defaults(provider)));
        machine = new KvStateMachine(new VersionedStore(opened));
    }

    /** One operation applies one batch of puts. */
    @Benchmark
    public List<Bytes> put() {
        List<Decision> decisions = new ArrayList<>(batch);
        for (int i = 0; i < batch; i++) {
            position++;
            decisions.add(new Decision(position, 1, command()));
        }
        KvStateMachine used = machine;
        return used == null ? List.of() : used.apply(decisions);
    }

    private Bytes command() {
        long number = keys.equals("new") ? position * SCATTER : position * SCATTER % KEYS;
        byte[] value = new byte[size];
        ByteBuffer.wrap(value).putLong(position);
        KvOperation put = new KvOperation.Put(
                KvStore.DEFAULT_COLUMN_FAMILY,
                Bytes.wrap(ByteBuffer.allocate(16).putLong(number).array()),
                Bytes.wrap(value));
        return KvCommandCodec.encode(new KvCommand(new KvCommand.Write(put), Optional.empty(), position));
    }

    @TearDown
    public void close() throws IOException {
        if (opened != null) {
            opened.close();
        }
        TemporaryFolder.remove(directory);
    }
}
