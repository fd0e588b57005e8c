package io.quorate.kv.program;

import io.quorate.api.Bytes;
import java.util.List;

/**
 * A function that every replica runs at the same position of the log. It is found by {@link java.util.ServiceLoader},
 * and called by name.
 *
 * <p>Its changes and its reply must depend on its arguments and its context alone: no clock, randomness, I/O or mutable
 * field. Several threads may run it at the same time. No other command is applied during a call, so a call fails if it
 * exceeds the limit of its {@link Work}.
 */
public interface KvProgram {

    /** The name that clients call: a lower-case letter, then up to 31 lower-case letters, digits or '-'. */
    String name();

    /**
     * The version of its behaviour, from 1 up. The log records it, so the behaviour of a version must never change once
     * it has been called. A node can have several versions; a call runs the newest one that all members have. Each
     * version must be able to read the data of all earlier ones.
     */
    default int version() {
        return 1;
    }

    /** The earlier versions of this program, so that only the newest version has to be registered. */
    default List<KvProgram> earlierVersions() {
        return List.of();
    }

    /**
     * Whether earlier releases of the server cannot run this version. If so, calls keep running an earlier version as
     * long as any member has set {@code kv.allow_downgrade}.
     */
    default boolean preventsDowngrade() {
        return false;
    }

    /**
     * Runs a call (a replicated command) or a query (read-only, on one node), and returns the reply. All changes take
     * effect together.
     *
     * <p>If it throws an exception, nothing changes. The caller then gets the error of a
     * {@link io.quorate.kv.KvException}, or else the name of the exception's class. An {@link Error} may depend on the
     * machine, so it stops the node.
     */
    Bytes run(ProgramContext context, List<Bytes> arguments);

    /**
     * Tries a call while disks are full, and says how its changes are judged. Only the leader runs this, before it
     * proposes the call, and it discards all changes. So this is no part of the version.
     */
    default Growth tryOut(ProgramContext context, List<Bytes> arguments) {
        run(context, arguments);
        return Growth.MEASURED;
    }

    /**
     * Runs once the group's time has reached the time that the program passed to {@link ProgramContext#wakeAt}. It runs
     * like any other call, but has no caller. To be woken again, it must call {@code wakeAt} again. If it throws an
     * exception, nothing changes, and it runs again a second later.
     */
    default void wake(ProgramContext context) {}

    /**
     * Called when expired keys of a {@link ProgramTable} are deleted or overwritten. It may read and
     * {@linkplain ProgramContext#emit emit}, but not write. It runs only at nodes that have a {@link ProgramListener}
     * for the program.
     */
    default void onExpired(ProgramContext context, String table, List<Bytes> keys) {}
}
