package io.quorate.testkit.sim;

import io.quorate.api.Channel;
import io.quorate.api.TransportLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongBiFunction;
import java.util.stream.Stream;

/**
 * Links as TCP makes them. Each has a delay and a bandwidth, which its two connections share fairly. A connection keeps
 * order and has a bounded buffer, and loses envelopes only when that is full or when it breaks. A cut holds bytes back,
 * until the keep-alive timeout breaks the connection.
 */
final class SimLinks {

    private static final long MILLI = 1_000_000;
    private static final long DRAWN_BUFFER_BYTES = 8 << 20;
    private static final int SEGMENT_BYTES = 16 << 10;
    private static final long KEEPALIVE_TIMEOUT_NANOS = 5_000 * MILLI;

    /** Smaller envelopes do not count as payload. */
    private static final int PAYLOAD_BYTES_MIN = 1 << 10;

    /** The two ends of the links. */
    interface Ends {
        boolean isCut(int from, int to);

        /** Until when a paused machine reads nothing. */
        long reachableFrom(int machine);

        /** Tells a machine that its connections to another have closed, and cannot be reopened. */
        void onPeerDown(int machine, int peer);
    }

    private static final class Transfer {
        final int bytes;
        final Runnable delivery;
        int left;
        long arrival;

        Transfer(int bytes, Runnable delivery) {
            this.bytes = bytes;
            this.delivery = delivery;
            this.left = bytes;
        }
    }

    private static final class Connection {
        final ArrayDeque<Transfer> unsent = new ArrayDeque<>();
        final ArrayDeque<Transfer> inFlight = new ArrayDeque<>();
        long unsentBytes;

        void dropUnsent() {
            unsent.clear();
            unsentBytes = 0;
        }
    }

    /** One direction between two machines. */
    private final class Link {
        final int from;
        final int to;
        final List<Connection> connections = List.of(new Connection(), new Connection());
        long delayNanos;
        long bytesPerSecondMax = Long.MAX_VALUE;
        int turn;
        boolean isSending;
        long closedUntil;
        long stalledNanos;
        long payloadBytes;

        Link(int from, int to, long delayNanos) {
            this.from = from;
            this.to = to;
            this.delayNanos = delayNanos;
        }

        Connection connection(Channel channel) {
            return connections.get(channel == Channel.BULK ? 1 : 0);
        }

        long queueNanos(Channel channel) {
            return connection(channel).unsentBytes * 1_000L * MILLI / Math.min(bytesPerSecond, bytesPerSecondMax);
        }

        /** Sends the next segment, of each connection in turn. */
        void sendNext() {
            turn = connections.get(1 - turn).unsent.isEmpty() ? turn : 1 - turn;
            Connection connection = connections.get(turn);
            Transfer next = connection.unsent.peek();
            isSending = next != null;
            if (next == null) {
                return;
            }
            if (ends.isCut(from, to)) {
                stall();
                return;
            }
            stalledNanos = 0;
            int bytes = Math.min(SEGMENT_BYTES, next.left);
            long nanos = 1 + bytes * 1_000L * MILLI / Math.min(bytesPerSecond, bytesPerSecondMax);
            next.left -= bytes;
            if (next.left == 0) {
                connection.unsentBytes -= connection.unsent.remove().bytes;
                connection.inFlight.add(next);
                payloadBytes += next.bytes >= PAYLOAD_BYTES_MIN ? next.bytes : 0;
                bulkBytes += turn == 1 && next.bytes >= PAYLOAD_BYTES_MIN ? next.bytes : 0;
                next.arrival = world.timeline.now() + nanos + delayNanos;
                world.timeline.at(next.arrival, () -> deliver(connection));
            }
            world.timeline.after(nanos, this::sendNext);
        }

        private void stall() {
            stalledNanos += 50 * MILLI;
            if (stalledNanos > KEEPALIVE_TIMEOUT_NANOS) {
                close(0);
            }
            world.timeline.after(50 * MILLI, this::sendNext);
        }

        private void deliver(Connection connection) {
            if (ends.reachableFrom(to) > world.timeline.now()) {
                world.timeline.at(ends.reachableFrom(to), () -> deliver(connection));
                return;
            }
            Transfer first = connection.inFlight.peek();
            if (first != null && first.arrival <= world.timeline.now()) {
                connection.inFlight.remove().delivery.run();
            }
        }

        /** Breaks the connections. They reopen after this time and a handshake. */
        void close(long nanos) {
            for (Connection connection : connections) {
                connection.dropUnsent();
                connection.inFlight.clear();
            }
            stalledNanos = 0;
            closedUntil = world.timeline.now() + nanos + 4 * delayNanos;
        }
    }

    private final World world;
    private final Ends ends;
    private final int machines;
    private final long roundTripNanosMax;
    private final long bytesPerSecond;
    private final long bufferBytes;
    private final List<Link> links = new ArrayList<>();
    private boolean isMeasured = true;
    private boolean measuresQueues;
    private long bulkBytes;

    /** @param delayNanos the delay between two machines; asked once, with the lower index first */
    private SimLinks(
            World world,
            int machines,
            Ends ends,
            long roundTripNanosMax,
            ToLongBiFunction<Integer, Integer> delayNanos,
            long bytesPerSecond,
            long bufferBytes) {
        this.world = world;
        this.ends = ends;
        this.machines = machines;
        this.roundTripNanosMax = roundTripNanosMax;
        this.bytesPerSecond = bytesPerSecond;
        this.bufferBytes = bufferBytes;
        for (int from = 0; from < machines; from++) {
            for (int to = 0; to < machines; to++) {
                long delay = to < from ? link(to, from).delayNanos : delayNanos.applyAsLong(from, to);
                links.add(new Link(from, to, delay));
            }
        }
    }

    /** Draws round trips of 0.1 to 600 ms, and a bandwidth of 1 Mbit/s to 1 Gbit/s. */
    static SimLinks drawn(World world, int machines, Ends ends) {
        SimRandom random = world.random.split("links");
        long roundTripMax =
                random.chance(0.5) ? random.between(50 * MILLI, 600 * MILLI) : (MILLI / 10) << random.below(10);
        long bytesPerSecond = 125_000L << random.below(11);
        double spread = random.chance(0.5) ? 0 : 0.9;
        return new SimLinks(
                world,
                machines,
                ends,
                roundTripMax,
                (from, to) -> (long) (roundTripMax * (1 - spread * random.nextDouble()) / 2),
                bytesPerSecond,
                DRAWN_BUFFER_BYTES);
    }

    /** Links with the given round trips and bandwidth, and the queues of a real transport. */
    static SimLinks given(World world, Ends ends, List<List<Long>> roundTripNanos, long bytesPerSecond) {
        return new SimLinks(
                world,
                roundTripNanos.size(),
                ends,
                roundTripNanos.stream().flatMap(List::stream).max(Long::compare).orElseThrow(),
                (from, to) -> roundTripNanos.get(from).get(to) / 2,
                bytesPerSecond,
                TransportLimits.DEFAULT.queueBytesMax());
    }

    private Link link(int from, int to) {
        return links.get(from * machines + to);
    }

    long roundTripNanosMax() {
        return roundTripNanosMax;
    }

    /** Moves a machine away, for good. {@link #roundTripNanosMax} stays that of the others. */
    void lengthen(int machine, long roundTripNanos) {
        linksOf(machine).forEach(link -> link.delayNanos += roundTripNanos / 2);
    }

    /** Limits the bandwidth of a machine's links, for good. */
    void throttle(int machine, long bytesPerSecondMax) {
        linksOf(machine).forEach(link -> link.bytesPerSecondMax = bytesPerSecondMax);
    }

    private Stream<Link> linksOf(int machine) {
        return links.stream().filter(link -> (link.from == machine) != (link.to == machine));
    }

    /** The time that this many bytes occupy a link. */
    long nanosFor(long bytes) {
        return bytes * 1_000L * MILLI / bytesPerSecond;
    }

    /** The round trip that a transport reports. */
    long measuredNanos(int from, int to) {
        long queueNanos = measuresQueues
                ? link(from, to).queueNanos(Channel.MESSAGES) + link(to, from).queueNanos(Channel.MESSAGES)
                : 0;
        return isMeasured ? 2 * link(from, to).delayNanos + queueNanos : 0;
    }

    /** Whether the transports report round trips from now on. */
    void measure(boolean on) {
        isMeasured = on;
    }

    /** Whether the reported round trips include the queues, as those of real pings may. */
    void measureQueues(boolean on) {
        measuresQueues = on;
    }

    /** The bytes of large envelopes that all links have carried. */
    long payloadBytes() {
        return links.stream().mapToLong(link -> link.payloadBytes).sum();
    }

    /** The part of {@link #payloadBytes} that was sent on the channel for bulk data. */
    long bulkBytes() {
        return bulkBytes;
    }

    /** How long what waits on one channel before the links of a machine will occupy them. */
    long queueNanos(int machine, Channel channel) {
        return linksOf(machine).mapToLong(link -> link.queueNanos(channel)).sum();
    }

    /** Queues an envelope, and returns false if its connection is closed or its buffer is full. */
    boolean send(int from, int to, Channel channel, int bytes, Runnable delivery) {
        Link link = link(from, to);
        Connection connection = link.connection(channel);
        if (world.timeline.now() < link.closedUntil || connection.unsentBytes > bufferBytes) {
            return false;
        }
        connection.unsent.add(new Transfer(bytes, delivery));
        connection.unsentBytes += bytes;
        if (!link.isSending) {
            link.sendNext();
        }
        return true;
    }

    /**
     * Resets the connections between two machines, and refuses new ones for this long. Unless that is 0, each takes the
     * other for down.
     */
    void reset(int a, int b, long refusedNanos) {

        link(a, b).close(refusedNanos);
        link(b, a).close(refusedNanos);
        if (refusedNanos > 0) {
            reportDown(a, b);
            reportDown(b, a);
        }
    }

    /** Closes the connections of a machine whose process has ended. What it has sent still arrives. */
    void onProcessEnded(int machine) {
        for (int peer = 0; peer < machines; peer++) {
            if (peer != machine) {
                link(machine, peer).connections.forEach(Connection::dropUnsent);
                link(peer, machine).close(0);
                reportDown(peer, machine);
            }
        }
    }

    /** The close travels to the machine, and its attempt to reconnect there and back. */
    private void reportDown(int observer, int down) {
        if (!ends.isCut(observer, down) && !ends.isCut(down, observer)) {
            world.timeline.after(MILLI + 3 * link(observer, down).delayNanos, () -> ends.onPeerDown(observer, down));
        }
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT, "round trips up to %.1f ms, %d Mbit/s", roundTripNanosMax / 1e6, bytesPerSecond / 125_000);
    }
}
