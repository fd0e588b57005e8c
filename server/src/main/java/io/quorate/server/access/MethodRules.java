package io.quorate.server.access;

import static io.quorate.server.access.MethodRules.Audit.AUDITED;
import static io.quorate.server.access.MethodRules.Audit.UNAUDITED;
import static io.quorate.server.access.MethodRules.Effect.CHANGES;
import static io.quorate.server.access.MethodRules.Effect.READS;
import static io.quorate.server.access.MethodRules.Metering.METERED;
import static io.quorate.server.access.MethodRules.Metering.UNMETERED;
import static io.quorate.server.access.MethodRules.Need.QUORUM;
import static io.quorate.server.access.MethodRules.Need.REPLICA;
import static io.quorate.server.access.MethodRules.Need.SERVING;
import static io.quorate.server.access.MethodRules.Scope.CLUSTER;
import static io.quorate.server.access.MethodRules.Scope.NAMESPACE;
import static io.quorate.server.access.MethodRules.Scope.USERS;

import io.quorate.kv.protocol.KvMethod;
import java.util.HashMap;
import java.util.Map;

/** How a node treats the calls of a {@link KvMethod}. This class fails to load if a method has no row. */
public record MethodRules(Scope scope, Effect effect, Need need, Audit audit, Metering metering) {

    /** What a method acts on. */
    public enum Scope {
        NAMESPACE,
        /** The namespace's users, which {@link UserMethods} serves. */
        USERS,
        /** What the namespaces share, so that only operators may call it. */
        CLUSTER
    }

    /** A call that changes something has an unknown outcome if its answer is lost. */
    public enum Effect {
        READS,
        CHANGES
    }

    /** The least that can answer a call. The mode of a read may ask for more. */
    public enum Need {
        /** The node's own replica, whatever its state. */
        REPLICA,
        /** A replica that serves clients. */
        SERVING,
        QUORUM
    }

    /**
     * Whether {@link CallAudit} records every call. It judges writes by their content, and changes of users are
     * recorded where they are made, for all protocols.
     */
    public enum Audit {
        AUDITED,
        UNAUDITED
    }

    /** The meters leave out what nodes ask each other, and what looks at the meters. */
    public enum Metering {
        METERED,
        UNMETERED
    }

    private static final Map<KvMethod<?, ?>, MethodRules> TABLE = new HashMap<>();

    static {
        add(KvMethod.WRITE, NAMESPACE, CHANGES, QUORUM, UNAUDITED, METERED);
        add(KvMethod.READ_VERSION, NAMESPACE, READS, SERVING, UNAUDITED, METERED);
        add(KvMethod.GET, NAMESPACE, READS, SERVING, UNAUDITED, METERED);
        add(KvMethod.RANGE, NAMESPACE, READS, SERVING, UNAUDITED, METERED);
        add(KvMethod.RANGE_STREAM, NAMESPACE, READS, SERVING, UNAUDITED, METERED);
        add(KvMethod.LIST_COLUMN_FAMILIES, NAMESPACE, READS, SERVING, UNAUDITED, METERED);
        add(KvMethod.WATCH, NAMESPACE, READS, SERVING, UNAUDITED, METERED);
        add(KvMethod.STATUS, NAMESPACE, READS, REPLICA, UNAUDITED, UNMETERED);
        add(KvMethod.STATISTICS, NAMESPACE, READS, SERVING, UNAUDITED, METERED);
        add(KvMethod.CLUSTER_HEALTH, NAMESPACE, READS, SERVING, UNAUDITED, METERED);
        add(KvMethod.PING, NAMESPACE, READS, SERVING, UNAUDITED, METERED);
        add(KvMethod.SET_FAULT, CLUSTER, CHANGES, REPLICA, AUDITED, METERED);
        add(KvMethod.STATE, NAMESPACE, READS, SERVING, AUDITED, UNMETERED);
        add(KvMethod.QUERY, NAMESPACE, READS, SERVING, UNAUDITED, METERED);
        add(KvMethod.TOP, NAMESPACE, READS, REPLICA, UNAUDITED, UNMETERED);
        add(KvMethod.MEMBERS, CLUSTER, READS, SERVING, UNAUDITED, METERED);
        add(KvMethod.CHANGE_MEMBERS, CLUSTER, CHANGES, QUORUM, AUDITED, METERED);
        add(KvMethod.TRANSFER_LEADERSHIP, CLUSTER, CHANGES, QUORUM, AUDITED, METERED);
        add(KvMethod.CHANGE_ENGINE, CLUSTER, CHANGES, QUORUM, AUDITED, METERED);
        add(KvMethod.TAKE_SNAPSHOT, CLUSTER, CHANGES, REPLICA, AUDITED, METERED);
        add(KvMethod.BACKUP, CLUSTER, READS, SERVING, AUDITED, METERED);
        add(KvMethod.FOUND, CLUSTER, CHANGES, SERVING, AUDITED, METERED);
        add(KvMethod.REJECT_COMMAND, CLUSTER, CHANGES, REPLICA, AUDITED, METERED);
        add(KvMethod.GET_USERS, USERS, READS, QUORUM, UNAUDITED, METERED);
        add(KvMethod.SET_USERS, USERS, CHANGES, QUORUM, UNAUDITED, METERED);
        add(KvMethod.LOGIN, USERS, READS, SERVING, UNAUDITED, METERED);
        add(KvMethod.LIST_NAMESPACES, CLUSTER, READS, SERVING, UNAUDITED, UNMETERED);
        add(KvMethod.CREATE_NAMESPACE, CLUSTER, CHANGES, QUORUM, AUDITED, METERED);
        add(KvMethod.UPDATE_NAMESPACE, CLUSTER, CHANGES, QUORUM, AUDITED, METERED);
        add(KvMethod.DELETE_NAMESPACE, CLUSTER, CHANGES, QUORUM, AUDITED, METERED);
        add(KvMethod.PLAN_MOVES, CLUSTER, READS, QUORUM, UNAUDITED, METERED);
        add(KvMethod.START_MOVES, CLUSTER, CHANGES, QUORUM, AUDITED, METERED);
        add(KvMethod.UPLOAD_BACKUP, CLUSTER, CHANGES, SERVING, UNAUDITED, METERED);

        KvMethod.all().forEach(MethodRules::of);
        KvMethod.administration().forEach(MethodRules::of);
    }

    private static void add(
            KvMethod<?, ?> method, Scope scope, Effect effect, Need need, Audit audit, Metering metering) {
        TABLE.put(method, new MethodRules(scope, effect, need, audit, metering));
    }

    public static MethodRules of(KvMethod<?, ?> method) {
        MethodRules rules = TABLE.get(method);
        if (rules == null) {
            throw new IllegalStateException("MethodRules needs a row for " + method);
        }
        return rules;
    }
}
