package io.quorate.server.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Settings;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.HeldState;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.KvView;
import io.quorate.kv.PositionedOperation;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.StateDigest;
import io.quorate.kv.StoreSize;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** A store in memory that runs an action of the test before each write. */
public final class FakeKvStore implements KvStore {

    volatile Runnable beforeApply = () -> {};
    volatile Runnable beforePosition = () -> {};
    volatile Runnable beforeHeldRead = () -> {};
    final AtomicInteger applies = new AtomicInteger();

    /** How many states are held. */
    final AtomicInteger held = new AtomicInteger();

    private final KvStore memory;

    public FakeKvStore() {
        KvStoreProvider provider = KvStoreProvider.all().named("memory");
        memory = provider.open(
                new KvStoreContext(Path.of("unused"), KvLimits.DEFAULT, true, Settings.defaults(provider)));
    }

    @Override
    public long appliedPosition() {
        beforePosition.run();
        return memory.appliedPosition();
    }

    @Override
    public List<KvOutcome> apply(List<PositionedOperation> operations) {
        applies.incrementAndGet();
        beforeApply.run();
        return memory.apply(operations);
    }

    @Override
    public void skipTo(long position) {
        memory.skipTo(position);
    }

    @Override
    public Optional<Bytes> get(String columnFamily, Bytes key) {
        return memory.get(columnFamily, key);
    }

    @Override
    public RangeResult range(RangeQuery query) {
        return memory.range(query);
    }

    @Override
    public <T> T read(Function<KvView, T> query) {
        return memory.read(query);
    }

    /** A copy. */
    @Override
    public Optional<HeldState> hold() {
        FakeKvStore copy = new FakeKvStore();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (StateSnapshot snapshot = memory.snapshot()) {
            snapshot.writeTo(bytes);
            copy.restore(snapshot.position(), new ByteArrayInputStream(bytes.toByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        held.incrementAndGet();
        return Optional.of(new HeldState() {
            @Override
            public <T> T read(Function<KvView, T> query) {
                beforeHeldRead.run();
                return copy.read(query);
            }

            @Override
            public void close() {
                copy.close();
                held.decrementAndGet();
            }
        });
    }

    @Override
    public List<String> columnFamilies() {
        return memory.columnFamilies();
    }

    @Override
    public StoreSize size(String columnFamily) {
        return memory.size(columnFamily);
    }

    @Override
    public StateDigest digest() {
        return memory.digest();
    }

    @Override
    public StateSnapshot snapshot() {
        return memory.snapshot();
    }

    @Override
    public void restore(long position, InputStream in) throws IOException {
        memory.restore(position, in);
    }

    @Override
    public void close() {
        memory.close();
    }
}
