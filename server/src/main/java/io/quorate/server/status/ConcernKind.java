package io.quorate.server.status;

import java.util.Locale;

/** The kinds of lasting problems that need an operator's attention. Alert rules rely on their names. */
public enum ConcernKind {
    /** A certificate in use has expired, or will soon. */
    CERTIFICATE_EXPIRY,
    /** Changed TLS files cannot be used, so the node keeps the previous ones. */
    TLS_FILES,
    /** The changed users file cannot be used, so the node keeps the previous users. */
    USERS_FILE,
    /** The file with this node's token has changed and cannot be used, so the node keeps the previous token. */
    NODE_TOKEN,
    /** The node cannot pass writes to the leader, or could not if it followed. */
    FORWARDING,
    /** The writes of a client protocol are refused, although the cluster has a leader. */
    WRITES_REFUSED,
    /** The node refuses clients, because it lacks connections or memory for them. */
    CLIENT_LIMIT,
    /** The disk has no room for the next snapshot. */
    SNAPSHOT_ROOM,
    /** The node's last attempt to take a snapshot has failed. */
    SNAPSHOT_FAILURE,
    /** The state machine makes no progress, although commands wait for it. */
    STATE_MACHINE_STALLED,
    /** No sync of the log ends, although records wait for one. */
    DISK_STALLED,
    /** The disk will soon have no space for writes. */
    DISK_LOW,
    /** A namespace has used most or all of its quota. */
    QUOTA,
    /** The check of the disk has hung or failed for a minute. */
    DISK_CHECK,
    /** All users of the machine may enter the node's folder. */
    OPEN_FOLDER,
    /** The replicas' states differ, and no majority shows which is right. */
    STATES_DIFFER,
    /** The node has no data, and cannot found a cluster yet. */
    FOUNDING,
    /** The members in the node's config are not those of the cluster. */
    MEMBER_LIST,
    /** A node with a member's number has another history, or has lost its data. */
    OTHER_HISTORY,
    /** A member runs a release that is too old to be served. */
    OLD_RELEASE,
    /** Two members differ in a setting that safety needs equal. */
    SETTINGS_DIFFER,
    /** A change of engine makes no progress. */
    ENGINE_CHANGE,

    /** A change of the transport, or of its TLS, is not complete. */
    TRANSPORT_CHANGE,
    /** A running member stays behind its leader, or applies commands far more slowly than they are decided. */
    MEMBER_BEHIND,
    /** The cluster's time differs from the clocks of its nodes. */
    CLUSTER_TIME,

    /** A copy by {@code quorate migrate} is running, has failed or was killed. */
    MIGRATION,

    /** Scheduled backups fail, or are overdue. */
    BACKUP,
    /**
     * Further namespaces have a replica that does not run, no leader, a single copy that nobody has chosen, or concerns
     * of their own.
     */
    NAMESPACES;

    /** The name in the status and the metrics, such as {@code certificate-expiry}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
