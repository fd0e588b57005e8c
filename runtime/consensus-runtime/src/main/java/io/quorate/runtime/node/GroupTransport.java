package io.quorate.runtime.node;

import io.quorate.api.Channel;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.TlsStatus;
import io.quorate.api.Transport;
import io.quorate.api.internal.TransferBudget;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.host.EngineHold;
import io.quorate.runtime.peer.Founder;
import io.quorate.support.ReservedGroups;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The node's transport as one group sees it. Its envelopes travel as {@link GroupFrame}s, and its members are added to
 * those of the other groups.
 */
final class GroupTransport implements Transport, EngineHold, Founder {

    /** Callbacks to the group. */
    interface Owner extends EngineHold, Founder {
        EngineStatus status();

        /** As in the status, but cheap enough for each message. */
        long decided();

        /** Called before an envelope goes to the engine. */
        void onEngineMessage();

        /** Called when the group sends a submitted command or its outcome. */
        void onSubmit();

        /** Runs a listener that may block. */
        void runBlocking(Runnable delivery);
    }

    private final int group;
    private final Transport shared;
    private final int frameBytesMax;
    private final PeerNodes peers;
    private final PeerAdmission admission;
    private final Owner owner;
    private final LongSupplier applied;
    private volatile @Nullable EnvelopeListener engine;
    private volatile @Nullable EnvelopeListener submit;
    private volatile @Nullable EnvelopeListener calls;

    /** The nodes that the engines want to reach, with former members. Guarded by this. */
    private List<Member> wanted = List.of();

    /** Those of them that the node connects to for this group. Guarded by this. */
    private List<Member> members = List.of();

    private volatile boolean isClosed;

    GroupTransport(int group, Transport shared, PeerNodes peers, PeerAdmission admission, Owner owner) {
        this.group = group;
        this.shared = shared;
        this.frameBytesMax = shared.carriedBytesMax();
        this.peers = peers;
        this.admission = admission;
        this.owner = owner;
        this.applied = () -> owner.status().applied();
    }

    /** Delivers a frame of this group, on a thread of the transport. */
    void deliver(Channel channel, Envelope outer, GroupMessage message) {
        GroupFrame frame = message.frame();
        Invariant.check(frame.group() == group, "group %d gets a message of group %d", group, frame.group());
        int number = innerNumber(message.target());
        EnvelopeListener listener = listenerOf(number);
        if (listener == null || !admits(outer.from(), frame)) {
            return;
        }
        Envelope inner = new Envelope(
                outer.cluster(),
                number,
                message.generation(),
                outer.from(),
                outer.to(),
                message.kind(),
                frame.message());
        if (number == group) {
            owner.onEngineMessage();
        }
        if (listener.isPrompt()) {
            listener.onEnvelope(channel, inner);
        } else {
            owner.runBlocking(() -> listener.onEnvelope(channel, inner));
        }
    }

    /** See {@link EnvelopeListener#onPeerDown}. */
    void onPeerDown(NodeId peer) {
        EnvelopeListener listener = engine;
        if (listener != null) {
            listener.onPeerDown(peer);
        }
    }

    private int innerNumber(int outer) {
        return switch (outer) {
            case ReservedGroups.HOSTED_SUBMIT -> ReservedGroups.SUBMIT;
            case ReservedGroups.HOSTED_CALLS -> ReservedGroups.CALLS + group;
            default -> group;
        };
    }

    private static int outerNumber(int inner) {
        if (inner == ReservedGroups.SUBMIT) {
            return ReservedGroups.HOSTED_SUBMIT;
        }
        return inner >= ReservedGroups.CALLS ? ReservedGroups.HOSTED_CALLS : ReservedGroups.HOSTED_ENGINES;
    }

    private @Nullable EnvelopeListener listenerOf(int inner) {
        return switch (outerNumber(inner)) {
            case ReservedGroups.HOSTED_SUBMIT -> submit;
            case ReservedGroups.HOSTED_CALLS -> calls;
            default -> engine;
        };
    }

    private boolean admits(NodeId from, GroupFrame frame) {
        try {
            return admission.admits(from, frame, applied);
        } catch (ConsensusException removedOrLogFailed) {
            return false;
        }
    }

    private boolean maySendTo(NodeId peer) {
        try {
            return admission.maySendTo(peer);
        } catch (ConsensusException removedOrLogFailed) {
            return false;
        }
    }

    @Override
    public boolean send(Channel channel, Envelope inner) {
        if (inner.group() == ReservedGroups.SUBMIT) {
            owner.onSubmit();
        }
        if (isClosed || !(maySendTo(inner.to()) || isCallOfStranger(inner))) {
            return false;
        }
        GroupMessage message = new GroupMessage(
                outerNumber(inner.group()),
                inner.generation(),
                inner.kind(),
                new GroupFrame(group, admission.lineage(), owner.decided(), inner.payload()));
        PeerNode peer = peers.get(inner.to());
        // Those who send calls, bulk data or too much need to know what the transport says.
        if (peer == null
                || channel == Channel.BULK
                || !Bundle.carries(message.target())
                || message.frame().size() > frameBytesMax) {
            return shared.send(channel, message.toEnvelope(inner.cluster(), inner.from(), inner.to()));
        }
        peer.outbox().add(message);
        return true;
    }

    /** A removed member is no peer any more, and still needs an answer to learn that. */
    private boolean isCallOfStranger(Envelope inner) {
        return outerNumber(inner.group()) == ReservedGroups.HOSTED_CALLS && peers.get(inner.to()) == null;
    }

    @Override
    public void listen(int number, EnvelopeListener listener) {
        setListener(number, listener);
    }

    /**
     * Removes the listener, without waiting for a delivery that is under way. The group's listeners refuse late
     * deliveries themselves.
     */
    @Override
    public void unlisten(int number) {
        setListener(number, null);
    }

    private void setListener(int number, @Nullable EnvelopeListener listener) {
        switch (outerNumber(number)) {
            case ReservedGroups.HOSTED_SUBMIT -> submit = listener;
            case ReservedGroups.HOSTED_CALLS -> calls = listener;
            default -> engine = listener;
        }
    }

    @Override
    public synchronized void updatePeers(List<Member> next) {
        wanted = next;
        connect(next);
    }

    /**
     * Drops the former members while a member leads. A replica without a leader may lag, and need any of them. A
     * replica that lags may also be led by a node that it has yet to hear of.
     *
     * @param callers finds a node that has called this one
     */
    synchronized void followMembers(Function<NodeId, Optional<Member>> callers) {
        EngineStatus status = owner.status();
        Membership now = status.membership();
        boolean isLed =
                now.version() > 0 && status.leader().filter(now::contains).isPresent();
        Optional<Member> unknownLeader = status.leader()
                .filter(leader -> wanted.stream().noneMatch(node -> node.id().equals(leader)))
                .flatMap(callers);
        connect(Stream.concat(wanted.stream().filter(node -> !isLed || now.contains(node.id())), unknownLeader.stream())
                .toList());
    }

    private void connect(List<Member> next) {
        if (!isClosed && !next.equals(members)) {
            peers.replaceMembers(members, next);
            members = List.copyOf(next);
        }
    }

    @Override
    public List<PeerLink> links() {
        List<NodeId> own;
        synchronized (this) {
            own = members.stream().map(Member::id).toList();
        }
        return shared.links().stream().filter(link -> own.contains(link.peer())).toList();
    }

    /** Does nothing: the shared transport is started by the node, not by its groups. */
    @Override
    public void start() {}

    @Override
    public String address() {
        return shared.address();
    }

    @Override
    public int payloadBytesMax() {
        return shared.payloadBytesMax() - GroupFrame.HEADER_BYTES;
    }

    @Override
    public TransferBudget transfers() {
        return shared.transfers();
    }

    @Override
    public boolean holdsEngine() {
        return owner.holdsEngine();
    }

    @Override
    public void found() {
        owner.found();
    }

    @Override
    public boolean isFounded() {
        return owner.isFounded();
    }

    @Override
    public Optional<Concern> whyNotFounded() {
        return owner.whyNotFounded();
    }

    @Override
    public int carriedBytesMax() {
        return shared.carriedBytesMax() - GroupFrame.HEADER_BYTES;
    }

    @Override
    public TlsStatus tls() {
        return shared.tls();
    }

    /** Ends the group's use of the transport. */
    @Override
    public synchronized void close() {
        updatePeers(List.of());
        isClosed = true;
        engine = null;
        submit = null;
        calls = null;
    }
}
