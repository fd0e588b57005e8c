package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Settings;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.PositionedOperation;
import io.quorate.kv.ProgramId;
import io.quorate.kv.SessionCall;
import io.quorate.kv.etcd.program.EtcdProgram;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.resp.program.RespProgram;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.rocksdb.RocksKvStoreProvider;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.MergedCall;
import io.quorate.kv.state.VersionedStore;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The rows and bytes that each replica hands to its store for 1,024 writes of a session, in batches of some size. The
 * numbers are exact, so a change that raises them has to say so here.
 */
class StoredCostsTest {

    private static final int WRITES = 1_024;
    private static final Bytes VALUE = Bytes.wrap(new byte[128]);

    /** So small that the costs include those of leaving it. */
    private static final KeptWindow WINDOW = new KeptWindow(64, 1 << 20);

    private record Cost(long rows, long bytes) {}

    private final Random random = new Random(1);
    private KvProgram redis = new RespProgram();
    private KvStore rocks;
    private VersionedStore store;
    private long session;
    private long sequence;
    private long rows;
    private long bytes;

    @BeforeEach
    void open(@TempDir Path directory) {
        RocksKvStoreProvider stores = new RocksKvStoreProvider();
        rocks = stores.open(new KvStoreContext(directory, KvLimits.DEFAULT, false, Settings.defaults(stores)));
        store = new VersionedStore(counted(rocks), WINDOW);
        apply(run(VersionedStore.UPGRADE, List.of()));
        apply(new KvCommand.OpenSession(KvCommand.LEASE_MILLIS_MAX));
        session = store.version();
    }

    @AfterEach
    void close() {
        rocks.close();
    }

    @ParameterizedTest
    @CsvSource({"1, 7042, 482007", "32, 3105, 388790"})
    void nativePut(int batch, long expectedRows, long expectedBytes) {
        assertThat(cost(batch, this::putNatively)).isEqualTo(new Cost(expectedRows, expectedBytes));
    }

    @ParameterizedTest
    @CsvSource({"1, 5120, 294047", "32, 2144, 196195"})
    void etcdPut(int batch, long expectedRows, long expectedBytes) {
        assertThat(cost(batch, this::putInEtcd)).isEqualTo(new Cost(expectedRows, expectedBytes));
    }

    @ParameterizedTest
    @CsvSource({"1, 4096, 247808", "32, 1120, 172416"})
    void set(int batch, long expectedRows, long expectedBytes) {
        assertThat(cost(batch, this::setStrings)).isEqualTo(new Cost(expectedRows, expectedBytes));
    }

    @ParameterizedTest
    @CsvSource({"1, 5451, 2531539", "32, 2383, 1932958"})
    void zaddIntoALargeSet(int batch, long expectedRows, long expectedBytes) {
        assertThat(costInALargeSet(batch)).isEqualTo(new Cost(expectedRows, expectedBytes));
    }

    /** These numbers never change, since nodes of 0.4.0 run this version too. */
    @Test
    void zaddInVersionFour() {
        redis = redis.earlierVersions().get(3);

        assertThat(costInALargeSet(1)).isEqualTo(new Cost(7245, 5475982));
    }

    private Cost costInALargeSet(int batch) {
        for (int i = 0; i < 20; i++) {
            addMembers(1_000);
        }
        return cost(batch, this::addMembers);
    }

    private Cost cost(int batch, IntConsumer write) {
        // The first write creates tables.
        write.accept(1);
        rows = 0;
        bytes = 0;
        Map<String, Long> before = store.counters();
        for (int done = 0; done < WRITES; done += batch) {
            write.accept(batch);
        }
        assertThat(store.counters())
                .containsEntry("rows_stored", before.get("rows_stored") + rows)
                .containsEntry("row_bytes_stored", before.get("row_bytes_stored") + bytes);
        return new Cost(rows, bytes);
    }

    private void putNatively(int count) {
        List<PositionedCommand> commands = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            KvOperation put = new KvOperation.Put(KvStore.DEFAULT_COLUMN_FAMILY, newKey(), VALUE);
            SessionCall call = new SessionCall(session, sequence + i, sequence);
            commands.add(new PositionedCommand(
                    store.appliedPosition() + i, new KvCommand(new KvCommand.Write(put), Optional.of(call), 0)));
        }
        sequence += count;
        assertThat(store.apply(commands)).hasOnlyElementsOfType(KvOutcome.Done.class);
    }

    private void putInEtcd(int count) {
        call(
                new EtcdProgram(),
                List.of(EtcdProgram.WRITE),
                count,
                () -> new io.quorate.kv.etcd.program.Request.Put(newKey(), VALUE, 0, false, false, false).encode());
    }

    private void setStrings(int count) {
        callRedis(count, () -> Request.of("SET", newKey(), VALUE));
    }

    private void addMembers(int count) {
        callRedis(count, () -> Request.of("ZADD", Bytes.utf8("board"), newNumber(), newKey()));
    }

    private void callRedis(int count, Supplier<Request> requests) {
        call(
                redis,
                List.of(),
                count,
                () -> Bytes.wrap(Unit.of(false, 0, requests.get()).encode()));
    }

    /** Calls a program, as a front end does. */
    private void call(KvProgram program, List<Bytes> firstArguments, int count, Supplier<Bytes> requests) {
        Bytes batch = Stream.generate(requests).limit(count).reduce(Bytes.EMPTY, Bytes::concat);
        List<Bytes> arguments = new ArrayList<>(firstArguments);
        arguments.add(batch);
        KvCommand.Run call = LimitedCall.of(run(new ProgramId(program.name(), program.version()), arguments));
        MergedCall.Part part = new MergedCall.Part(session, ++sequence, count, batch);

        KvOutcome.Replied outcome = (KvOutcome.Replied) apply(new MergedCall(call, List.of(part)).encode());

        assertThat(MergedCall.decodeOutcomes(outcome.reply()).get(0)).containsInstanceOf(KvOutcome.Replied.class);
    }

    private Bytes newKey() {
        return Bytes.utf8("key:").concat(newNumber());
    }

    private Bytes newNumber() {
        return Bytes.utf8(Integer.toString(1_000_000_000 + random.nextInt(1_000_000_000)));
    }

    private static KvCommand.Run run(ProgramId program, List<Bytes> arguments) {
        return new KvCommand.Run(program, arguments, KvLimits.DEFAULT, List.of());
    }

    private KvOutcome apply(KvCommand.Action action) {
        KvCommand command = new KvCommand(action, Optional.empty(), 0);
        return store.apply(List.of(new PositionedCommand(store.appliedPosition() + 1, command)))
                .get(0);
    }

    private KvStore counted(KvStore plain) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.getName().equals("apply")) {
                ((List<?>) arguments[0]).forEach(each -> count(((PositionedOperation) each).operation()));
            }
            return method.invoke(plain, arguments);
        };
        return (KvStore)
                Proxy.newProxyInstance(KvStore.class.getClassLoader(), new Class<?>[] {KvStore.class}, handler);
    }

    private void count(KvOperation operation) {
        rows++;
        if (operation instanceof KvOperation.Put put) {
            bytes += (long) put.key().size() + put.value().size();
        } else if (operation instanceof KvOperation.Delete delete) {
            bytes += delete.key().size();
        }
    }
}
