/**
 * The key-value contract: operations and their encoding, the store SPI with an in-memory store, and the replicated
 * state machine.
 */
// The modules that it exports to are compiled later.
@SuppressWarnings("module")
module io.quorate.kv {
    requires transitive io.quorate.api;
    requires io.quorate.support;
    requires static transitive org.jspecify;

    exports io.quorate.kv;
    exports io.quorate.kv.program;
    exports io.quorate.kv.state to
            io.quorate.kv.rocksdb,
            io.quorate.testkit;

    // For Quorate's jars that are no modules, such as the server. Only at run time.
    opens io.quorate.kv.state;

    uses io.quorate.kv.KvStoreProvider;
    uses io.quorate.kv.program.KvProgram;

    provides io.quorate.kv.KvStoreProvider with
            io.quorate.kv.MemoryKvStoreProvider;
}
