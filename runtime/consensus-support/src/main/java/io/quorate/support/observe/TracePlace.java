package io.quorate.support.observe;

import org.jspecify.annotations.Nullable;

/** A place in a trace, with the logging context that belongs to it. Thread-safe. */
public interface TracePlace {

    /** Gives a thread back the context that it had before {@link #enter}. */
    interface Scope {
        void close();
    }

    /** Starts a call's span below this place. Returns null if the call has no context that is worth carrying. */
    @Nullable
    TracePlace start(ObservedKind call);

    /** Starts a step's span below this place. */
    TracePlace start(CallStep step);

    /** Makes this the context of the current thread, in place of the one that it has. */
    Scope enter();

    TraceHeaders headers();

    /** Sets an attribute of the span. */
    void note(String name, long value);

    /** Notes that the call is sent again, to this address. */
    void onRetry(String endpoint);

    /** Ends the span. */
    void end(CallOutcome outcome);
}
