package io.quorate.testkit.race;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The scenario in which the speed of engines is compared: load, network, disks and failures.
 *
 * @param nodes the number of nodes
 * @param voters how many of them vote at the beginning, from node 1 on; the others know the voters, but receive nothing
 *     before they become members
 * @param length how long clients of the leader send commands
 * @param commandEvery the time between two commands, unless {@link Load#outstanding} is set
 * @param readsAt the node at which clients read, once a millisecond; the results are then those of reads instead of
 *     commands; 0 for no reads
 * @param loss the share of messages that are lost
 * @param linkNanos for each node, from node 1 on, the latency of a message to or from it; a message between two nodes
 *     takes the higher of their latencies, unless {@code links} has round trips
 * @param syncNanos by node: the time that its disk takes to sync
 * @param happenings events during the run
 */
public record Course(
        int nodes,
        int voters,
        Duration length,
        Duration commandEvery,
        int readsAt,
        double loss,
        List<Long> linkNanos,
        List<Long> syncNanos,
        List<Happening> happenings,
        Load load,
        Links links) {

    /** The time between two ticks of a core. */
    public static final Duration TICK = Duration.ofMillis(10);

    /**
     * The commands.
     *
     * @param commandBytes the size of each
     * @param outstanding how many are always in flight; 0 to send them at even intervals
     */
    public record Load(int commandBytes, int outstanding) {}

    /**
     * The links, which keep the order of messages, as TCP does.
     *
     * @param roundTripNanos for each node, the round trip to each; empty to go by {@link Course#linkNanos}
     * @param bytesPerSecond what each link carries in each direction; 0 for no limit
     */
    public record Links(List<List<Long>> roundTripNanos, long bytesPerSecond) {}

    /** A scheduled event at the node with this number; 0 stands for the leader at that time. */
    public record Happening(Duration at, What what, int node) {}

    /** The kinds of event. */
    public enum What {
        /** The process dies, and its connections close. Its data stays. */
        DIES,
        /** The process starts again. */
        STARTS,
        /** The leader is asked to replace all voters by the other nodes. */
        REPLACES,
        /** The machine fails for good, and closes no connection. */
        FALLS_SILENT
    }

    public Course {
        linkNanos = List.copyOf(linkNanos);
        syncNanos = List.copyOf(syncNanos);
        happenings = List.copyOf(happenings);
    }

    /** A scenario with commands of 100 bytes at even intervals, and links without a limit. */
    public Course(
            int nodes,
            int voters,
            Duration length,
            Duration commandEvery,
            int readsAt,
            double loss,
            List<Long> linkNanos,
            List<Long> syncNanos,
            List<Happening> happenings) {
        this(
                nodes,
                voters,
                length,
                commandEvery,
                readsAt,
                loss,
                linkNanos,
                syncNanos,
                happenings,
                new Load(100, 0),
                new Links(List.of(), 0));
    }

    /**
     * A scenario with a link latency of 1 ms, a sync time of 1 ms, one command per millisecond for 10 s, and no events.
     */
    public static Course of(int nodes) {
        List<Long> millis = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            millis.add(1_000_000L);
        }
        return new Course(nodes, nodes, Duration.ofSeconds(10), Duration.ofMillis(1), 0, 0, millis, millis, List.of());
    }

    /** The same scenario, with loss of messages. */
    public Course losing(double part) {
        return with(readsAt, part, linkNanos, syncNanos, happenings);
    }

    /** The same scenario, with another latency to and from these nodes. */
    public Course far(long millis, int... numbers) {
        List<Long> changed = changed(linkNanos, millis, numbers);
        return with(readsAt, loss, changed, syncNanos, happenings);
    }

    /** The same scenario, with another sync time of the disks of these nodes. */
    public Course slowDisks(long millis, int... numbers) {
        List<Long> changed = changed(syncNanos, millis, numbers);
        return with(readsAt, loss, linkNanos, changed, happenings);
    }

    private static List<Long> changed(List<Long> all, long millis, int... numbers) {
        List<Long> changed = new ArrayList<>(all);
        for (int number : numbers) {
            changed.set(number - 1, Duration.ofMillis(millis).toNanos());
        }
        return changed;
    }

    /** The same scenario, with one more event. */
    public Course then(long atMillis, What what, int node) {
        List<Happening> more = new ArrayList<>(happenings);
        more.add(new Happening(Duration.ofMillis(atMillis), what, node));
        return with(readsAt, loss, linkNanos, syncNanos, more);
    }

    /** The same scenario, with clients that read at this node. */
    public Course reading(int node) {
        return with(node, loss, linkNanos, syncNanos, happenings);
    }

    /** The same scenario, in which only nodes 1 to {@code first} are voters at the beginning. */
    public Course voting(int first) {
        return new Course(
                nodes, first, length, commandEvery, readsAt, loss, linkNanos, syncNanos, happenings, load, links);
    }

    /** The same scenario, with another length and another time between commands. */
    public Course lasting(Duration newLength, Duration newCommandEvery) {
        return new Course(
                nodes,
                voters,
                newLength,
                newCommandEvery,
                readsAt,
                loss,
                linkNanos,
                syncNanos,
                happenings,
                load,
                links);
    }

    /** The same scenario, with other commands. */
    public Course loaded(Load newLoad) {
        return with(newLoad, links, syncNanos);
    }

    /** The same scenario, with other links, and for each node another time of a sync. */
    public Course on(Links newLinks, List<Long> newSyncNanos) {
        return with(load, newLinks, newSyncNanos);
    }

    /** For each node, the round trip to each. */
    List<List<Long>> roundTripNanos() {
        return links.roundTripNanos().isEmpty()
                ? linkNanos.stream()
                        .map(from -> linkNanos.stream()
                                .map(to -> 2 * Math.max(from, to))
                                .toList())
                        .toList()
                : links.roundTripNanos();
    }

    private Course with(Load newLoad, Links newLinks, List<Long> newSyncNanos) {
        return new Course(
                nodes,
                voters,
                length,
                commandEvery,
                readsAt,
                loss,
                linkNanos,
                newSyncNanos,
                happenings,
                newLoad,
                newLinks);
    }

    private Course with(
            int newReadsAt,
            double newLoss,
            List<Long> newLinkNanos,
            List<Long> newSyncNanos,
            List<Happening> newHappenings) {
        return new Course(
                nodes,
                voters,
                length,
                commandEvery,
                newReadsAt,
                newLoss,
                newLinkNanos,
                newSyncNanos,
                newHappenings,
                load,
                links);
    }
}
