package io.quorate.kv.protocol.access;

import io.quorate.admin.v1.UserTable;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvToken;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * A node's users: those of its users file, and those in the replicated state. Thread-safe; no method blocks. Stages
 * fail only with a {@link io.quorate.kv.protocol.KvFailure}, and complete on any thread.
 */
public interface AccessControl {

    /** The user that callers without a token or a certificate act as, if they are admitted. */
    String DEFAULT_USER = "default";

    /** A node that has stored users. */
    interface Source {
        AccessControl accessControl();
    }

    /** The access control of a node. One that is no {@link Source} has roles alone. */
    static AccessControl of(KvNode node) {
        return node instanceof Source source ? source.accessControl() : new RolesOnly(node);
    }

    /** What a caller may do now, by this node's copy of the users; see {@link #isCurrent}. */
    Rights identify(KvCaller caller);

    /** A number that changes whenever {@link #identify} may give another result. Cheap. */
    long generation();

    /** Whether callers without a token or a certificate are admitted. */
    boolean admitsAnonymous();

    /** Whether no user here has this name, while some namespace requires a login. */
    default boolean mayBeOfAnotherNamespace(String user) {
        return false;
    }

    /** Whether the node has a users file, and so never {@link #admitsAnonymous}. */
    boolean hasUsersFile();

    /** Whether a caller that is not admitted may see the status and the metrics anyway. */
    default boolean showsStatusTo(KvCaller caller) {
        return !hasUsersFile();
    }

    /**
     * Whether this node's copy of the users is known to be that of the cluster. It is not after a start, or while the
     * node lags behind a change. Until it is, a request that writes or reads linearizably must wait for
     * {@link #confirm}, and be authorized afterwards. Cheap.
     */
    boolean isCurrent();

    /**
     * Makes this node's copy current, with retries for up to 10 s. The stages of several callers complete in the order
     * of their calls.
     */
    CompletionStage<Void> confirm();

    /**
     * Checks a password, which may also be a token, and returns the token that identifies the user at every node. Slow,
     * and slower after failures. It fails with {@code UNAUTHENTICATED} if the login is refused, and has then recorded
     * that in the audit log. After any other code, the password may be right, and the client should try again.
     */
    CompletionStage<KvToken> logIn(Requester from, KvCaller caller, String user, Bytes password);

    /** This node's copy of the stored users. */
    UserTable users();

    /** Reads the stored users linearizably. */
    CompletionStage<UserTable> readUsers();

    /**
     * Changes the stored users, and records that in the audit log. The caller of this method must have checked the role
     * {@code admin}. It completes once all reachable nodes have the change. It fails with {@code INVALID_OPERATION} if
     * the result is not valid.
     *
     * @param edit may block, as to hash a password, and runs again after a concurrent change. If it throws, nothing
     *     changes, and the stage fails with that exception.
     */
    CompletionStage<UserTable> changeUsers(Requester who, Consumer<UserEditor> edit);

    AuditLog audit();
}
