package io.quorate.server.clock;

import static io.quorate.api.session.ClockReadings.WRONG_MILLIS;

import io.quorate.api.NodeId;
import io.quorate.api.session.ClockReadings;
import io.quorate.api.session.GroupTime;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.status.StatusPart;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this node's clock with those of its peers, and provides the timestamps of proposed
 * commands.
 */
@Singleton
public final class Clocks implements NodeService, StatusPart {
    private static final Logger LOG = LoggerFactory.getLogger(Clocks.class);

    private static final long PERIOD_MILLIS = 5_000;

    private final NodeId self;
    private final VersionedStore store;
    private final PeerDirectory peers;
    private final Scheduler scheduler;
    private final ClockReadings readings;
    private final GroupTime time;

    /** Whether the clock was wrong at the last comparison. Only the scheduler's thread uses it. */
    private boolean wasWrong;

    public Clocks(NodeId self, VersionedStore store, PeerDirectory peers, Scheduler scheduler) {
        this.self = self;
        this.store = store;
        this.peers = peers;
        this.scheduler = scheduler;
        this.readings = new ClockReadings(scheduler::wallMillis, scheduler::nanoTime);
        this.time = new GroupTime(readings, store::timeMillis);
        peers.onClock(
                (peer, millis) -> {
                    readings.record(peer, millis);
                    logChange();
                });
    }

    @Override
    public void start() {
        scheduler.every(PERIOD_MILLIS, time::sample);
    }

    /** The time for a command that this node proposes, in milliseconds since 1970. */
    public long commandMillis() {
        // Until a program was called, the peers may run a build that reports no clock.
        return store.programs().used().isEmpty() ? time.getAsLong() : comparedMillis();
    }

    /**
     * The time against which deadlines are checked. This node's clock counts only once it has been
     * compared with a peer's.
     */
    public long comparedMillis() {
        return awaitsComparison() ? time.continued() : time.getAsLong();
    }

    /**
     * Whether this node has peers, but knows none of their clocks yet. Its own may be wrong, and
     * would expire keys early.
     */
    public boolean awaitsComparison() {
        return !readings.knowsOthers() && peers.isAnyConnected();
    }

    /** How far this node's clock is ahead of the median; empty if too few clocks are known. */
    public OptionalLong aheadMillis() {
        return readings.aheadMillis();
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        long ahead = aheadMillis().orElse(0);
        if (Math.abs(ahead) > WRONG_MILLIS) {
            status.setClockAheadMillis(Math.max(0, ahead))
                    .setClockBehindMillis(Math.max(0, -ahead));
            StatusPart.explain(status, problem(ahead));
        }
    }

    private String problem(long aheadMillis) {
        return "the clock of node "
                + self
                + " is "
                + Math.abs(aheadMillis) / 1_000
                + " s "
                + (aheadMillis > 0 ? "ahead of" : "behind")
                + " those of most nodes: set it right; sessions do not follow it";
    }

    private void logChange() {
        long ahead = aheadMillis().orElse(0);
        boolean isWrong = Math.abs(ahead) > WRONG_MILLIS;
        if (isWrong && !wasWrong) {
            LOG.warn("{}", problem(ahead));
        } else if (wasWrong && !isWrong) {
            LOG.info("the clock of node {} is right again", self);
        }
        wasWrong = isWrong;
    }
}
