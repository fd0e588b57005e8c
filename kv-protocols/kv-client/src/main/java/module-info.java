/** The client library of the key-value server. */
module io.quorate.kv.client {
    requires transitive io.quorate.kv;
    requires transitive io.quorate.kv.protocol;
    requires io.quorate.calls;
    requires io.quorate.support;
    requires static transitive org.jspecify;

    exports io.quorate.kv.client;
}
