package io.quorate.api;

import io.quorate.api.internal.Shortage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A state machine whose commands and results have the application's own types. Extend {@link TypedStateMachine} for a
 * state in memory, or {@link TransactionalStateMachine} for one on disk.
 *
 * @param <C> the type of commands
 * @param <R> the type of results
 */
public abstract class AbstractTypedStateMachine<C, R> implements VersionedStateMachine {

    final Codec<C> commands;
    final Codec<R> results;
    private final ThrownExceptions thrown = new ThrownExceptions();
    private final DeclaredQueries queries = new DeclaredQueries();
    private volatile @Nullable GroupContext context;

    AbstractTypedStateMachine(Codec<C> commands, Codec<R> results) {
        this.commands = commands;
        this.results = results;
    }

    /**
     * As {@link #requiredVersionOf}, for a decoded command. Returns 0 by default; what
     * {@linkplain Codec#versionRequiredBy the codec requires} counts as well. A command that reaches the log although
     * this version, 2 or higher, is not in use is rejected, also in a replay.
     */
    protected int versionRequiredBy(C command) {
        return 0;
    }

    /**
     * As {@link #requiresTimers}, for a decoded command. By default, every command may set a timer if
     * {@code onGroupTimer} is overridden.
     */
    protected boolean timersRequiredBy(C command) {
        return TimerHandlers.isDeclaredBy(getClass(), "onGroupTimer");
    }

    /**
     * Declares a query, which remote callers and {@link TypedReplica#query} can then ask for. Call it in the
     * constructor.
     *
     * @param handler reads the state, by the rules of {@link Replica#read}, and changes nothing. A caller gets what it
     *     throws as a {@link CommandFailedException}
     * @throws IllegalArgumentException if a query with this name is declared already
     */
    protected final <A extends @Nullable Object, V> void declareQuery(
            NamedQuery<A, V> query, Codec.Conversion<A, V> handler) {
        queries.add(query, handler);
    }

    /**
     * Decodes the argument of a declared query, and returns what runs it within a read. That throws only if the store
     * is damaged, so that the caller asks another replica. Internal.
     *
     * @hidden
     */
    public final Supplier<EncodedResult> bindQuery(String name, Bytes argument) {
        return queries.bind(name, argument);
    }

    @Override
    public final int requiredVersionOf(Bytes command) {
        return versionOf(commands.decode(command));
    }

    private int versionOf(C command) {
        return Math.max(commands.versionRequiredBy(command), versionRequiredBy(command));
    }

    @Override
    public final boolean requiresTimers(Bytes command) {
        return timersRequiredBy(commands.decode(command));
    }

    @Override
    public final void attachGroupContext(GroupContext attached) {
        context = attached;
    }

    /** Null if no version is declared, or no replica has started yet. */
    final @Nullable GroupContext attachedContext() {
        return context;
    }

    final GroupContext requireContext() {
        GroupContext attached = context;
        if (attached == null) {
            throw new IllegalStateException(
                    stateMachineVersion() == 0
                            ? "time and timers need a version: override stateMachineVersion() to return 1"
                            : "the group's context exists only once a replica has started");
        }
        return attached;
    }

    /**
     * Encodes a command for {@link Replica#submit} or {@link Replica#propose}.
     *
     * @throws RuntimeException if the codec fails
     */
    public Bytes encodeCommand(C command) {
        return commands.encode(command);
    }

    /** What {@code execute} has recently thrown at this replica for a command; null if nothing. */
    final @Nullable Throwable causeOf(Bytes command, CommandFailedException failure) {
        return thrown.of(command, failure.type());
    }

    /** Why these bytes are not a valid command; null if they are one. */
    final @Nullable ConsensusError problemOf(Bytes command) {
        C decoded;
        try {
            decoded = commands.decode(command);
        } catch (Throwable e) {
            ThrownExceptions.rethrowIfError(e);
            return new ConsensusError.Invalid("the state machine cannot decode the command: " + e);
        }
        try {
            return stateMachineVersion() == 0 && versionOf(decoded) > 0
                    ? new ConsensusError.Invalid(
                            "the command requires a version, but stateMachineVersion() declares none")
                    : null;
        } catch (Throwable e) {
            ThrownExceptions.rethrowIfError(e);
            return new ConsensusError.Invalid("the state machine cannot tell which version the command requires: " + e);
        }
    }

    /**
     * Decodes a result of {@link #apply}.
     *
     * @throws CommandFailedException if {@code execute} threw an exception
     * @throws IllegalStateException if the command was applied, but the codec failed on its result, or that exceeds
     *     both 32 MiB and an eighth of the heap
     */
    public R decodeResult(Bytes result) {
        return EncodedResult.parse(result).decode(results);
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public abstract CommandUndo commandUndo();

    /**
     * Notes a failure whose cause may be the command or this machine, and returns it for throwing.
     *
     * @param decision null for a timer
     */
    final RuntimeException blame(@Nullable Decision decision, Throwable failure) {
        return blame(decision, failure, Shortage.isCertain(failure));
    }

    final RuntimeException blame(@Nullable Decision decision, Throwable failure, boolean isShortage) {
        long position = decision == null ? 0 : decision.position();
        commandUndo().setBlame(new CommandUndo.Blame(position, failure, isShortage));
        if (decision != null) {
            thrown.keep(decision, failure);
        }
        return ThrownExceptions.unchecked(failure);
    }

    /** A codec that fails may be older than that of a peer, which has applied the command. */
    final C decodeCommand(Decision decision) {
        try {
            return commands.decode(decision.command());
        } catch (Throwable e) {
            throw blame(decision, e);
        }
    }

    /** As {@link #decodeCommand}, for a command that has already succeeded. */
    final C decodeAgain(Decision decision) {
        return commands.decode(decision.command());
    }

    /**
     * Rejects a command that was submitted at a replica which did not know it, and so asked for no version. That
     * replica has rejected it too. Version 1 may be required by commands from the time before versions. The codec is
     * not asked: no older replica can have submitted what it cannot decode.
     */
    final void checkVersionInUse(C command) {
        GroupContext attached = context;
        int required = attached == null ? 0 : versionRequiredBy(command);
        if (attached != null && required > Math.max(1, attached.versionInUse())) {
            throw new IllegalStateException("the command requires version "
                    + required
                    + ", but was submitted at a replica that did not know so");
        }
    }

    /** The result of a command that has thrown. */
    final Bytes rejection(Decision decision, Throwable cause) {
        thrown.onCommand(decision, cause);
        return EncodedResult.thrown(cause).stored();
    }

    /** The result of a command that has returned. */
    final Bytes encodeResult(Decision decision, @Nullable R result) {
        GroupContext attached = context;
        int versionInUse = attached == null ? Integer.MAX_VALUE : attached.versionInUse();
        try {
            return EncodedResult.ofCommand(result, results, versionInUse).stored();
        } catch (Error e) {
            throw blame(decision, e);
        }
    }
}
