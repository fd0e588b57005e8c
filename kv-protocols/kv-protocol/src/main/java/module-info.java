/** The protocol between clients and nodes of the key-value server, independent of the network. */
// The modules that it exports to are compiled later.
@SuppressWarnings("module")
module io.quorate.kv.protocol {
    requires transitive io.quorate.admin.protocol;
    requires transitive io.quorate.api;
    requires transitive io.quorate.kv;
    requires transitive com.google.protobuf;
    requires io.quorate.calls;
    requires transitive io.quorate.support;
    requires static transitive org.jspecify;

    exports io.quorate.kv.protocol;
    exports io.quorate.kv.migration to
            io.quorate.kv.etcd,
            io.quorate.kv.resp;
    exports io.quorate.kv.protocol.access to
            io.quorate.kv.client,
            io.quorate.kv.etcd,
            io.quorate.kv.resp;
    exports io.quorate.kv.protocol.meter to
            io.quorate.kv.etcd,
            io.quorate.kv.resp;
    exports io.quorate.kv.protocol.namespace to
            io.quorate.kv.etcd,
            io.quorate.kv.grpc,
            io.quorate.kv.resp;
    exports io.quorate.kv.protocol.traffic to
            io.quorate.kv.etcd,
            io.quorate.kv.resp;
    exports io.quorate.kv.protocol.batch to
            io.quorate.kv.etcd,
            io.quorate.kv.resp;

    // For Quorate's jars that are no modules, such as the server. Only at run time.
    opens io.quorate.kv.migration;
    opens io.quorate.kv.protocol.access;
    opens io.quorate.kv.protocol.meter;
    opens io.quorate.kv.protocol.namespace;
    opens io.quorate.kv.protocol.traffic;
    opens io.quorate.kv.protocol.batch;

    uses io.quorate.kv.migration.MigrationProvider;
    uses io.quorate.kv.protocol.KvFrontEndProvider;
    uses io.quorate.kv.protocol.KvProtocol;
    uses io.quorate.kv.protocol.traffic.TrafficProvider;
}
