package io.quorate.testkit.submit;

import io.quorate.api.ConsensusError;
import io.quorate.api.Position;
import io.quorate.api.ReadResult;
import io.quorate.runtime.session.ReplicaSessions;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.submit.Executions.Step;
import org.jspecify.annotations.Nullable;

/** The client of one process that reads at the positions of all clients, and follows the feed. */
final class PositionReader {
    private static final double MOVE_SHARE = 0.05;
    private static final double READ_SHARE = 0.3;

    private final SimHost host;
    private final ReplicaSessions sessions;
    private final Requests requests;
    private final PositionCheck check;
    private final FeedReaders<Step> feeds;
    private final SimRandom random;
    private FeedReaders<Step>.@Nullable Reader reader;
    private int pending;

    PositionReader(
            SimHost host, ReplicaSessions sessions, Requests requests, PositionCheck check, FeedReaders<Step> feeds) {
        this.host = host;
        this.sessions = sessions;
        this.requests = requests;
        this.check = check;
        this.feeds = feeds;
        this.random = host.random("positions");
    }

    void act() {
        if (reader == null || (!host.haveFaultsStopped() && random.chance(MOVE_SHARE))) {
            if (reader != null) {
                reader.cancel();
            }
            reader = feeds.follow(host, sessions, this::reached, random);
        }
        if (!host.haveFaultsStopped() && random.chance(READ_SHARE)) {
            readAt(requests.latestPosition());
        }
    }

    private Step reached() {
        return Step.after(sessions.stateMachine().lastApplied());
    }

    private void readAt(Position position) {
        pending++;
        sessions.positions().await(position).thenAccept(result -> {
            pending--;
            if (result instanceof ReadResult.Ready) {
                sessions.positions()
                        .query(this::reached, Runnable::run)
                        .thenAccept(state -> check.onRead(position, state));
            } else if (((ReadResult.Refused) result).error() instanceof ConsensusError.Mismatch refusal) {
                host.fail("a position of the group is refused: " + refusal);
            }
        });
    }

    /** Whether all reads have ended, and the feed has brought all that clients know of. */
    boolean isDone() {
        return pending == 0 && reader != null && reader.hasPassed(requests.latestPosition());
    }
}
