/**
 * What commands and nodes exchange: the generated messages, and the verdicts on a status. The packages with {@code kv}
 * in their names also serve groups without keys.
 */
// The modules that it exports to are compiled later.
@SuppressWarnings("module")
module io.quorate.admin.protocol {
    requires transitive io.quorate.api;
    requires transitive com.google.protobuf;
    requires io.quorate.support;
    requires static transitive org.jspecify;

    exports io.quorate.admin.v1;
    exports io.quorate.group.v1;
    exports io.quorate.kv.v1;
    exports io.quorate.admin.wire to
            io.quorate.admin,
            io.quorate.client,
            io.quorate.kv.etcd,
            io.quorate.kv.grpc,
            io.quorate.kv.protocol,
            io.quorate.kv.resp;
    exports io.quorate.kv.health to
            io.quorate.admin;

    // For Quorate's jars that are no modules, such as the server. Only at run time.
    opens io.quorate.admin.wire;
    opens io.quorate.kv.health;
}
