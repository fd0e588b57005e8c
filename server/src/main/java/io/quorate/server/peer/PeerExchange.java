package io.quorate.server.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.kv.KvException;
import io.quorate.kv.state.BoundedCall;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.runtime.peer.Founder;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.Version;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.peer.v1.NodeInfoRequest;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import io.quorate.support.ReservedGroups;
import jakarta.inject.Singleton;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls each connected peer for its {@link NodeInfo} once a second, and answers the peers' polls. Only the scheduler's
 * thread uses this state.
 *
 * <p>Invariant: a response counts only if its request was sent over the present connection, and is newer than the
 * request of the last accepted response. So a delayed or duplicated message never brings back an old clock reading, or
 * the features of a build that the peer no longer runs.
 */
@Singleton
@Replicated
public final class PeerExchange implements NodeService {
    private static final Logger LOG = LoggerFactory.getLogger(PeerExchange.class);

    private static final long PERIOD_MILLIS = 1_000;

    /**
     * The poll interval while a peer is down or has just connected. It is short, because program calls wait until the
     * peer has reported which programs it has.
     */
    private static final long SHORT_PERIOD_MILLIS = 200;

    /**
     * The number of polls at the short interval after which a peer that does not answer is polled at the normal
     * interval.
     */
    private static final int SHORT_POLLS_MAX = 10;

    /** How long the changes of replicas are gathered for one announcement. */
    private static final long ANNOUNCEMENT_MILLIS = 10;

    /** The reading of a clock counts only if the poll took less. A queue would make it seem behind. */
    private static final long CLOCK_POLL_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    /** The polls over one connection to a peer. */
    private static final class Polls {
        final long connection;
        long acceptedId;
        long sentId;
        long sentNanos;
        int sent;
        boolean answered;

        /** When the recent requests were sent, by their IDs. */
        final Map<Long, Long> recent = new HashMap<>();

        Polls(long connection, long lastId) {
            this.connection = connection;
            this.acceptedId = lastId;
            this.sentId = lastId;
        }

        void forgetOld(long nowNanos) {
            recent.values().removeIf(nanos -> nowNanos - nanos > CLOCK_POLL_NANOS_MAX);
        }

        boolean isNew() {
            return !answered && sent < SHORT_POLLS_MAX;
        }
    }

    private final Transport transport;
    private final PeerSender sender;
    private final PeerDirectory directory;
    private final List<NodeInfoPart> parts;
    private final Scheduler scheduler;
    private final Map<NodeId, Polls> polls = new HashMap<>();
    private long lastId;

    public PeerExchange(
            NodeConfig config,
            Transport transport,
            PeerDirectory directory,
            List<NodeInfoPart> parts,
            Scheduler scheduler) {
        this.transport = transport;
        this.sender = new PeerSender(config, transport);
        this.directory = directory;
        this.parts = parts;
        this.scheduler = scheduler;
        // Starts above the request IDs of an earlier boot, whose responses may still be in
        // flight.
        this.lastId = scheduler.wallMillis() << 10;
        if (transport instanceof HistoryGate gate) {
            gate.addSignOfOldRelease(PeerExchange::isOfOldRelease);
        }
        transport.listen(
                ReservedGroups.NODE_INFO,
                EnvelopeListener.prompt((channel, envelope) -> scheduler.after(0, () -> receive(envelope))));
    }

    /** Every node since 0.6.0 has the {@link BoundedCall}, whatever its settings. */
    static boolean isOfOldRelease(Envelope envelope) {
        if (envelope.group() != ReservedGroups.NODE_INFO || envelope.kind() != PeerSender.RESPONSE) {
            return false;
        }
        try {
            NodeInfo info = NodeInfo.parseFrom(envelope.payload().asByteBuffer());
            return !Features.of(info.getFeatures()).has(BoundedCall.ID);
        } catch (InvalidProtocolBufferException | KvException e) {
            // The listener reports it.
            return false;
        }
    }

    @Override
    public void start() {
        directory.onNewConnection(() -> scheduler.after(0, this::pollNewConnections));
        RecurringTask announcement = new RecurringTask(scheduler, PERIOD_MILLIS, this::announceChange);
        directory.onChange(() -> announcement.runWithin(ANNOUNCEMENT_MILLIS));
        scheduler.after(0, this::pollAll);
    }

    private CompletionStage<Long> announceChange() {
        transport.links().stream()
                .filter(PeerLink::connected)
                .forEach(link -> request(link.peer(), pollsOf(link), true));
        return RecurringTask.againAfter(RecurringTask.IDLE);
    }

    private void pollAll() {
        boolean settled = false;
        try {
            // Without a history, no poll gets through, and the short ones would be used up.
            if (transport instanceof Founder node && !node.isFounded()) {
                return;
            }
            List<PeerLink> links = transport.links();
            polls.keySet().retainAll(links.stream().map(PeerLink::peer).toList());
            links.forEach(this::poll);
            settled = links.stream().allMatch(link -> link.connected() && !isUrgent(link));
        } finally {
            scheduler.after(settled ? PERIOD_MILLIS : SHORT_PERIOD_MILLIS, this::pollAll);
        }
    }

    private void poll(PeerLink link) {
        if (!link.connected()) {
            return;
        }
        Polls peer = pollsOf(link);
        long sinceMillis = TimeUnit.NANOSECONDS.toMillis(scheduler.nanoTime() - peer.sentNanos);
        if (isUrgent(link) || sinceMillis >= PERIOD_MILLIS - SHORT_PERIOD_MILLIS / 2) {
            request(link.peer(), peer, false);
        }
    }

    /** A peer whose disk is about to be full is polled as often as a new one. */
    private boolean isUrgent(PeerLink link) {
        return pollsOf(link).isNew() || directory.isDiskTight(link.peer());
    }

    private Polls pollsOf(PeerLink link) {
        Polls peer = polls.get(link.peer());
        if (peer == null || peer.connection != link.connects()) {
            if (peer != null) {
                directory.forgetFeatures(link.peer());
            }
            peer = new Polls(link.connects(), lastId);
            polls.put(link.peer(), peer);
        }
        return peer;
    }

    private void request(NodeId to, Polls peer, boolean hasChanged) {
        peer.sent++;
        peer.sentId = ++lastId;
        peer.sentNanos = scheduler.nanoTime();
        peer.forgetOld(peer.sentNanos);
        peer.recent.put(lastId, peer.sentNanos);
        sender.send(
                ReservedGroups.NODE_INFO,
                to,
                PeerSender.REQUEST,
                NodeInfoRequest.newBuilder()
                        .setId(lastId)
                        .setChanged(hasChanged)
                        .build()
                        .toByteArray());
    }

    private void receive(Envelope envelope) {
        ByteBuffer payload = envelope.payload().asByteBuffer();
        try {
            if (envelope.kind() == PeerSender.REQUEST) {
                respond(envelope.from(), NodeInfoRequest.parseFrom(payload));
            } else if (envelope.kind() == PeerSender.RESPONSE) {
                accept(envelope.from(), NodeInfo.parseFrom(payload));
            }
        } catch (InvalidProtocolBufferException | KvException e) {
            LOG.warn("node {} sent an unreadable description: {}", envelope.from(), e.getMessage());
        }
    }

    private void respond(NodeId peer, NodeInfoRequest request) {
        NodeInfo.Builder info = NodeInfo.newBuilder()
                .setRequestId(request.getId())
                .setBuild(Version.TEXT)
                .setFeatures(directory.ownFeatures().toMessage())
                .setCarriedBytesMax(transport.carriedBytesMax())
                .setClockMillis(scheduler.wallMillis());
        directory.describeSelf(info);
        parts.forEach(part -> part.addTo(info));
        sender.send(
                ReservedGroups.NODE_INFO,
                peer,
                PeerSender.RESPONSE,
                info.build().toByteArray());
        // The requester may just have restarted.
        pollNewConnections();
        Polls over = polls.get(peer);
        if (request.getChanged() && over != null) {
            request(peer, over, false);
        }
    }

    /** Polls over each new connection at once, instead of at the next poll interval. */
    private void pollNewConnections() {
        for (PeerLink link : transport.links()) {
            if (link.connected() && pollsOf(link).sent == 0) {
                poll(link);
            }
        }
    }

    private void accept(NodeId from, NodeInfo info) {
        Polls peer = polls.get(from);
        if (peer != null && info.getRequestId() > peer.acceptedId && info.getRequestId() <= peer.sentId) {
            peer.forgetOld(scheduler.nanoTime());
            boolean isPrompt = peer.recent.containsKey(info.getRequestId());
            directory.record(
                    from,
                    peer.connection,
                    isPrompt ? info : info.toBuilder().clearClockMillis().build());
            peer.acceptedId = info.getRequestId();
            peer.answered = true;
        }
    }
}
