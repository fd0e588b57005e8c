package io.quorate.kv.rocksdb;

import io.quorate.kv.KvStoreProvider;
import io.quorate.testkit.kv.KvStoreTck;

/** The kit, with a store that relies on the log of an engine. */
final class RocksKvStoreTest extends KvStoreTck {

    @Override
    protected boolean runsOptionalChecks() {
        return true;
    }

    @Override
    protected KvStoreProvider provider() {
        return new RocksKvStoreProvider();
    }

    @Override
    protected double operationsShare() {
        return 1 / 20.0;
    }
}
