/** Scheduled backups of any group. The exported packages are internal. */
module io.quorate.backup {
    requires transitive io.quorate.api;
    requires transitive io.quorate.runtime;
    requires com.exceptionfactory.jagged;
    requires com.exceptionfactory.jagged.framework;
    requires com.exceptionfactory.jagged.x25519;
    requires java.management;
    requires org.slf4j;
    requires static transitive org.jspecify;

    exports io.quorate.backup.archive;
    exports io.quorate.backup.restore;
    exports io.quorate.backup.schedule;
    exports io.quorate.backup.store;

    uses io.quorate.backup.store.ObjectStoreProvider;

    provides io.quorate.runtime.backup.BackupSchedulerProvider with
            io.quorate.backup.schedule.SchedulerProvider;
}
