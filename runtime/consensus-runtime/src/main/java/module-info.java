/** The replica that applications run: sessions, operations, repairs, and nodes with many groups. */
// The modules that it exports to are compiled later.
@SuppressWarnings("module")
module io.quorate.runtime {
    requires transitive io.quorate.api;
    requires transitive io.quorate.host;
    requires transitive io.quorate.storage;
    requires static transitive org.jspecify;
    requires org.slf4j;

    exports io.quorate.runtime.generation;
    exports io.quorate.runtime.restore;
    exports io.quorate.runtime.backup to
            io.quorate.admin,
            io.quorate.backup,
            io.quorate.config;
    exports io.quorate.runtime.caller to
            io.quorate.admin,
            io.quorate.testgroup;
    exports io.quorate.runtime.digest to
            io.quorate.simulator,
            io.quorate.testgroup;
    exports io.quorate.runtime.dual to
            io.quorate.config;
    exports io.quorate.runtime.feed to
            io.quorate.simulator;
    exports io.quorate.runtime.group to
            io.quorate.admin,
            io.quorate.simulator,
            io.quorate.testgroup;
    exports io.quorate.runtime.history to
            io.quorate.simulator;
    exports io.quorate.runtime.peer to
            io.quorate.admin,
            io.quorate.simulator;
    exports io.quorate.runtime.position to
            io.quorate.simulator,
            io.quorate.testgroup;
    exports io.quorate.runtime.rejoin to
            io.quorate.simulator;
    exports io.quorate.runtime.repair to
            io.quorate.simulator;
    exports io.quorate.runtime.replica to
            io.quorate.admin,
            io.quorate.config,
            io.quorate.testgroup;
    exports io.quorate.runtime.session to
            io.quorate.admin,
            io.quorate.simulator,
            io.quorate.testgroup;
    exports io.quorate.runtime.start to
            io.quorate.simulator;

    // For Quorate's jars that are no modules, such as the server. Only at run time.
    opens io.quorate.runtime.admission;
    opens io.quorate.runtime.backup;
    opens io.quorate.runtime.digest;
    opens io.quorate.runtime.dual;
    opens io.quorate.runtime.forward;
    opens io.quorate.runtime.group;
    opens io.quorate.runtime.history;
    opens io.quorate.runtime.housekeeping;
    opens io.quorate.runtime.node;
    opens io.quorate.runtime.peer;
    opens io.quorate.runtime.rejoin;
    opens io.quorate.runtime.repair;
    opens io.quorate.runtime.replica;
    opens io.quorate.runtime.session;
    opens io.quorate.runtime.start;

    uses io.quorate.runtime.backup.BackupSchedulerProvider;
    uses io.quorate.runtime.replica.AdminPortProvider;
    uses io.quorate.runtime.replica.ProxyResolver;

    provides io.quorate.api.ReplicaRuntime with
            io.quorate.runtime.replica.HostedReplicaRuntime;
}
