/** The common parts of all transports between processes. */
module io.quorate.transport.net {
    requires transitive io.quorate.api;
    requires org.slf4j;
    requires io.quorate.support;
    requires static transitive org.jspecify;

    exports io.quorate.transport.net;
}
