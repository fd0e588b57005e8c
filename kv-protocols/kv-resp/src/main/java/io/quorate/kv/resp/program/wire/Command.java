package io.quorate.kv.resp.program.wire;

/** A command that clients can send. */
public interface Command {

    /** The name in lower case. A subcommand is named like {@code client|id}. */
    String name();

    /** The number of parts in a request, including the name. A negative arity {@code -n} means at least {@code n}. */
    int arity();

    default boolean accepts(Request request) {
        return arity() < 0 ? request.size() >= -arity() : request.size() == arity();
    }
}
