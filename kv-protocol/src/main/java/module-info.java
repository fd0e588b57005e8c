/** The protocol between clients and nodes of the key-value server, independent of the network. */
module io.quorate.kv.protocol {
    requires transitive io.quorate.admin.protocol;
    requires transitive io.quorate.api;
    requires transitive io.quorate.kv;
    requires transitive com.google.protobuf;
    requires static transitive org.jspecify;

    exports io.quorate.kv.migration;
    exports io.quorate.kv.protocol;
    exports io.quorate.kv.protocol.access;
    exports io.quorate.kv.protocol.batch;
    exports io.quorate.kv.protocol.meter;
    exports io.quorate.kv.protocol.namespace;
    exports io.quorate.kv.protocol.traffic;

    uses io.quorate.kv.migration.MigrationProvider;
    uses io.quorate.kv.protocol.KvFrontEndProvider;
    uses io.quorate.kv.protocol.KvProtocol;
    uses io.quorate.kv.protocol.traffic.TrafficProvider;
}
