package io.quorate.kv.resp.wire;

/** A command that clients can send. */
public interface Command {

    /** In lower case; for a subcommand such as {@code client|id}. */
    String name();

    /** The number of parts of a request, with the name; negative for at least so many. */
    int arity();

    default boolean accepts(Request request) {
        return arity() < 0 ? request.size() >= -arity() : request.size() == arity();
    }
}
