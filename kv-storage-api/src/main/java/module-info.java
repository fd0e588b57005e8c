/**
 * The key-value contract: operations and their encoding, the store SPI with an in-memory store, and
 * the replicated state machine.
 */
module io.quorate.kv {
    requires transitive io.quorate.api;
    requires static transitive org.jspecify;

    exports io.quorate.kv;
    exports io.quorate.kv.program;
    exports io.quorate.kv.state;

    uses io.quorate.kv.KvStoreProvider;
    uses io.quorate.kv.program.KvProgram;

    provides io.quorate.kv.KvStoreProvider with
            io.quorate.kv.MemoryKvStoreProvider;
}
