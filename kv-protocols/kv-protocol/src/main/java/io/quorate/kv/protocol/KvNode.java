package io.quorate.kv.protocol;

import com.google.protobuf.ByteString;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.api.Settings;
import io.quorate.kv.KvLimits;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.ProgramListener;
import io.quorate.kv.v1.StatusReply;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;

/**
 * The node, as seen by a front end that has its own commands and merges the commands of many clients into few calls.
 * Such a front end authorizes each command itself, with {@link #refusal}. Thread-safe; no method blocks.
 */
public interface KvNode {

    /**
     * A service that does not authorize its calls. It always forwards to the leader, whatever the node's routing
     * setting is, and does not retry.
     */
    KvService service();

    /**
     * As {@link #service}, for the calls of a {@link io.quorate.kv.program.BatchProgram}. The leader merges their
     * writes, and the state does not keep small replies. So in the rare case that neither the leader nor this node has
     * applied a write since its start or its last snapshot from a peer, a retry ends with an unknown outcome. While
     * this node is behind, the leader answers queries too, so a reply does not show that this node has applied
     * anything. Internal.
     *
     * @hidden
     */
    KvService batchService();

    /**
     * Checks that a caller has a role. Returns empty if so, and otherwise a failure with the code
     * {@code UNAUTHENTICATED} or {@code PERMISSION_DENIED}.
     *
     * @param what the name of the command, for the message
     */
    Optional<KvFailure> refusal(KvCaller caller, Role needed, String what);

    KvLimits limits();

    /**
     * This node's limits of a request to a program. Those of another member may be lower. Internal.
     *
     * @hidden
     */
    CallLimits callLimits();

    /**
     * The version of the call of a program that this node is applying; 0 if there is none. Internal.
     *
     * @hidden
     */
    long runningCall();

    /**
     * The longest round trip to a voter; 0 if it is unknown. Internal.
     *
     * @hidden
     */
    long roundTripNanos();

    /** The node's status. The members' client addresses are those of this front end's protocol. */
    StatusReply status();

    /** The epoch of the {@link #status}, which takes much longer to make. */
    long epoch();

    /**
     * The counter of this front end's calls, for the status and the metrics. The front end increments it for calls that
     * do not go through {@link KvAdmission}.
     */
    LongAdder calls();

    /**
     * Whether the node may currently advertise itself to clients and load balancers. Cheap enough to call for each
     * request.
     */
    ServingState servingState();

    /**
     * Like {@link #servingState}, but waits for the outcome of an election, as a write does, for a few seconds at most.
     * So a health check does not fail at each change of the leader.
     */
    CompletableFuture<ServingState> settledServingState();

    /**
     * Why a write through this front end would fail even if the node is {@link ServingState#isServing serving}; empty
     * if it would work. A health check passes only if both are fine. The future is complete, except for a few seconds
     * after the node's start, and never fails. Cheap enough to call for each request.
     */
    CompletableFuture<Optional<WriteObstacle>> writeObstacle();

    /** Whether the node is serving, and is known to have no {@link #writeObstacle}. */
    default boolean takesWrites() {
        CompletableFuture<Optional<WriteObstacle>> obstacle = writeObstacle();
        return servingState().isServing()
                && obstacle.isDone()
                && obstacle.join().isEmpty();
    }

    /**
     * Adds a listener for the events that a program emits at this node.
     *
     * @return the action that removes it
     */
    Runnable listen(String program, ProgramListener listener);

    /** The thread pool that runs a local query. There are two, so that reads and watches do not delay each other. */
    enum QueryPool {
        READS,
        WATCHES
    }

    /**
     * Runs a query on the state that this node has applied, however old that is. It needs no leader, and the state
     * includes every change whose event a listener has already received.
     *
     * @return the program's reply; the stage fails only with a {@link KvFailure}
     */
    CompletionStage<Bytes> queryLocally(ProgramCall call, QueryPool pool);

    /**
     * Sends an export of one state, which has every write that was acknowledged before. It counts as one of the node's
     * backups. The caller checks the rights, and writes the audit log. Internal.
     *
     * @hidden
     */
    KvStream export(StateExport export, KvSink<ByteString> sink);

    /**
     * The folder for temporary files, which must be deleted as they are opened. Internal.
     *
     * @hidden
     */
    Path scratchFolder();

    /** The values that the node's config has for the settings of a front end. */
    Settings settings(KvFrontEndProvider provider);
}
