package io.quorate.paxos;

import io.quorate.paxos.core.PaxosCore;
import io.quorate.paxos.core.SearchedPaxos;
import io.quorate.testkit.search.SearchBounds;
import io.quorate.testkit.search.SearchedEngine;
import io.quorate.testkit.search.SearchedProtocol;

/** Makes Multi-Paxos available to {@code quorate sim --exhaustive}. */
public final class PaxosSearch implements SearchedEngine {

    static final SearchBounds FAULTS_BOUNDS = SearchBounds.NONE
            .withSteps(8)
            .withElections(2)
            .withPulses(1)
            .withCrashes(1)
            .withRepeats(1)
            .withSlowSyncs(1);

    @Override
    public String name() {
        return "paxos";
    }

    @Override
    public String description() {
        return "Multi-Paxos, every schedule of a small cluster";
    }

    @Override
    public SearchBounds bounds() {
        return FAULTS_BOUNDS;
    }

    @Override
    public SearchedProtocol<?, ?> protocol() {
        return new SearchedPaxos(context -> new PaxosCore(context, SearchedPaxos.CONFIG), new PaxosCodec());
    }
}
