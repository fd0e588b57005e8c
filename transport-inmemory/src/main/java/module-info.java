/** A transport between nodes of one process, with faults on demand. */
// The module that it exports to is compiled later.
@SuppressWarnings("module")
module io.quorate.transport.inmemory {
    requires transitive io.quorate.api;
    requires org.slf4j;
    requires static transitive org.jspecify;

    exports io.quorate.transport.inmemory to
            io.quorate.testgroup;

    provides io.quorate.api.TransportProvider with
            io.quorate.transport.inmemory.InMemoryTransportProvider;
}
