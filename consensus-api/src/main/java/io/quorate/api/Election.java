package io.quorate.api;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/**
 * Elects one instance of an application, for work that only one may do.
 *
 * <pre>{@code
 * Election election =
 *         Election.builder(self, members, Path.of("/var/lib/reports"))
 *                 .onElected(token -> job.start(token))
 *                 .onDeposed(job::stop)
 *                 .start();
 * Runtime.getRuntime().addShutdownHook(new Thread(election::close));
 * }</pre>
 *
 * <p>An instance that is paused or cut off learns late that another one leads. So each election gives the winner a
 * <em>fencing token</em>, which is greater than all earlier ones of the group, also after restarts and changes of
 * engine. Send it with each write, and let the receiver refuse a token below the greatest that it has seen.
 *
 * <p>The callbacks alternate, and never overlap. They run on one thread; the elections of a {@link ReplicaNode} share a
 * few threads instead, and get more while callbacks block. These threads keep the process alive until the election is
 * closed or its replica stops. Every method can be called by any thread, and from a callback.
 */
public abstract class Election implements AutoCloseable {

    /** For the module {@code consensus-runtime}, which has the one subclass. */
    protected Election() {}

    /**
     * Creates a builder for an election with a replica of its own.
     *
     * @param self this instance's ID
     * @param members all instances, including this one; the list must be the same on each
     * @param folder the directory for its votes, which must survive restarts
     */
    public static ElectionBuilder builder(NodeId self, List<Member> members, Path folder) {
        return ReplicaRuntime.find().election(Replica.builder(self, members, folder, emptyStateMachine()));
    }

    /**
     * Creates a builder for an election among an application's replicas: the instance whose replica leads is elected.
     * Create one {@code Election} for each replica, and close it just before closing the replica.
     */
    public static ElectionBuilder builder(Replica replica) {
        return ReplicaRuntime.find().election(replica);
    }

    /** Creates a state machine without state, for a replica that only serves an election. */
    public static StateMachine emptyStateMachine() {
        return new EmptyStateMachine();
    }

    /** The instance that leads, as far as this one knows; empty during an election. */
    public abstract Optional<NodeId> leader();

    /**
     * This instance's fencing token, if it believes that it is elected. The token is present from just before
     * {@code onElected}, and may disappear before {@code onDeposed} runs.
     */
    public abstract OptionalLong token();

    /**
     * Runs {@code onDeposed}, and then hands leadership to another instance. This instance may be elected again, with a
     * new token; that happens at once if no other instance can take over. If it has a higher {@code priority} setting
     * than the new leader, it reclaims leadership only after 600 election timeouts, or after it restarts.
     *
     * @return completes with whether another instance took over; false if this one did not lead. It completes only
     *     after the running callback has returned, so a callback must not wait for it
     */
    public abstract CompletionStage<Boolean> resign();

    /**
     * Completes when this instance no longer takes part: normally after {@link #close}, and with a
     * {@link ConsensusException} if its replica has failed. Only a restart recovers from such a failure.
     */
    public abstract CompletionStage<Void> ended();

    /** The replica, for its status, its metrics and its members. */
    public abstract Replica replica();

    /**
     * Resigns permanently, and closes the replica if the election has created it. Waits up to 10 seconds for the
     * callbacks; called from a callback, it returns at once, and the election closes after that callback.
     */
    @Override
    public abstract void close();
}
