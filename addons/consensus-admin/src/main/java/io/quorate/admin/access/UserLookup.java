package io.quorate.admin.access;

import java.time.Instant;

/** Finds the users of callers. Thread-safe, and never blocks. */
@FunctionalInterface
public interface UserLookup {

    /** Finds the user of a caller. If the caller sends a token, its certificate is ignored. */
    Users.Finding find(Caller caller, Instant now);
}
