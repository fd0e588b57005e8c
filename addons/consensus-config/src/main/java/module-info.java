/** Starts a replica, a node or a client from a config file. */
module io.quorate.config {
    requires transitive io.quorate.api;
    requires io.quorate.support;
    requires org.slf4j;
    requires org.tomlj;
    requires static transitive org.jspecify;
    // A process may be only a replica, or only a client.
    requires static io.quorate.client;
    requires static io.quorate.runtime;

    exports io.quorate.config;

    // For Quorate's jars that are no modules, such as the server. Only at run time.
    opens io.quorate.config.application;
    opens io.quorate.config.reader;
}
