package io.quorate.kv.state;

import io.quorate.api.Settings;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.HeldState;
import io.quorate.kv.KvContents;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvSnapshotFormat;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvView;
import io.quorate.kv.MemoryKvStoreProvider;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Function;

/** Opens empty stores in memory. */
final class MemoryStores {

    private MemoryStores() {}

    /** A store that packs its history, and keeps its entries in {@code raw}. */
    static KvStore packing(KvStore raw) {
        return packing(raw, false);
    }

    /** The same, which also defers writes once its state is upgraded. */
    static KvStore deferring(KvStore raw) {
        return packing(raw, true);
    }

    private static KvStore packing(KvStore raw, boolean defers) {
        InvocationHandler handler = (proxy, method, arguments) -> switch (method.getName()) {
            case "packsHistory" -> true;
            case "defersWrites" -> defers;
            case "digest", "snapshot", "view" -> method.invoke(unpacked(raw, defers));
            default -> invoke(method, raw, arguments);
        };
        return proxy(handler);
    }

    /** A store that tells the name of each method before it calls that of {@code raw}. */
    static KvStore observed(KvStore raw, Consumer<String> beforeCall) {
        return proxy((proxy, method, arguments) -> {
            beforeCall.accept(method.getName());
            return invoke(method, raw, arguments);
        });
    }

    private static KvStore proxy(InvocationHandler handler) {
        return (KvStore)
                Proxy.newProxyInstance(KvStore.class.getClassLoader(), new Class<?>[] {KvStore.class}, handler);
    }

    private static Object invoke(Method method, KvStore raw, Object[] arguments) throws Throwable {
        try {
            return method.invoke(raw, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /** A copy without packs. Restoring it checks the order of its keys. */
    private static KvStore unpacked(KvStore raw, boolean defers) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Contents stored = new Contents(raw.appliedPosition(), raw);
        KvSnapshotFormat.write(
                defers ? UnpackedContents.withDeferredWrites(stored, stored) : new UnpackedContents(stored), out);
        KvStore copy = open();
        copy.restore(raw.appliedPosition(), new ByteArrayInputStream(out.toByteArray()));
        return copy;
    }

    private record Contents(long position, KvStore store) implements KvContents, HeldState {
        @Override
        public <T> T read(Function<KvView, T> query) {
            return store.read(query);
        }

        @Override
        public void close() {}

        @Override
        public void forEach(Visitor visitor) throws IOException {
            KvSnapshotFormat.read(position, snapshotOf(store), visitor);
        }
    }

    static InputStream snapshotOf(KvStore store) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (StateSnapshot snapshot = store.snapshot()) {
            snapshot.writeTo(out);
        }
        return new ByteArrayInputStream(out.toByteArray());
    }

    static KvStore open() {
        MemoryKvStoreProvider provider = new MemoryKvStoreProvider();
        return provider.open(
                new KvStoreContext(Path.of("unused"), KvLimits.DEFAULT, false, Settings.defaults(provider)));
    }
}
