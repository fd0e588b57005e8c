/** The Multi-Paxos engine: a deterministic protocol core without I/O, run by Quorate's shared runtime. */
module io.quorate.paxos {
    requires transitive io.quorate.api;
    requires io.quorate.host;
    requires com.google.protobuf;
    requires static transitive org.jspecify;

    provides io.quorate.api.EngineProvider with
            io.quorate.paxos.PaxosEngineProvider;
}
