/**
 * What commands and nodes exchange: the generated messages, and the verdicts on a status. The
 * packages with {@code kv} in their names also serve groups without keys.
 */
// The modules that it exports to are compiled later.
@SuppressWarnings("module")
module io.quorate.admin.protocol {
    requires transitive io.quorate.api;
    requires transitive com.google.protobuf;
    requires static transitive org.jspecify;

    exports io.quorate.admin.v1;
    exports io.quorate.group.v1;
    exports io.quorate.kv.health;
    exports io.quorate.kv.v1;
    exports io.quorate.admin.wire to
            io.quorate.admin,
            io.quorate.client,
            io.quorate.kv.etcd,
            io.quorate.kv.grpc,
            io.quorate.kv.protocol,
            io.quorate.kv.resp;

    // For Quorate's jars that are no modules, such as the server. Only at run time.
    opens io.quorate.admin.wire;
}
