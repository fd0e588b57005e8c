package io.quorate.kv;

/**
 * The error codes that applications can test for. They are the same in every protocol and in every client.
 *
 * <p>They are strings, not an enum, since a newer node may send one that is not listed here. Codes that begin with
 * {@link #INVALID} mean that the request itself is wrong.
 */
public final class KvErrorCode {

    /** The prefix of all codes for wrong requests. */
    public static final String INVALID = "INVALID_";

    /** The column family does not exist, or exists already. */
    public static final String INVALID_CF = "INVALID_CF";

    /** The key is empty or too large. */
    public static final String INVALID_KEY = "INVALID_KEY";

    /** A part of the request other than its key or column family is invalid, or is too large. */
    public static final String INVALID_OPERATION = "INVALID_OPERATION";

    /** The node, or its consensus engine, does not support the requested feature. */
    public static final String INVALID_UNSUPPORTED = "INVALID_UNSUPPORTED";

    /** Data that a transaction read was written again after the transaction's read version. */
    public static final String CONFLICT = "CONFLICT";

    /** The requested version is so old that the node does not keep it. */
    public static final String TOO_OLD = "TOO_OLD";

    /** The requested version does not exist yet. */
    public static final String VERSION_AHEAD = "VERSION_AHEAD";

    /** The session has expired or was ended. */
    public static final String SESSION_EXPIRED = "SESSION_EXPIRED";

    /**
     * The sequence number of a write in a session is already acknowledged, or is too far above the highest acknowledged
     * number.
     */
    public static final String SEQUENCE_ERROR = "SEQUENCE_ERROR";

    /** The changes that a watch requests are no longer kept. */
    public static final String COMPACTED = "COMPACTED";

    /** A member of the group does not have the called program, or has not announced to the others that it has it. */
    public static final String PROGRAM_MISSING = "PROGRAM_MISSING";

    /** Another node leads, or no leader is known. */
    public static final String NOT_LEADER = "NOT_LEADER";

    /** The leader cannot reach enough voters. */
    public static final String NO_QUORUM = "NO_QUORUM";

    /** A limit of the node is reached. */
    public static final String OVERLOADED = "OVERLOADED";

    /** The disks of too many nodes are full. Reads continue, and usually deletions. */
    public static final String DISK_FULL = "DISK_FULL";

    /** The request timed out on the node. */
    public static final String TIMEOUT = "TIMEOUT";

    /** The write may have happened, or may yet happen. */
    public static final String OUTCOME_UNKNOWN = "OUTCOME_UNKNOWN";

    /** The membership has changed since the version that the requested change is based on. */
    public static final String STALE_MEMBERSHIP = "STALE_MEMBERSHIP";

    /** The state of the node differs from that of the majority. */
    public static final String DIVERGED = "DIVERGED";

    /** The node's stored data is damaged. */
    public static final String CORRUPT = "CORRUPT";

    /** The caller is unknown to the node. */
    public static final String UNAUTHENTICATED = "UNAUTHENTICATED";

    /** The node belongs to another cluster than the client. The call had no effect. */
    public static final String OTHER_CLUSTER = "OTHER_CLUSTER";

    /** The caller is authenticated, but lacks the role that the call requires. */
    public static final String PERMISSION_DENIED = "PERMISSION_DENIED";

    /** The node does not accept administrative calls from this caller. */
    public static final String ADMIN_CLOSED = "ADMIN_CLOSED";

    /** The node cannot be reached, or does not serve clients now. */
    public static final String UNAVAILABLE = "UNAVAILABLE";

    /** The client timed out waiting for a response. */
    public static final String DEADLINE_EXCEEDED = "DEADLINE_EXCEEDED";

    /** The node does not support the called method. */
    public static final String UNIMPLEMENTED = "UNIMPLEMENTED";

    /** The client, or the object that was called, is closed. */
    public static final String CLOSED = "CLOSED";

    /** A bug in the node, or an invalid response. */
    public static final String INTERNAL = "INTERNAL";

    private KvErrorCode() {}
}
