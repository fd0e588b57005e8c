package io.quorate.kv.protocol;

import io.quorate.kv.KvLimits;
import io.quorate.kv.v1.StatusReply;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/**
 * The node behind a front end that has commands of its own, and turns those of many callers into
 * few calls. Such a front end asks {@link #refusal} for each command itself. Thread-safe; no method
 * blocks.
 */
public interface KvNode {

    /**
     * Serves calls without checking a caller. It forwards to the leader whatever the node's routing
     * is, and does not retry.
     */
    KvService service();

    /**
     * Why a caller may not do something now; empty if it may. The code is {@code UNAUTHENTICATED}
     * or {@code PERMISSION_DENIED}.
     *
     * @param what the name of the command, for the message
     */
    Optional<KvFailure> refusal(KvCaller caller, KvRole needed, String what);

    KvLimits limits();

    /** The node's status. The members' client addresses are those of this front end's protocol. */
    StatusReply status();

    /**
     * The front end's calls in the status and the metrics. It adds those that do not pass its
     * {@link KvAdmission}.
     */
    LongAdder calls();
}
