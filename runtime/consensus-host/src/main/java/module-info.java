/** The host that drives protocol cores. For authors of engines. */
// The modules that it exports to are compiled later.
@SuppressWarnings("module")
module io.quorate.host {
    requires transitive io.quorate.api;
    requires transitive io.quorate.support;
    requires static transitive org.jspecify;
    requires org.slf4j;

    exports io.quorate.runtime;
    exports io.quorate.runtime.core;
    exports io.quorate.runtime.host;
    exports io.quorate.runtime.host.apply to
            io.quorate.runtime;
    exports io.quorate.runtime.host.thread to
            io.quorate.runtime;
    exports io.quorate.runtime.support to
            io.quorate.backup,
            io.quorate.runtime,
            io.quorate.storage;
    exports io.quorate.runtime.transfer to
            io.quorate.runtime;
    exports io.quorate.runtime.platform to
            io.quorate.admin,
            io.quorate.runtime,
            io.quorate.simulator,
            io.quorate.storage;

    // For Quorate's jars that are no modules, such as the server. Only at run time.
    opens io.quorate.runtime.support;
}
