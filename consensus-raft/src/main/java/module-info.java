/** The Raft engine: a deterministic protocol core without I/O, run by Quorate's shared runtime. */
module io.quorate.raft {
    requires transitive io.quorate.api;
    requires transitive io.quorate.host;
    requires com.google.protobuf;
    requires static transitive org.jspecify;

    provides io.quorate.api.EngineProvider with
            io.quorate.raft.RaftEngineProvider;
}
