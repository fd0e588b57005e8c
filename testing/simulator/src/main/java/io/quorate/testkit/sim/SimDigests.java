package io.quorate.testkit.sim;

import io.quorate.api.Bytes;
import io.quorate.api.EngineContext;
import io.quorate.api.StateComparison;
import io.quorate.api.internal.SpoolFolder;
import io.quorate.runtime.digest.Digests;
import io.quorate.runtime.generation.ServingLane;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import io.quorate.support.ReservedGroups;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** The comparison of states in a {@link SimProcess}, whose group has no sessions to bring it. */
final class SimDigests {

    private final EngineContext context;
    private final PeerCalls calls;
    private final Digests digests;

    SimDigests(SimProcess process, EngineContext context) {
        Lanes lanes = process.newLanes();
        this.context = context;
        this.calls = new PeerCalls(
                new PeerCalls.Route(context.cluster(), context.self(), context.transport(), ReservedGroups.CALLS + 1),
                lanes,
                context.seed());
        this.digests = new Digests(
                new Digests.Parts(
                        context,
                        context.stateMachine(),
                        SpoolFolder.NONE,
                        lanes,
                        calls,
                        () -> ServingLane.of(process.group().engine()),
                        Duration.ofDays(1),
                        () -> process.group().engine().status(),
                        () -> ServingLane.snapshotOf(process.group().engine()),
                        process::ended),
                () -> Bytes.EMPTY);
    }

    /** The context for the engine. */
    EngineContext context() {
        return context.withStateMachine(digests.stateMachine());
    }

    void start() {
        digests.start(0);
        calls.start();
    }

    CompletionStage<StateComparison> compare() {
        return digests.compare();
    }
}
