/** The store of a transactional state machine on RocksDB. */
module io.quorate.store.rocksdb {
    requires transitive io.quorate.api;
    requires transitive io.quorate.kv;
    requires io.quorate.kv.rocksdb;
    requires rocksdbjni;
    requires static transitive org.jspecify;

    exports io.quorate.store.rocksdb;
}
