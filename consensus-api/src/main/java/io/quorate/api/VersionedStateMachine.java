package io.quorate.api;

/**
 * A state machine that declares its version, and so has a {@link GroupContext} with time and timers. It must start
 * empty, or be a {@link DurableStateMachine}. A {@link TypedStateMachine} is one already.
 *
 * <p>With a version above 0, {@link #apply} gets one decision at a time, since each has its own time.
 */
public interface VersionedStateMachine extends StateMachine {

    /**
     * The version of this code, from 1 up; a constant. Raise it with each change to what commands do, or to the form of
     * commands or snapshots. A state machine that returns 0 declares none, and gets no context.
     */
    int stateMachineVersion();

    /**
     * The lowest version that applies this command correctly; 0 if every version does. The command is refused until all
     * members have that version. From the first such command on, a replica of a lower version stops instead of applying
     * it. Any thread may call this, so it must not read the state.
     *
     * <p>Only the replica that submits a command asks this, and a later version must not raise the answer for a command
     * that an earlier one knew. If {@link #apply} gets a command whose version is above
     * {@link GroupContext#versionInUse}, an older replica has submitted it: reject it, as that one does.
     */
    default int requiredVersionOf(Bytes command) {
        return 0;
    }

    /**
     * Whether this command may set a timer. A group that began without versions has no timers until every member has
     * declared one, and refuses such a command until then, as if it required version 1. Only the replica that submits
     * the command asks this, on any thread, so it must not read the state.
     *
     * <p>By default, every command may set a timer if {@link #applyGroupTimer} is overridden.
     */
    default boolean requiresTimers(Bytes command) {
        return TimerHandlers.isDeclaredBy(getClass(), "applyGroupTimer");
    }

    /**
     * The lowest version that can load the snapshots of this one; a constant. Replicas below it stop at such a
     * snapshot, as do those below {@link GroupContext#versionInUse}. So the default of 0 suits a state machine that
     * changes the form of its snapshots only once its version is in use.
     */
    default int oldestSnapshotReader() {
        return 0;
    }

    /** Receives the context when a replica starts, before any command or snapshot. */
    default void attachGroupContext(GroupContext context) {}

    /**
     * Applies a timer that is due, by the rules of {@link #apply}. {@link #skipTo}, or
     * {@link DurableStateMachine#commit}, follows with its position.
     */
    default void applyGroupTimer(String name) {}
}
