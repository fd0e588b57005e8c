/**
 * What commands and nodes exchange: the generated messages, and the verdicts on a status. The
 * packages with {@code kv} in their names also serve groups without keys.
 */
module io.quorate.admin.protocol {
    requires transitive io.quorate.api;
    requires transitive com.google.protobuf;
    requires static transitive org.jspecify;

    exports io.quorate.admin.v1;
    exports io.quorate.admin.wire;
    exports io.quorate.kv.health;
    exports io.quorate.kv.v1;
}
