package io.quorate.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.api.Settings;
import io.quorate.api.TransactionalStore;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.rocksdb.RocksKvStoreProvider;
import io.quorate.testkit.store.TransactionalStoreTck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Optional;

class RocksStoreConformanceTest extends TransactionalStoreTck<KeyValues> {

    private static final Bytes DAMAGED = Bytes.utf8("damaged");

    @Override
    protected TransactionalStore<KeyValues> open(Path folder) {
        RocksKvStoreProvider provider = new RocksKvStoreProvider();
        KvStore real =
                provider.open(
                        new KvStoreContext(
                                folder, KvLimits.DEFAULT, false, Settings.defaults(provider)));
        InvocationHandler withDamagedKey =
                (proxy, method, arguments) -> {
                    if (method.getName().equals("get")
                            && ((Bytes) arguments[1]).toUtf8().endsWith(DAMAGED.toUtf8())) {
                        throw new UncheckedIOException(new IOException("a block is damaged"));
                    }
                    try {
                        return method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                };
        return new RocksStore(
                (KvStore)
                        Proxy.newProxyInstance(
                                KvStore.class.getClassLoader(),
                                new Class<?>[] {KvStore.class},
                                withDamagedKey),
                folder);
    }

    @Override
    protected void put(KeyValues data, String key, String value) {
        data.put(Bytes.utf8(key), Bytes.utf8(value));
    }

    @Override
    protected Optional<String> get(KeyValues data, String key) {
        return data.get(Bytes.utf8(key)).map(Bytes::toUtf8);
    }

    @Override
    protected void provokeFailure(KeyValues data) {
        data.get(DAMAGED);
    }
}
