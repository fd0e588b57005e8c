/** The log and the snapshots of a replica, on disk or in memory. */
// The modules that it exports to are compiled later.
@SuppressWarnings("module")
module io.quorate.storage {
    requires transitive io.quorate.host;
    requires static transitive org.jspecify;
    requires org.slf4j;

    exports io.quorate.runtime.storage to
            io.quorate.backup,
            io.quorate.runtime,
            io.quorate.simulator;

    // For Quorate's jars that are no modules, such as the server. Only at run time.
    opens io.quorate.runtime.storage;

    provides io.quorate.api.StorageProvider with
            io.quorate.runtime.storage.MemoryStorageProvider,
            io.quorate.runtime.storage.WalStorageProvider;
}
