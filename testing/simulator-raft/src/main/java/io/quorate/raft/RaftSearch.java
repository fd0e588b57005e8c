package io.quorate.raft;

import io.quorate.raft.core.SearchedRaft;
import io.quorate.testkit.search.SearchBounds;
import io.quorate.testkit.search.SearchedEngine;
import io.quorate.testkit.search.SearchedProtocol;

/** Makes Raft available to {@code quorate sim --exhaustive}. */
public final class RaftSearch implements SearchedEngine {

    static final SearchBounds FAULTS_BOUNDS = SearchBounds.NONE
            .withSteps(9)
            .withElections(2)
            .withPulses(1)
            .withCrashes(1)
            .withRepeats(1)
            .withSlowSyncs(1);

    @Override
    public String name() {
        return "raft";
    }

    @Override
    public String description() {
        return "Raft, every schedule of a small cluster";
    }

    @Override
    public SearchBounds bounds() {
        return FAULTS_BOUNDS;
    }

    @Override
    public SearchedProtocol<?, ?> protocol() {
        return new SearchedRaft(new RaftCodec());
    }
}
