/** What Quorate's modules share besides the contract. It needs no library. */
// The modules that it exports to are compiled later.
@SuppressWarnings("module")
module io.quorate.support {
    requires transitive io.quorate.api;
    requires static transitive org.jspecify;

    // Only beside gRPC, whose libraries require it.
    requires static java.logging;

    exports io.quorate.support.library to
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
    exports io.quorate.support to
            io.quorate.admin,
            io.quorate.admin.protocol,
            io.quorate.backup,
            io.quorate.backup.s3store,
            io.quorate.client,
            io.quorate.config,
            io.quorate.host,
            io.quorate.kv,
            io.quorate.kv.etcd,
            io.quorate.kv.grpc,
            io.quorate.kv.protocol,
            io.quorate.kv.rocksdb,
            io.quorate.kv.thrift,
            io.quorate.mock,
            io.quorate.paxos,
            io.quorate.prometheus,
            io.quorate.raft,
            io.quorate.runtime,
            io.quorate.simulator,
            io.quorate.storage,
            io.quorate.store.sqlite,
            io.quorate.testgroup,
            io.quorate.testkit,
            io.quorate.transport.grpc,
            io.quorate.transport.net;
    exports io.quorate.support.net to
            io.quorate.admin,
            io.quorate.client,
            io.quorate.kv.client,
            io.quorate.kv.grpc,
            io.quorate.kv.protocol,
            io.quorate.kv.thrift,
            io.quorate.transport.grpc,
            io.quorate.transport.net;
    exports io.quorate.support.observe to
            io.quorate.admin,
            io.quorate.client,
            io.quorate.micrometer,
            io.quorate.opentelemetry,
            io.quorate.prometheus,
            io.quorate.runtime;
    exports io.quorate.support.session to
            io.quorate.admin,
            io.quorate.admin.protocol,
            io.quorate.calls,
            io.quorate.client,
            io.quorate.kv,
            io.quorate.kv.client,
            io.quorate.micrometer,
            io.quorate.runtime,
            io.quorate.testgroup;
    exports io.quorate.support.tls to
            io.quorate.admin,
            io.quorate.admin.protocol,
            io.quorate.backup.s3store,
            io.quorate.client,
            io.quorate.config,
            io.quorate.kv.protocol,
            io.quorate.transport.grpc,
            io.quorate.transport.net,
            io.quorate.transport.thrift;

    // For Quorate's jars that are no modules, such as the server. Only at run time.
    opens io.quorate.support;
    opens io.quorate.support.net;
    opens io.quorate.support.observe;
    opens io.quorate.support.session;
    opens io.quorate.support.tls;
}
