package io.quorate.cli.command;

import java.util.List;

/** The exit codes of commands. */
public final class ExitCode {

    public static final int DONE = 0;

    /** Something was not found, or failed. */
    public static final int FAILED = 1;

    /** Wrong usage or config. */
    public static final int USAGE = 2;

    /** A transaction conflicted: a key that it had read was written in the meantime. */
    public static final int CONFLICT = 3;

    /** A node has stopped because of an error, and can continue after a restart. */
    public static final int STOPPED = 4;

    /** A node cannot continue until an operator has acted: a restart would fail in the same way. */
    public static final int NEEDS_OPERATOR = 5;

    /** The cluster did not answer. Nothing was changed. */
    public static final int UNANSWERED = 6;

    /** A write was sent but not answered, so it may or may not have taken effect. */
    public static final int UNKNOWN = 7;

    /** The description of each exit code, indexed by the code. */
    public static final List<String> MEANINGS = List.of(
            "done",
            "not found, or failed",
            "wrong usage or config",
            "conflict: data that a transaction read has been written since; of a node: Java has run out of memory, start it again",
            "the node has stopped by itself: start it again",
            "the node cannot continue until you follow the advice in its message",
            "no answer: the cluster was not reached, has no leader, or took too long; nothing" + " was changed",
            "no answer to a change, which may have taken effect: check before you repeat it");

    private ExitCode() {}
}
