package io.quorate.support.observe;

/** A replica or a node of the runtime, for the modules that know only its API. */
public interface Observed {

    Observers observers();
}
