package io.quorate.server.program;

import com.google.protobuf.InvalidProtocolBufferException;
import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.kv.KvException;
import io.quorate.kv.v1.StatusReply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges the lists of programs between nodes. A node asks each peer after every new connection
 * until it answers, and sends its own list with the question. A peer that sends other messages, but
 * no list, runs a build without programs.
 */
final class ProgramExchange implements EnvelopeListener {

    private static final Logger LOG = LoggerFactory.getLogger(ProgramExchange.class);
    private static final int QUESTION = 0;
    private static final int ANSWER = 1;

    /**
     * After so many rounds in which a peer has sent only other messages, its build counts as old.
     */
    static final int IGNORED_MAX = 8;

    /** The exchange over one connection. */
    private static final class Peer {
        final long connects;
        long received;
        int ignored;
        boolean answered;

        Peer(long connects) {
            this.connects = connects;
        }
    }

    /** Sends a message of this exchange. */
    interface Sender {
        void send(NodeId to, int kind, Bytes payload);
    }

    private final Sender sender;
    private final MemberPrograms members;
    private final Bytes own;
    private final Map<NodeId, Peer> peers = new HashMap<>();

    ProgramExchange(Sender sender, ProgramList own, MemberPrograms members) {
        this.sender = sender;
        this.members = members;
        this.own = Bytes.wrap(own.addTo(StatusReply.newBuilder()).build().toByteArray());
    }

    /**
     * Asks the connected peers that have not answered.
     *
     * @return whether there are peers, and all are connected and have answered
     */
    boolean ask(List<PeerLink> links) {
        boolean isSettled = !links.isEmpty();
        for (PeerLink link : links) {
            isSettled &= link.connected();
            if (link.connected() && owesAnswer(link)) {
                isSettled = false;
                sender.send(link.peer(), QUESTION, own);
            } else if (!link.connected() && members.runsOldBuild(link.peer())) {
                // Lost messages look the same, and a peer that is down cannot correct that.
                members.forget(link.peer());
            }
        }
        return isSettled;
    }

    /**
     * Whether all peers have answered over their present connections, so with their present builds.
     */
    synchronized boolean haveAllAnswered(List<PeerLink> links) {
        return links.stream()
                .allMatch(
                        link -> {
                            Peer peer = peers.get(link.peer());
                            return link.connected()
                                    && peer != null
                                    && peer.connects == link.connects()
                                    && peer.answered;
                        });
    }

    private synchronized boolean owesAnswer(PeerLink link) {
        Peer peer = peers.get(link.peer());
        if (peer == null || peer.connects != link.connects()) {
            if (peer != null) {
                // It may have come back with another build.
                members.forget(link.peer());
            }
            peer = new Peer(link.connects());
            peers.put(link.peer(), peer);
        } else if (!peer.answered
                && link.received() > peer.received
                && ++peer.ignored == IGNORED_MAX) {
            members.told(link.peer(), ProgramList.OLD_BUILD);
        }
        peer.received = link.received();
        return !peer.answered;
    }

    @Override
    public void onEnvelope(Channel channel, Envelope envelope) {
        try {
            heard(
                    envelope,
                    ProgramList.of(StatusReply.parseFrom(envelope.payload().asByteBuffer())));
        } catch (InvalidProtocolBufferException | KvException e) {
            LOG.warn(
                    "node {} sent an unreadable list of programs: {}",
                    envelope.from(),
                    e.getMessage());
            return;
        }
        if (envelope.kind() == QUESTION) {
            sender.send(envelope.from(), ANSWER, own);
        }
    }

    private synchronized void heard(Envelope envelope, ProgramList list) {
        members.told(envelope.from(), list);
        Peer peer = peers.get(envelope.from());
        if (peer != null) {
            peer.ignored = 0;
            // Only an answer proves that the peer has this node's list.
            peer.answered |= envelope.kind() == ANSWER;
        }
    }

    @Override
    public boolean isPrompt() {
        return true;
    }
}
