package io.quorate.runtime.host;

import io.quorate.api.Capability;
import io.quorate.api.EngineEvent;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.runtime.CoreStatus;
import io.quorate.runtime.Effects;
import io.quorate.runtime.Input;
import io.quorate.runtime.host.loop.Loop;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Gives the core the round trips that the transport measures: the one to each member, and the longest to a voter, which
 * its timeouts follow. Reports an election timeout that is too short for the longest. Used on the loop lane.
 *
 * @param <M> the core's messages
 */
final class RoundTrip<M> {

    /** Timeouts follow a round trip up to this length. A longer one is a queue, or is left to the back-off. */
    private static final long FOLLOWED_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /** The engines' default, which works with every round trip that is followed. */
    private static final long USUAL_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** For how many polls in a row a timeout must be too short before that is reported. */
    private static final int REPORT_POLLS = 20;

    private final Supplier<List<PeerLink>> links;
    private final ToLongFunction<PeerLink> lengthNanos;
    private final Loop<M> loop;
    private final Effects<M> effects;
    private final long tickNanos;
    private final long timeoutNanos;
    private final boolean hasLeases;
    private final Map<NodeId, Integer> peerTicks = new TreeMap<>();
    private long untilPollNanos;
    private volatile int ticks;
    private int tooShortPolls;

    /**
     * @param lengthNanos the round trip by which the core sizes a link's window
     * @param electionTicks the configured election timeout; 0 if it is unknown
     */
    RoundTrip(
            EngineSpec<M> spec,
            Supplier<List<PeerLink>> links,
            ToLongFunction<PeerLink> lengthNanos,
            Loop<M> loop,
            Effects<M> effects,
            int electionTicks) {
        this.links = links;
        this.lengthNanos = lengthNanos;
        this.loop = loop;
        this.effects = effects;
        this.tickNanos = spec.tick().toNanos();
        this.timeoutNanos = electionTicks * tickNanos;
        this.hasLeases = spec.capabilities().contains(Capability.LEASE_READ);
    }

    /** The longest round trip to a voter. Any thread may call this. */
    int ticks() {
        return ticks;
    }

    void onTicks(long count, CoreStatus status) {
        untilPollNanos -= count * tickNanos;
        if (untilPollNanos > 0) {
            return;
        }
        untilPollNanos = POLL_NANOS;
        List<NodeId> voters = status.membership().voters();
        PeerLink longest = null;
        for (PeerLink link : links.get()) {
            if (link.connected() && status.membership().contains(link.peer())) {
                followPeer(link);
            }
            if (link.connected()
                    && voters.contains(link.peer())
                    && (longest == null || link.roundTripNanos() > longest.roundTripNanos())) {
                longest = link;
            }
        }
        if (longest != null) {
            follow(longest);
            report(longest, status);
        }
    }

    private int ticksOf(long nanos) {
        return (int) (Math.min(nanos, FOLLOWED_NANOS_MAX) / tickNanos);
    }

    /**
     * A link that is in use and has no round trip may be of any length, since a transport need not measure it. The core
     * then gets the longest one, and goes by the times of its own replies.
     */
    private void followPeer(PeerLink link) {
        boolean isUnknown = link.roundTripNanos() == 0 && link.sent() > 0;
        int measured = ticksOf(isUnknown ? FOLLOWED_NANOS_MAX : lengthNanos.applyAsLong(link));
        if (measured != peerTicks.getOrDefault(link.peer(), 0)) {
            peerTicks.put(link.peer(), measured);
            loop.step(new Input.PeerRoundTrip<>(link.peer(), measured));
        }
    }

    private void follow(PeerLink longest) {
        int measured = ticksOf(longest.roundTripNanos());
        if (measured != ticks) {
            ticks = measured;
            loop.step(new Input.RoundTrip<>(ticks));
        }
    }

    private void report(PeerLink longest, CoreStatus status) {
        if (!isTooShortFor(longest.roundTripNanos())) {
            if (tooShortPolls >= REPORT_POLLS) {
                effects.event(
                        EngineEvent.Kind.TIMEOUT_SUFFICIENT,
                        status.decided(),
                        "the election timeout suits the round trips again");
            }
            tooShortPolls = 0;
        } else if (tooShortPolls < REPORT_POLLS && ++tooShortPolls == REPORT_POLLS) {
            effects.event(
                    EngineEvent.Kind.TIMEOUT_TOO_SHORT,
                    status.decided(),
                    "the election timeout of "
                            + TimeUnit.NANOSECONDS.toMillis(timeoutNanos)
                            + " ms is too short for "
                            + (hasLeases ? "leases over " : "")
                            + "the round trip of "
                            + TimeUnit.NANOSECONDS.toMillis(longest.roundTripNanos())
                            + " ms to node "
                            + longest.peer());
        }
    }

    /** A lease never follows the round trip, so it needs a configured timeout that is long enough. */
    private boolean isTooShortFor(long nanos) {
        boolean isCovered = !hasLeases && timeoutNanos >= USUAL_TIMEOUT_NANOS && nanos <= FOLLOWED_NANOS_MAX;
        return timeoutNanos > 0 && 2 * nanos > timeoutNanos && !isCovered;
    }
}
