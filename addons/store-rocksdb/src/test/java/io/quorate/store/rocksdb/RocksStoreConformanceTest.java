package io.quorate.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.api.TransactionalStore;
import io.quorate.testkit.store.TransactionalStoreTck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;

class RocksStoreConformanceTest extends TransactionalStoreTck<KeyValues> {

    private static final Bytes DAMAGED = Bytes.utf8("damaged");

    @Override
    protected TransactionalStore<KeyValues> open(Path folder) {
        return FailureTest.open(folder, (method, arguments) -> {
            if (method.equals("get") && ((Bytes) arguments[1]).toUtf8().endsWith(DAMAGED.toUtf8())) {
                throw new UncheckedIOException(new IOException("a block is damaged"));
            }
        });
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
