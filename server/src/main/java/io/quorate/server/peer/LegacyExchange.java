package io.quorate.server.peer;

import com.google.common.primitives.Longs;
import com.google.protobuf.InvalidProtocolBufferException;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.ReservedGroups;
import io.quorate.api.Transport;
import io.quorate.kv.KvException;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.DigestsReply;
import io.quorate.kv.v1.DigestsRequest;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.NodeWide;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.nio.BufferUnderflowException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the {@link PeerDirectory} for peers whose build sends no {@link NodeInfo}, and answers
 * their requests. Such a build has one message each for its programs, clock and client address, and
 * reports its disk and digests at its client port. Only the scheduler's thread uses this state.
 */
@Singleton
@NodeWide
@Replicated
public final class LegacyExchange {
    private static final Logger LOG = LoggerFactory.getLogger(LegacyExchange.class);

    /**
     * A peer that ignores this many requests for its list of programs, while it sends other
     * messages, is assumed to run an old build that does not support programs.
     */
    static final int IGNORED_MAX = 8;

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final List<Integer> GROUPS =
            List.of(
                    ReservedGroups.LEGACY_PROGRAMS,
                    ReservedGroups.LEGACY_CLOCKS,
                    ReservedGroups.LEGACY_ADDRESSES);

    /** A peer that has not answered with a {@link NodeInfo} over its present connection. */
    private static final class Peer {
        final long connection;
        long received;
        int ignored;
        boolean sentPrograms;
        CompletableFuture<?> clientPortPoll = CompletableFuture.completedFuture(null);

        Peer(PeerLink link) {
            this.connection = link.connects();
            this.received = link.received();
        }
    }

    private final PeerSender sender;
    private final ConsensusEngine engine;
    private final PeerDirectory directory;
    private final PeerConnections connections;
    private final Scheduler scheduler;
    private final Map<NodeId, Peer> peers = new HashMap<>();

    public LegacyExchange(
            NodeConfig config,
            Transport transport,
            ConsensusEngine engine,
            PeerDirectory directory,
            PeerConnections connections,
            Scheduler scheduler) {
        this.sender = new PeerSender(config, transport);
        this.engine = engine;
        this.directory = directory;
        this.connections = connections;
        this.scheduler = scheduler;
        for (int group : GROUPS) {
            transport.listen(
                    group,
                    EnvelopeListener.prompt(
                            (channel, envelope) -> scheduler.after(0, () -> receive(envelope))));
        }
    }

    /** Polls a connected peer that has not answered the request for its {@link NodeInfo}. */
    void poll(PeerLink link) {
        Peer peer =
                peers.compute(
                        link.peer(),
                        (id, known) ->
                                known == null || known.connection != link.connects()
                                        ? new Peer(link)
                                        : known);
        if (!peer.sentPrograms
                && link.received() > peer.received
                && ++peer.ignored == IGNORED_MAX) {
            record(link.peer(), peer, NodeInfo.newBuilder().setFeatures(Features.NONE.toMessage()));
        }
        peer.received = link.received();
        GROUPS.forEach(group -> send(group, link.peer(), PeerSender.REQUEST));
        if (peer.clientPortPoll.isDone()) {
            engine.status()
                    .membership()
                    .member(link.peer())
                    .map(directory::clientAddress)
                    .filter(address -> !address.isEmpty())
                    .ifPresent(address -> pollClientPort(link.peer(), peer, address));
        }
    }

    /**
     * Forgets a disconnected peer, and any assumption that it runs an old build that does not
     * support programs. That assumption rests on unanswered requests, which may only have been
     * lost, and a peer that is down cannot correct it.
     */
    void disconnected(NodeId id) {
        peers.remove(id);
        if (directory.features(id).equals(Optional.of(Features.NONE))) {
            directory.forgetFeatures(id);
        }
    }

    /** Ignores the legacy messages of a peer from now on, since it has sent a {@link NodeInfo}. */
    void superseded(NodeId id) {
        peers.remove(id);
    }

    private void pollClientPort(NodeId id, Peer peer, String address) {
        peer.clientPortPoll =
                connections
                        .call(
                                address,
                                KvMethod.STATUS,
                                StatusRequest.getDefaultInstance(),
                                TIMEOUT_NANOS)
                        .thenCombine(
                                connections
                                        .call(
                                                address,
                                                KvMethod.DIGESTS,
                                                DigestsRequest.getDefaultInstance(),
                                                TIMEOUT_NANOS)
                                        .exceptionally(
                                                refused -> DigestsReply.getDefaultInstance()),
                                LegacyExchange::describe)
                        .thenAccept(info -> scheduler.after(0, () -> record(id, peer, info)));
    }

    private static NodeInfo.Builder describe(StatusReply status, DigestsReply digests) {
        NodeInfo.Builder info =
                NodeInfo.newBuilder()
                        .setBuild(status.getVersion())
                        .setDiskFull(status.getDiskFull());
        digests.getDigestsList()
                .forEach(each -> info.putDigests(each.getPosition(), each.getDigest()));
        return info;
    }

    private void record(NodeId id, Peer peer, NodeInfo.Builder info) {
        if (peers.get(id) == peer) {
            directory.record(id, peer.connection, info.build());
        }
    }

    /**
     * Records what a peer's message reports (its programs, its clock or its client addresses), and
     * responds if the message is a request. A request carries the sender's own report, just as a
     * response does.
     */
    private void receive(Envelope envelope) {
        Peer peer = peers.get(envelope.from());
        try {
            NodeInfo.Builder info = decode(envelope);
            if (peer != null) {
                record(envelope.from(), peer, info);
                peer.sentPrograms |= info.hasFeatures();
            }
        } catch (InvalidProtocolBufferException | KvException | BufferUnderflowException e) {
            LOG.warn("node {} sent an unreadable message: {}", envelope.from(), e.toString());
            return;
        }
        if (envelope.kind() == PeerSender.REQUEST) {
            send(envelope.group(), envelope.from(), PeerSender.RESPONSE);
        }
    }

    private static NodeInfo.Builder decode(Envelope envelope)
            throws InvalidProtocolBufferException {
        NodeInfo.Builder info = NodeInfo.newBuilder();
        Bytes payload = envelope.payload();
        return switch (envelope.group()) {
            case ReservedGroups.LEGACY_PROGRAMS ->
                    info.setFeatures(
                            Features.of(StatusReply.parseFrom(payload.asByteBuffer())).toMessage());
            case ReservedGroups.LEGACY_CLOCKS ->
                    info.setClockMillis(payload.asByteBuffer().getLong());
            default -> info.setClientAddress(payload.toUtf8());
        };
    }

    private void send(int group, NodeId to, int kind) {
        byte[] payload =
                switch (group) {
                    case ReservedGroups.LEGACY_PROGRAMS ->
                            directory
                                    .ownFeatures()
                                    .addTo(StatusReply.newBuilder())
                                    .build()
                                    .toByteArray();
                    case ReservedGroups.LEGACY_CLOCKS -> Longs.toByteArray(scheduler.wallMillis());
                    default ->
                            directory
                                    .clientAddress(sender.config().self())
                                    .getBytes(StandardCharsets.UTF_8);
                };
        sender.send(group, to, kind, payload);
    }
}
