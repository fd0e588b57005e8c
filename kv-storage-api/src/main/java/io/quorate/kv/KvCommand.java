package io.quorate.kv;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * A command that is proposed to the group, and applied in the same order on every replica.
 *
 * @param action what the command does
 * @param session the session that it belongs to, which ensures that it is executed only once; absent if the client does
 *     not need that guarantee
 * @param timeMillis the proposer's clock, in milliseconds since 1970. The group's time is the maximum over all applied
 *     commands, so all replicas expire the same sessions
 */
public record KvCommand(Action action, Optional<SessionCall> session, long timeMillis) {

    /** The kinds of command. */
    public sealed interface Action {

        /** Calls the handler's method for this kind of action. */
        <T> T dispatch(Handler<T> handler);

        /**
         * One method for each kind of action.
         *
         * @param <T> what they return
         */
        interface Handler<T> {
            T onWrite(Write write);

            T onCommit(Commit commit);

            T onOpenSession(OpenSession open);

            T onEndSession(EndSession end);

            T onRun(Run run);

            T onTick(Tick tick);
        }
    }

    /** A single write, which is not checked for conflicts. */
    public record Write(KvOperation operation) implements Action {
        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onWrite(this);
        }
    }

    /** Commits a transaction atomically, unless it conflicts. */
    public record Commit(Transaction transaction) implements Action {
        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onCommit(this);
        }
    }

    /**
     * Opens a session. Its id is the version of this command.
     *
     * @param leaseMillis the idle timeout: the session expires once the group's time is more than this past its last
     *     command; from {@link #LEASE_MILLIS_MIN} to {@link #LEASE_MILLIS_MAX}
     */
    public record OpenSession(long leaseMillis) implements Action {
        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onOpenSession(this);
        }
    }

    /** Ends a session, if it exists, and forgets its outcomes. */
    public record EndSession(long session) implements Action {
        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onEndSession(this);
        }
    }

    /**
     * Runs a program. The leader creates this command from the {@link ProgramCall} of a client.
     *
     * @param limits the leader's limits, so that all replicas enforce the same ones
     * @param members the members of the group, each of which has announced to the others that it has the program
     *     installed
     */
    public record Run(ProgramId program, List<Bytes> arguments, KvLimits limits, List<NodeId> members)
            implements Action {

        public Run {
            arguments = List.copyOf(arguments);
            members = List.copyOf(members);
        }

        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onRun(this);
        }
    }

    /**
     * The command that expires keys, called a time tick. It advances the group's time, and deletes a bounded number of
     * expired keys. Only the leader proposes it.
     */
    public record Tick() implements Action {
        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onTick(this);
        }
    }

    public static final long LEASE_MILLIS_MIN = 1_000;
    public static final long LEASE_MILLIS_MAX = 24 * 3_600_000L;
}
