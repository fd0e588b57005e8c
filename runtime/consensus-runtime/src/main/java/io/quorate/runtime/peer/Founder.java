package io.quorate.runtime.peer;

import io.quorate.api.Concern;
import io.quorate.api.Replica;
import java.util.Optional;

/** A transport that keeps its replica from bootstrapping a group too early. */
public interface Founder {

    /** As {@link Replica#found}. */
    void found();

    /** Whether the replica belongs to a group, so that {@link #found} changes nothing. */
    boolean isFounded();

    /** What a replica that belongs to no group is waiting for, once that has lasted a while. */
    Optional<Concern> whyNotFounded();
}
