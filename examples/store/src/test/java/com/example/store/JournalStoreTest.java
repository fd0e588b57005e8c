package com.example.store;

import io.quorate.kv.KvStoreProvider;
import io.quorate.testkit.kv.KvStoreTck;

/** The conformance kit compares the store with a model. */
class JournalStoreTest extends KvStoreTck {

    @Override
    protected KvStoreProvider provider() {
        return new JournalStoreProvider();
    }

    @Override
    protected boolean runsOptionalChecks() {
        return true;
    }
}
