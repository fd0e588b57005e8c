package io.quorate.kv;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * A command that is proposed to the group, and applied in the same order on every replica.
 *
 * @param action what the command does
 * @param session the session that it belongs to, which ensures that it is executed only once;
 *     absent without that guarantee
 * @param timeMillis the proposer's clock, in milliseconds since 1970. The group's time is the
 *     largest that was applied, so all replicas end the same sessions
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

    /** A single change. Conflicts with nothing. */
    public record Write(KvOperation operation) implements Action {
        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onWrite(this);
        }
    }

    /** Several changes at once, if nothing that they rely on has changed. */
    public record Commit(Transaction transaction) implements Action {
        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onCommit(this);
        }
    }

    /**
     * Opens a session. Its id is the version of this command.
     *
     * @param leaseMillis the session ends when the group's time is more than this above that of its
     *     last command; from {@link #LEASE_MILLIS_MIN} to {@link #LEASE_MILLIS_MAX}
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
     * Runs a program. The leader makes it from the {@link ProgramCall} of a client.
     *
     * @param limits those of the leader, so that all replicas enforce the same
     * @param members the members of the group, each of which has told that it has the program
     */
    public record Run(
            ProgramId program, List<Bytes> arguments, KvLimits limits, List<NodeId> members)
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

    /** Deletes a bounded number of expired keys. Only the leader makes it. */
    public record Tick() implements Action {
        @Override
        public <T> T dispatch(Handler<T> handler) {
            return handler.onTick(this);
        }
    }

    public static final long LEASE_MILLIS_MIN = 1_000;
    public static final long LEASE_MILLIS_MAX = 24 * 3_600_000L;
}
