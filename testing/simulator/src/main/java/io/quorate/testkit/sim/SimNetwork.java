package io.quorate.testkit.sim;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.support.ReservedGroups;
import io.quorate.testkit.sim.Trace.What;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * The simulated links between all nodes. They deliver a copy of each message after a delay, and may lose, repeat or
 * reorder it, unless the world has {@link SimLinks}.
 */
final class SimNetwork {

    private static final int REMEMBERED = 64;
    private static final long NANOS_PER_BYTE = 10;
    private static final long FAULTLESS_DELAY_NANOS_MAX = 5_000_000;

    private final World world;
    private final SimRandom random;
    private final int nodes;
    private final boolean[] cut;
    private final long[] lastArrival;
    private final List<Packet> remembered = new ArrayList<>();
    private final List<Packet> toRepairs = new ArrayList<>();
    private final Receiver[] receivers;
    private final boolean[] clogged;
    private final List<Packet> held = new ArrayList<>();
    private long packets;
    private long latencyNanos;
    private boolean faultsStopped;

    /** A node, as the network sees it. */
    interface Receiver {
        /** The time until which the node is paused. Arriving messages wait until then. */
        long reachableFrom();

        /** Delivers a message, and returns false if the node is down. */
        boolean receive(Channel channel, Envelope envelope, UUID presented);

        default void onPeerDown(int peer) {}
    }

    /** An envelope on its way, with what its sender would have presented in a handshake. */
    private record Packet(int from, int to, Channel channel, Envelope envelope, UUID presented) {}

    SimNetwork(World world, List<? extends Receiver> receivers) {
        this.world = world;
        this.random = world.random.split("network");
        this.receivers = receivers.toArray(Receiver[]::new);
        this.nodes = receivers.size();
        this.cut = new boolean[nodes * nodes];
        this.clogged = new boolean[nodes];
        this.lastArrival = new long[nodes * nodes];
    }

    static SimNetwork between(World world, List<? extends Computer> machines) {
        return new SimNetwork(world, machines.stream().map(Computer::asReceiver).toList());
    }

    /**
     * Replaces the hostile network with ordered links. In a world that loses messages, their connections are reset and
     * refused at random.
     */
    void useLinks() {
        SimLinks links = SimLinks.drawn(world, nodes, ends());
        world.links = links;
        if (world.swarm.has(Fault.LOSS)) {
            resetAtRandom(links);
        }
    }

    /** Replaces the hostile network with these ordered links. */
    void useLinks(List<List<Long>> roundTripNanos, long bytesPerSecond) {
        world.links = SimLinks.given(world, ends(), roundTripNanos, bytesPerSecond);
    }

    private SimLinks.Ends ends() {
        return new SimLinks.Ends() {
            @Override
            public boolean isCut(int from, int to) {
                return cut[from * nodes + to] || clogged[from] || clogged[to];
            }

            @Override
            public long reachableFrom(int machine) {
                return receivers[machine].reachableFrom();
            }

            @Override
            public void onPeerDown(int machine, int peer) {
                receivers[machine].onPeerDown(peer);
            }
        };
    }

    /** Resets the connections of a node: to one peer, or to all. */
    private void resetAtRandom(SimLinks links) {
        world.timeline.after(random.exponential(world.swarm.partitionEveryNanos), () -> {
            if (faultsStopped) {
                return;
            }
            int node = random.below(nodes);
            int only = random.chance(0.5) ? -1 : random.below(nodes);
            long refusedNanos = random.chance(0.3) ? 0 : random.exponential(world.swarm.downNanos);
            for (int peer = 0; peer < nodes; peer++) {
                if (peer != node && (only < 0 || only == peer)) {
                    links.reset(node, peer, refusedNanos);
                }
            }
            resetAtRandom(links);
        });
    }

    /**
     * Sends an envelope from one machine to another, both given by their indexes. Returns false if its link refuses it.
     */
    boolean send(int from, int to, Channel channel, Envelope envelope, UUID presented) {
        world.stats.count(Metric.MESSAGES_SENT);
        Packet packet = new Packet(from, to, channel, copy(envelope), presented);
        world.trace.record(
                What.SEND, packet.from(), packet.to(), packet.envelope.payload().size());
        if (world.links != null) {
            return world.links.send(from, to, channel, envelope.payload().size(), () -> deliver(packet));
        }
        sendHostile(packet);
        return true;
    }

    private void sendHostile(Packet packet) {
        Swarm swarm = world.swarm;
        if (random.chance(swarm.loss) && !faultsStopped) {
            drop(packet, "lost");
            return;
        }
        transmit(packet);
        if (random.chance(swarm.duplicates) && !faultsStopped) {
            world.stats.count(Metric.MESSAGES_DUPLICATED);
            transmit(packet);
        }
        remember(packet);
        if (random.chance(swarm.replays) && !faultsStopped) {
            world.stats.count(Metric.MESSAGES_REPLAYED);
            transmit(remembered.get(random.below(remembered.size())));
        }
    }

    /** Cuts the link from node {@code from} to node {@code to}, in that direction only, or restores it. */
    void cut(int from, int to, boolean isCut) {
        cut[from * nodes + to] = isCut;
    }

    void heal() {
        Arrays.fill(cut, false);
        Arrays.fill(clogged, false);
        releaseHeld();
    }

    /** Holds back all messages to and from a node, or releases them. */
    void clog(int node, boolean isClogged) {
        clogged[node] = isClogged;
        if (!isClogged) {
            releaseHeld();
        }
    }

    private void releaseHeld() {
        List<Packet> all = new ArrayList<>(held);
        held.clear();
        for (Packet packet : all) {
            long delay = random.exponential(world.swarm.delayNanos);
            world.timeline.after(delay, () -> arrive(packet));
        }
    }

    /** Adds this much to the time that every message travels. */
    void slowDown(long nanos) {
        latencyNanos = nanos;
    }

    /**
     * Replays to a node the messages of its earlier repairs. Repair messages are so rare that the usual random replays
     * would not deliver one during a later repair.
     */
    void replayRepairMessages(int to) {
        if (world.swarm.has(Fault.REPLAY) && !faultsStopped) {
            for (Packet packet : toRepairs) {
                if (packet.to() == to) {
                    world.stats.count(Metric.MESSAGES_REPLAYED);
                    world.timeline.after(random.exponential(world.swarm.delayNanos), () -> transmit(packet));
                }
            }
        }
    }

    /** Stops all faults of the network. */
    void stopFaults() {
        heal();
        faultsStopped = true;
    }

    private void transmit(Packet packet) {
        Swarm swarm = world.swarm;
        int link = packet.from() * nodes + packet.to();
        long delay = swarm.delayNanos + random.exponential(swarm.jitterNanos);
        if (faultsStopped) {
            delay = Math.min(delay, FAULTLESS_DELAY_NANOS_MAX);
        }
        delay += latencyNanos + packet.envelope.payload().size() * NANOS_PER_BYTE;
        long slow = random.exponential(swarm.slowNanos);
        if (random.chance(swarm.slowShare) && !faultsStopped) {
            delay += slow;
        }
        long arrival = world.timeline.now() + delay;
        if (arrival < lastArrival[link]) {
            world.stats.count(Metric.MESSAGES_REORDERED);
        } else {
            lastArrival[link] = arrival;
        }
        world.timeline.at(arrival, () -> arrive(packet));
    }

    private void arrive(Packet packet) {
        int to = packet.to();
        if (clogged[to] || clogged[packet.from()]) {
            held.add(packet);
            return;
        }
        if (cut[packet.from() * nodes + to]) {
            drop(packet, "cut");
            return;
        }
        long reachable = receivers[to].reachableFrom();
        if (reachable > world.timeline.now()) {
            world.timeline.at(reachable, () -> arrive(packet));
            return;
        }
        deliver(packet);
    }

    private void deliver(Packet packet) {
        int to = packet.to();
        world.trace.record(
                What.DELIVER, to, packet.from(), packet.envelope.payload().size());
        if (receivers[to].receive(packet.channel, packet.envelope, packet.presented)) {
            world.stats.count(Metric.MESSAGES_DELIVERED);
        } else {
            drop(packet, "down");
        }
    }

    private void drop(Packet packet, String why) {
        world.stats.count(Metric.MESSAGES_DROPPED);
        world.trace.record(What.DROP, packet.from(), packet.to(), why.length());
        if (world.trace.isEnabled()) {
            world.trace.log(packet.to(), "drop " + why + " from n" + (packet.from() + 1) + " to n" + (packet.to() + 1));
        }
    }

    /** Keeps a sample of messages to replay later: half of them recent, the other half of any age. */
    private void remember(Packet packet) {
        if (packet.envelope.group() == ReservedGroups.REPAIR) {
            toRepairs.add(packet);
            if (toRepairs.size() > REMEMBERED) {
                toRepairs.remove(0);
            }
        }
        packets++;
        double chance = random.nextDouble();
        int place = random.below(REMEMBERED / 2);
        if (remembered.size() < REMEMBERED) {
            remembered.add(packet);
        } else if (chance < 0.05) {
            remembered.set(place, packet);
        } else if (chance > 1 - REMEMBERED / 2.0 / packets) {
            remembered.set(REMEMBERED / 2 + place, packet);
        }
    }

    private static Envelope copy(Envelope envelope) {
        return new Envelope(
                envelope.cluster(),
                envelope.group(),
                envelope.generation(),
                envelope.from(),
                envelope.to(),
                envelope.kind(),
                Bytes.wrap(envelope.payload().toByteArray()));
    }
}
