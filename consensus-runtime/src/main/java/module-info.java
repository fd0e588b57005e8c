/** The host that drives protocol cores, and the storage beneath it. For authors of engines. */
module io.quorate.runtime {
    requires transitive io.quorate.api;
    requires static transitive org.jspecify;
    requires org.slf4j;

    exports io.quorate.runtime;
    exports io.quorate.runtime.admission;
    exports io.quorate.runtime.backup;
    exports io.quorate.runtime.core;
    exports io.quorate.runtime.digest;
    exports io.quorate.runtime.forward;
    exports io.quorate.runtime.generation;
    exports io.quorate.runtime.group;
    exports io.quorate.runtime.history;
    exports io.quorate.runtime.host;
    exports io.quorate.runtime.node;
    exports io.quorate.runtime.peer;
    exports io.quorate.runtime.placement;
    exports io.quorate.runtime.repair;
    exports io.quorate.runtime.restore;
    exports io.quorate.runtime.session;
    exports io.quorate.runtime.storage;
    exports io.quorate.runtime.support;

    uses io.quorate.runtime.backup.BackupSchedulerProvider;

    provides io.quorate.api.ReplicaRuntime with
            io.quorate.runtime.replica.HostedReplicaRuntime;
    provides io.quorate.api.StorageProvider with
            io.quorate.runtime.storage.MemoryStorageProvider,
            io.quorate.runtime.storage.WalStorageProvider;
}
