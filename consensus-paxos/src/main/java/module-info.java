/**
 * The Multi-Paxos engine: a deterministic protocol core without I/O, run by Quorate's shared
 * runtime.
 */
module io.quorate.paxos {
    requires transitive io.quorate.api;
    requires io.quorate.runtime;
    requires com.google.protobuf;
    requires static transitive org.jspecify;

    exports io.quorate.paxos;

    provides io.quorate.api.EngineProvider with
            io.quorate.paxos.PaxosEngineProvider;
}
