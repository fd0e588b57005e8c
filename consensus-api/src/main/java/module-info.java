/** The contracts of Quorate: engines, state machines, transports, storage, and their common types. */
// The modules that it exports to are compiled later.
@SuppressWarnings("module")
module io.quorate.api {
    requires static transitive org.jspecify;

    exports io.quorate.api;
    exports io.quorate.api.internal to
            io.quorate.admin,
            io.quorate.backup,
            io.quorate.client,
            io.quorate.config,
            io.quorate.host,
            io.quorate.kv.client,
            io.quorate.kv.etcd,
            io.quorate.kv.protocol,
            io.quorate.kv.resp,
            io.quorate.kv.rocksdb,
            io.quorate.runtime,
            io.quorate.simulator,
            io.quorate.storage,
            io.quorate.store.rocksdb,
            io.quorate.store.sqlite,
            io.quorate.support,
            io.quorate.testgroup,
            io.quorate.testkit,
            io.quorate.transport.inmemory,
            io.quorate.transport.net;

    // For Quorate's jars that are no modules, such as the server. Only at run time.
    opens io.quorate.api.internal;

    uses io.quorate.api.CheckpointFormat;
    uses io.quorate.api.EngineProvider;
    uses io.quorate.api.ReplicaRuntime;
    uses io.quorate.api.StorageProvider;
    uses io.quorate.api.TransportProvider;

    provides io.quorate.api.CheckpointFormat with
            io.quorate.api.FileArchive;
}
