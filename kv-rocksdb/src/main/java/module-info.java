/** The key-value store on RocksDB. */
// The modules that it exports to are compiled later.
@SuppressWarnings("module")
module io.quorate.kv.rocksdb {
    requires transitive io.quorate.api;
    requires transitive io.quorate.kv;
    requires com.google.common;
    requires jdk.management;
    requires org.slf4j;
    requires rocksdbjni;
    requires io.quorate.support;
    requires static transitive org.jspecify;

    exports io.quorate.kv.rocksdb to
            io.quorate.store.rocksdb;

    provides io.quorate.api.CheckpointFormat with
            io.quorate.kv.rocksdb.RocksCheckpointFormat;
    provides io.quorate.kv.KvStoreProvider with
            io.quorate.kv.rocksdb.RocksKvStoreProvider;
}
