package io.quorate.kv.etcd.service;

import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.v3.NotOffered;
import java.util.concurrent.CompletableFuture;

/** The methods that answer UNIMPLEMENTED. Each error names the Quorate command to use instead. */
final class UnofferedMethods {

    private final ApiMethods table;

    private UnofferedMethods(ApiMethods table) {
        this.table = table;
    }

    static void addTo(ApiMethods table) {
        new UnofferedMethods(table).addMembersAndMaintenance();
    }

    private void addMembersAndMaintenance() {
        add("Cluster/MemberAdd", "cluster/member/add", "use 'quorate cluster add'");
        add("Cluster/MemberRemove", "cluster/member/remove", "use 'quorate cluster remove'");
        add("Cluster/MemberUpdate", "cluster/member/update", "use 'quorate cluster move'");
        add("Cluster/MemberPromote", "cluster/member/promote", "use 'quorate cluster promote'");

        add("Maintenance/MoveLeader", "maintenance/transfer-leadership", "use 'quorate cluster transfer-leader'");
        add(
                "Maintenance/Downgrade",
                "maintenance/downgrade",
                "restart each node with the other release of 'quorate serve'");
    }

    private void add(String name, String path, String advice) {
        EtcdException error = error("offer " + name.substring(name.indexOf('/') + 1) + " in etcd's API", advice);
        table.add(name, NotOffered.getDefaultInstance(), path)
                .answersAnyone(Route.STATUS, (request, guard) -> CompletableFuture.failedFuture(error));
    }

    static EtcdException error(String action, String advice) {
        return new EtcdException(EtcdException.Code.UNIMPLEMENTED, "Quorate does not " + action + ": " + advice);
    }
}
