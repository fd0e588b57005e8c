package io.quorate.testkit.submit;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineContext;
import io.quorate.api.StateMachine;
import io.quorate.runtime.feed.FeedFolder;
import io.quorate.runtime.feed.FeedPeers;
import io.quorate.runtime.feed.FeedSpace;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.session.ReplicaSessions;
import io.quorate.support.ReservedGroups;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimServer;
import io.quorate.testkit.submit.Executions.Step;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A process whose feed is on its simulated disk. Unless the world damages disks, it must have every event once the
 * faults have stopped.
 */
final class FeedOnDisk implements SimServer.Instance {
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The simulated group has calls of its own. */
    private static final int CALLS = ReservedGroups.CALLS + 1;

    private final SimHost host;
    private final ReplicaSessions sessions;
    private final SubmittingProcess process;
    private final FeedReaders<Step> feeds;
    private final PeerCalls calls;
    private final StateMachine machine;
    private FeedReaders<Step>.@Nullable Reader reader;

    FeedOnDisk(
            SimHost host,
            EngineContext context,
            ReplicaSessions sessions,
            SubmittingProcess process,
            FeedReaders<Step> feeds) {
        this.host = host;
        this.sessions = sessions;
        this.process = process;
        this.feeds = feeds;
        this.calls = new PeerCalls(
                new PeerCalls.Route(context.cluster(), host.id(), host.transport(), CALLS),
                host.lanes(),
                context.seed());
        sessions.keepFeedIn(new FeedFolder(host::folder, new FeedSpace(), () -> List.of("sim"), host::worldMillis));
        this.machine = sessions.feed().guard(process.machine());
    }

    @Override
    public StateMachine machine() {
        return machine;
    }

    @Override
    public void start(ConsensusEngine engine) {
        process.start(engine);
        sessions.feed()
                .connect(
                        new FeedPeers(
                                host.id(), () -> engine.status().membership(), calls, host.lanes(), host.transport()),
                        engine.status().snapshotPosition());
        calls.start();
        if (Stream.of(Fault.DISK_ERROR, Fault.BIT_ROT, Fault.AMNESIA, Fault.DISGUISE)
                .noneMatch(host::has)) {
            process.alsoAwait(latest -> reader != null && reader.hasPassed(latest));
            readAllAfterFaults(engine);
        }
    }

    private void readAllAfterFaults(ConsensusEngine engine) {
        if (host.haveFaultsStopped() && engine.status().membership().contains(host.id())) {
            reader = feeds.requireWhole(host, sessions, () -> Step.after(machine.lastApplied()), host.random("whole"));
        } else {
            host.after(CHECK_NANOS, () -> readAllAfterFaults(engine));
        }
    }
}
