/** Scheduled backups of any group. The module has no API of its own. */
// The modules that it exports to are compiled later.
@SuppressWarnings("module")
module io.quorate.backup {
    requires transitive io.quorate.api;
    requires transitive io.quorate.runtime;
    requires com.exceptionfactory.jagged;
    requires com.exceptionfactory.jagged.framework;
    requires com.exceptionfactory.jagged.x25519;
    requires java.management;
    requires org.slf4j;
    requires static transitive org.jspecify;

    exports io.quorate.backup.store to
            io.quorate.backup.s3store;

    // For Quorate's jars that are no modules, such as the server. Only at run time.
    opens io.quorate.backup.archive;
    opens io.quorate.backup.restore;
    opens io.quorate.backup.schedule;
    opens io.quorate.backup.store;

    uses io.quorate.backup.store.ObjectStoreProvider;

    provides io.quorate.runtime.backup.BackupSchedulerProvider with
            io.quorate.backup.schedule.SchedulerProvider;
}
