package io.quorate.support.observe;

/** Finds the context in which a call begins. Thread-safe. */
public interface CallTracer {

    /** The context of this thread. */
    TracePlace current();

    /** The context that another process has sent. Headers that cannot be read count as absent. */
    TracePlace remote(TraceHeaders headers);
}
