package io.quorate.simulation.groups;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.runtime.support.PromptListener;
import io.quorate.support.ReservedGroups;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The process's transport, which it may share with the simulation's own engine, with a list of peers of its own. It can
 * make its node behave like one of another {@link Version}.
 */
final class NodeTransport implements Transport {

    /** Which version of the messages between nodes a node sends, and reads from its peers. */
    enum Version {
        CURRENT(Integer.MAX_VALUE),
        /** Such a node loses the rollcalls. */
        OF_0_6_0(1),
        /** Such a node takes no heartbeat for those of the groups, and so skips no ticks. */
        UNKNOWN(0);

        private final int max;

        Version(int max) {
            this.max = max;
        }
    }

    private static final int HEARTBEAT = 0;
    private static final int ADDED = 11;

    private final NodeProcess process;
    private final Transport shared;
    private final Supplier<Version> version;
    private final Predicate<NodeId> isGone;
    private final Map<Integer, Long> receivedMillis = new HashMap<>();

    /** The version in the last heartbeat that the node has handled, for each peer. */
    private final Map<NodeId, Integer> announced = new HashMap<>();

    private final Set<Integer> listening = new TreeSet<>();
    private List<NodeId> peers = List.of();

    /** @param isGone whether a peer's node has ended for good, although its process runs */
    NodeTransport(NodeProcess process, Supplier<Version> version, Predicate<NodeId> isGone) {
        this.process = process;
        this.shared = process.transport();
        this.version = version;
        this.isGone = isGone;
    }

    /** When the last message for a group's engine has arrived; 0 if none has. */
    long receivedMillis(int group) {
        return receivedMillis.getOrDefault(group, 0L);
    }

    @Override
    public void listen(int number, EnvelopeListener listener) {
        listening.add(number);
        PromptListener observed = (channel, envelope, presented) -> {
            if (version.get() == Version.CURRENT || !isRollcall(envelope)) {
                Envelope read = asOfItsRelease(envelope);
                receive(read, () -> listener.onEnvelope(channel, read, presented));
            }
        };
        shared.listen(number, observed);
    }

    private void receive(Envelope envelope, Runnable delivery) {
        engineGroups(envelope)
                .forEach(
                        group -> receivedMillis.put(group, process.worldMillis().getAsLong()));
        if (envelope.group() == ReservedGroups.HOSTED_NODES && envelope.kind() == HEARTBEAT) {
            process.lanes().deliver(delivery, () -> announced.put(envelope.from(), envelope.generation()));
        } else if (envelope.group() == ReservedGroups.HOSTED_BUNDLES) {
            process.lanes().runAs("a bundle", delivery);
        } else {
            delivery.run();
        }
    }

    /** For each message to an engine that an envelope holds, the group. */
    static List<Integer> engineGroups(Envelope envelope) {
        ByteBuffer in = envelope.payload().asByteBuffer();
        if (envelope.group() == ReservedGroups.HOSTED_ENGINES) {
            return List.of((int) in.getChar());
        }
        List<Integer> groups = new ArrayList<>();
        while (envelope.group() == ReservedGroups.HOSTED_BUNDLES && in.hasRemaining()) {
            boolean isForEngine = in.get() == 0;
            // Its kind and its generation come before the size.
            int size = in.position(in.position() + 1 + Integer.BYTES).getInt();
            if (isForEngine) {
                groups.add((int) in.getChar(in.position()));
            }
            in.position(in.position() + size);
        }
        return groups;
    }

    private static boolean isRollcall(Envelope envelope) {
        return envelope.group() == ReservedGroups.HOSTED_NODES && envelope.kind() == ADDED;
    }

    private Envelope asOfItsRelease(Envelope envelope) {
        return envelope.group() == ReservedGroups.HOSTED_NODES
                ? new Envelope(
                        envelope.cluster(),
                        envelope.group(),
                        Math.min(envelope.generation(), version.get().max),
                        envelope.from(),
                        envelope.to(),
                        envelope.kind(),
                        envelope.payload())
                : envelope;
    }

    @Override
    public void unlisten(int number) {
        shared.unlisten(number);
    }

    @Override
    public boolean send(Channel channel, Envelope envelope) {
        if (isRollcall(envelope) && announced.getOrDefault(envelope.to(), 0) < 2) {
            process.violations()
                    .accept("node %s sends node %s a kind of message that it has not announced"
                            .formatted(envelope.from(), envelope.to()));
        }
        if (Set.copyOf(engineGroups(envelope)).size() > 1) {
            process.counts().accept("bundles of several groups");
        }
        return peers.contains(envelope.to()) && shared.send(channel, asOfItsRelease(envelope));
    }

    @Override
    public void updatePeers(List<Member> members) {
        peers = members.stream().map(Member::id).toList();
    }

    @Override
    public List<PeerLink> links() {
        return shared.links().stream()
                .filter(link -> peers.contains(link.peer()) && !isGone.test(link.peer()))
                .toList();
    }

    @Override
    public void start() {}

    @Override
    public String address() {
        return shared.address();
    }

    @Override
    public int payloadBytesMax() {
        return shared.payloadBytesMax();
    }

    @Override
    public Duration reconnectMax() {
        return shared.reconnectMax();
    }

    @Override
    public void close() {
        listening.forEach(this::unlisten);
        peers = List.of();
    }
}
