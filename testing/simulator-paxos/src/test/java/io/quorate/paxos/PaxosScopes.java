package io.quorate.paxos;

import io.quorate.paxos.core.PaxosBug;
import io.quorate.paxos.core.PaxosCore;
import io.quorate.paxos.core.PaxosMessage;
import io.quorate.paxos.core.PaxosMessage.Accept;
import io.quorate.paxos.core.PaxosMessage.Prepare;
import io.quorate.paxos.core.PaxosMessage.Promise;
import io.quorate.paxos.core.SearchedPaxos;
import io.quorate.paxos.core.TamperedCore;
import io.quorate.runtime.CoreFactory;
import io.quorate.testkit.search.Prologue;
import io.quorate.testkit.search.Search;
import io.quorate.testkit.search.SearchBounds;

/** The searches that the tests run. */
public final class PaxosScopes {

    private static final Prologue LEADER =
            Prologue.NONE.election(1).delivery(1, 2, Prepare.class).delivery(2, 1, Promise.class);

    /** The start of a search, and its bounds. */
    // Prologues and bounds are immutable, though nothing says so to the compiler.
    @SuppressWarnings("ImmutableEnumChecker")
    enum Scope {
        /** A bit of everything. The last step multiplies the states, so it is left to the soak run. */
        FAULTS(
                Prologue.NONE,
                PaxosSearch.FAULTS_BOUNDS.withSteps(
                        PaxosSearch.FAULTS_BOUNDS.steps() - (Boolean.getBoolean("quorate.soak") ? 0 : 1))),
        /** Two elections and a command, and many steps. */
        LONG(Prologue.NONE, SearchBounds.NONE.withSteps(11).withElections(2).withProposals(1)),
        /** Elections that go wrong. */
        ELECTIONS(
                Prologue.NONE,
                SearchBounds.NONE
                        .withSteps(7)
                        .withElections(2)
                        .withProposals(0)
                        .withCrashes(1)
                        .withSlowSyncs(1)),
        /** Node 1 leads, and another one may. */
        SUCCESSION(
                LEADER,
                SearchBounds.NONE
                        .withSteps(7)
                        .withElections(1)
                        .withPulses(1)
                        .withProposals(1)
                        .withSlowSyncs(1)),
        /** Node 1 led, and its proposal is only on its own disk; node 2 leads. */
        FORK(
                LEADER.proposal(1)
                        .election(2)
                        .delivery(2, 3, Prepare.class)
                        .delivery(3, 2, Promise.class)
                        .delivery(2, 3, Accept.class),
                SearchBounds.NONE.withSteps(7).withElections(1).withPulses(1).withProposals(1));

        private final Prologue prologue;
        private final SearchBounds bounds;

        Scope(Prologue prologue, SearchBounds bounds) {
            this.prologue = prologue;
            this.bounds = bounds;
        }
    }

    private PaxosScopes() {}

    static Search<PaxosMessage, ?> of(Scope scope, PaxosBug bug) {
        CoreFactory<PaxosMessage> cores =
                bug == PaxosBug.NONE ? context -> new PaxosCore(context, SearchedPaxos.CONFIG) : tampered(bug);
        return Search.of(new SearchedPaxos(cores, new PaxosCodec()), scope.bounds, scope.prologue);
    }

    static CoreFactory<PaxosMessage> tampered(PaxosBug bug) {
        return context -> new TamperedCore(context, SearchedPaxos.CONFIG, voters -> "majority", bug);
    }
}
