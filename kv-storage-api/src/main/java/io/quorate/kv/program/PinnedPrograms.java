package io.quorate.kv.program;

import java.util.function.Function;

/**
 * The data of all programs in one state, which later commands do not change. Internal.
 *
 * @hidden
 */
public interface PinnedPrograms {

    /**
     * Runs a function on the data of a program, as a query at the time of the state's last command. It may block, and
     * delays the closing of the store, so read a bounded part each time.
     *
     * @throws java.io.UncheckedIOException if the state is gone, or nobody needs it any more
     */
    <T> T read(String program, Function<ProgramContext, T> reader);

    /** The group's time when the state was pinned. An idle group's last command is older. */
    long timeMillis();
}
