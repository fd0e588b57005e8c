package io.quorate.runtime.dual;

import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Which of two transports carries the envelopes for one peer. Thread-safe.
 *
 * <p>Invariant: the route leaves a link only when that is not connected. So envelopes keep their order while a
 * connection lasts. Those that wait at a link which is still connecting may arrive after later ones, as
 * {@link Transport} allows: to wait for that link could take a whole timeout.
 */
final class Route {

    private final Transport main;
    private final Transport second;
    private final LongAdder dropped = new LongAdder();

    private volatile Transport chosen;
    private volatile boolean isConnected;

    /** The transport over which the peer has sent last. */
    private volatile Transport heardOver;

    /** The connection that the route has used last: its transport, and its number there. */
    private @Nullable Transport usedTransport;

    private long usedConnection;
    private long connects;

    /** The number of the newest look at the links that the route has followed. */
    private long followedLook;

    Route(Transport main, Transport second) {
        this.main = main;
        this.second = second;
        this.chosen = main;
        this.heardOver = main;
    }

    Transport transport() {
        return chosen;
    }

    boolean isConnected() {
        return isConnected;
    }

    /**
     * How many connections the route has used. Callers take a new number as the sign that envelopes may have been lost,
     * so it follows the route, and not the idle link.
     */
    synchronized long connects() {
        return connects;
    }

    void onHeard(Transport over) {
        heardOver = over;
    }

    boolean wasLastHeardOver(Transport transport) {
        return heardOver.equals(transport);
    }

    synchronized boolean isOlderThan(long look) {
        return followedLook < look;
    }

    void onDropped() {
        dropped.increment();
    }

    /**
     * Follows the status of the two links, and returns them as one.
     *
     * @param look numbers the looks at the links as they begin. One that a later look has overtaken changes nothing, or
     *     it could hide a loss that the later one has seen
     * @param atSecond null if the peer has no second address
     */
    synchronized PeerLink follow(long look, PeerLink atMain, @Nullable PeerLink atSecond) {
        if (isOlderThan(look)) {
            followedLook = look;
            chosen = choose(atMain.connected(), atSecond != null && atSecond.connected());
            use(chosenOf(atMain, atSecond));
        }
        return merge(chosenOf(atMain, atSecond), atMain, atSecond);
    }

    private PeerLink chosenOf(PeerLink atMain, @Nullable PeerLink atSecond) {
        return atSecond == null || chosen.equals(main) ? atMain : atSecond;
    }

    private void use(PeerLink used) {
        isConnected = used.connected();
        if (isConnected && (!chosen.equals(usedTransport) || used.connects() > usedConnection)) {
            usedTransport = chosen;
            usedConnection = used.connects();
            connects++;
        }
    }

    /** Without a connection, the one that is likely to come is the one that the peer has opened. */
    private Transport choose(boolean hasMain, boolean hasSecond) {
        if (hasMain != hasSecond) {
            return hasMain ? main : second;
        }
        return hasMain ? chosen : heardOver;
    }

    private PeerLink merge(PeerLink used, PeerLink atMain, @Nullable PeerLink atSecond) {
        return new PeerLink(
                atMain.peer(),
                atMain.address(),
                used.connected(),
                sum(PeerLink::sent, atMain, atSecond),
                sum(PeerLink::sentBytes, atMain, atSecond),
                sum(PeerLink::batches, atMain, atSecond),
                sum(PeerLink::encodedBytes, atMain, atSecond),
                sum(PeerLink::wireBytes, atMain, atSecond),
                sum(PeerLink::received, atMain, atSecond),
                sum(PeerLink::receivedBytes, atMain, atSecond),
                sum(PeerLink::dropped, atMain, atSecond) + dropped.sum(),
                Math.toIntExact(sum(PeerLink::queued, atMain, atSecond)),
                connects,
                used.roundTripNanos(),
                used.connected() ? Optional.empty() : problem(atMain, atSecond),
                used.connected() ? -1 : lostMillis(atMain, atSecond));
    }

    private static long sum(ToLongFunction<PeerLink> count, PeerLink atMain, @Nullable PeerLink atSecond) {
        return count.applyAsLong(atMain) + (atSecond == null ? 0 : count.applyAsLong(atSecond));
    }

    /** Empty while either link is still in its first attempt, which may succeed. */
    private static Optional<String> problem(PeerLink atMain, @Nullable PeerLink atSecond) {
        if (atSecond == null || atMain.problem().isEmpty()) {
            return atMain.problem();
        }
        return atSecond.problem().map(problem -> atMain.problem().get() + "; at its second port: " + problem);
    }

    private static long lostMillis(PeerLink atMain, @Nullable PeerLink atSecond) {
        long ofSecond = atSecond == null ? -1 : atSecond.lostMillis();
        long later = Math.min(atMain.lostMillis(), ofSecond);
        return later >= 0 ? later : Math.max(atMain.lostMillis(), ofSecond);
    }
}
