package io.quorate.support.observe;

/** Finds the context in which a call begins. Thread-safe. */
public interface CallTracer {

    /** The context of this thread. */
    Trace current();

    /** The context that another process has sent. Headers that cannot be read count as absent. */
    Trace remote(TraceHeaders headers);
}
