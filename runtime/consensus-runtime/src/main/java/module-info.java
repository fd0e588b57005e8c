/** The host that drives protocol cores, and the storage beneath it. For authors of engines. */
// The modules that it exports to are compiled later.
@SuppressWarnings("module")
module io.quorate.runtime {
    requires transitive io.quorate.api;
    requires static transitive org.jspecify;
    requires org.slf4j;

    exports io.quorate.runtime;
    exports io.quorate.runtime.core;
    exports io.quorate.runtime.generation;
    exports io.quorate.runtime.host;
    exports io.quorate.runtime.node;
    exports io.quorate.runtime.platform;
    exports io.quorate.runtime.repair;
    exports io.quorate.runtime.restore;
    exports io.quorate.runtime.session;
    exports io.quorate.runtime.storage;
    exports io.quorate.runtime.backup to
            io.quorate.admin,
            io.quorate.backup;
    exports io.quorate.runtime.caller to
            io.quorate.admin,
            io.quorate.simulator;
    exports io.quorate.runtime.digest to
            io.quorate.simulator;
    exports io.quorate.runtime.group to
            io.quorate.admin,
            io.quorate.simulator;
    exports io.quorate.runtime.history to
            io.quorate.simulator;
    exports io.quorate.runtime.peer to
            io.quorate.admin,
            io.quorate.simulator;
    exports io.quorate.runtime.rejoin to
            io.quorate.simulator;
    exports io.quorate.runtime.start to
            io.quorate.simulator;
    exports io.quorate.runtime.support to
            io.quorate.backup;

    // For Quorate's jars that are no modules, such as the server. Only at run time.
    opens io.quorate.runtime.admission;
    opens io.quorate.runtime.backup;
    opens io.quorate.runtime.digest;
    opens io.quorate.runtime.dual;
    opens io.quorate.runtime.forward;
    opens io.quorate.runtime.group;
    opens io.quorate.runtime.history;
    opens io.quorate.runtime.housekeeping;
    opens io.quorate.runtime.peer;
    opens io.quorate.runtime.placement;
    opens io.quorate.runtime.rejoin;
    opens io.quorate.runtime.start;
    opens io.quorate.runtime.support;

    uses io.quorate.runtime.backup.BackupSchedulerProvider;

    provides io.quorate.api.ReplicaRuntime with
            io.quorate.runtime.replica.HostedReplicaRuntime;
    provides io.quorate.api.StorageProvider with
            io.quorate.runtime.storage.MemoryStorageProvider,
            io.quorate.runtime.storage.WalStorageProvider;
}
