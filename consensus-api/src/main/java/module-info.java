/**
 * The contracts of Quorate: engines, state machines, transports, storage, and their common types.
 */
// The modules that it exports to are compiled later.
@SuppressWarnings("module")
module io.quorate.api {
    requires static transitive org.jspecify;

    // Only beside gRPC, whose libraries require it.
    requires static java.logging;

    exports io.quorate.api;
    exports io.quorate.api.session;
    exports io.quorate.api.support;
    exports io.quorate.api.library to
            io.quorate.admin,
            io.quorate.backup.s3store,
            io.quorate.client,
            io.quorate.kv.grpc,
            io.quorate.kv.thrift,
            io.quorate.micrometer,
            io.quorate.paxos,
            io.quorate.raft,
            io.quorate.store.sqlite,
            io.quorate.transport.grpc,
            io.quorate.transport.thrift;

    uses io.quorate.runtime.replica.AdminPortProvider;
    uses io.quorate.api.CheckpointFormat;
    uses io.quorate.api.EngineProvider;
    uses io.quorate.api.ReplicaRuntime;
    uses io.quorate.api.StorageProvider;
    uses io.quorate.api.TransportProvider;

    provides io.quorate.api.CheckpointFormat with
            io.quorate.api.FileArchive;
}
