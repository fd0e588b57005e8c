package io.quorate.runtime.host.link;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.EngineStatus;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import io.quorate.runtime.CoreStatus;
import io.quorate.runtime.Input;
import io.quorate.runtime.ProtocolCore;
import io.quorate.runtime.host.loop.Loop;
import io.quorate.runtime.host.loop.NodeContact;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Keeps a leader and a member from taking each other for dead while the core's messages wait behind large ones. The
 * leader probes a member that has been silent for half an election timeout, and the member answers; both use both
 * channels. Used on the loop lane.
 *
 * <p>Invariant: the probes of one silence end, so they cannot keep a leader whose messages never arrive.
 *
 * @param <M> the core's messages
 */
public final class LivenessProbes<M> {

    /** For how many election timeouts a silent member is probed. */
    private static final int TIMEOUTS_MAX = 60;

    private static final int PROBES_PER_TIMEOUT = 5;

    /** For how many election timeouts the contact between the nodes stands in for the probes. */
    private static final int STEADY_TIMEOUTS_MAX = 2;

    private final Function<NodeId, NodeContact> nodeContact;
    private final ProtocolCore<M> core;
    private final Loop<M> loop;
    private final Outbox<M> outbox;
    private final int electionTicks;

    /** When each peer's last probe or answer arrived. */
    private final Map<NodeId, Long> aliveTicks = new TreeMap<>();

    private record Skipped(long heardTick, long ticks) {}

    /** For the peers that were down while the core skipped ticks. */
    private final Map<NodeId, Skipped> skipped = new TreeMap<>();

    private long now;

    /** No probe is due before this tick. */
    private long dueTick;

    private long leadingSinceTick;

    /** @param electionTicks the configured election timeout; 0 for no probes */
    public LivenessProbes(
            ProtocolCore<M> core,
            Loop<M> loop,
            Outbox<M> outbox,
            int electionTicks,
            Function<NodeId, NodeContact> nodeContact) {
        this.nodeContact = nodeContact;
        this.core = core;
        this.loop = loop;
        this.outbox = outbox;
        this.electionTicks = electionTicks;
    }

    public void onTicks(long count) {
        now += count;
    }

    /** Sends the probes that are due. Called after the last input of each batch. */
    public void probe(boolean isLeading) {
        if (!isLeading) {
            leadingSinceTick = now;
            return;
        }
        if (now < dueTick || electionTicks == 0) {
            return;
        }
        CoreStatus status = core.status();
        if (!status.leading()) {
            // It has stepped down in this batch. A probe in the new epoch would end its election.
            return;
        }
        long untilDue = electionTicks / 2;
        for (EngineStatus.Peer peer : status.peers()) {
            long silentTicks = peer.sinceContactMillis() < 0 ? now - leadingSinceTick : peer.sinceContactMillis();
            if (silentTicks <= electionTicks / 2) {
                untilDue = Math.min(untilDue, electionTicks / 2 - silentTicks);
            } else if (silentTicks <= (long) TIMEOUTS_MAX * electionTicks) {
                untilDue = Math.min(untilDue, electionTicks / PROBES_PER_TIMEOUT);
                probe(peer.id(), silentTicks, status.epoch());
            }
        }
        dueTick = now + untilDue + 1;
    }

    private void probe(NodeId peer, long silentTicks, long epoch) {
        NodeContact contact = nodeContact.apply(peer);
        if (contact == NodeContact.STEADY && silentTicks <= (long) STEADY_TIMEOUTS_MAX * electionTicks) {
            // Its replica has not answered, so the status keeps showing the silence.
            loop.step(new Input.PeerAlive<>(peer));
        } else if (contact != NodeContact.DOWN) {
            send(peer, HostMessages.PROBE, epoch);
        }
    }

    /**
     * Handles a probe or an answer, and returns whether it is an answer that {@link #announce} has sent in this node's
     * epoch.
     */
    public boolean onMessage(Envelope envelope) {
        CoreStatus status = core.status();
        boolean isAnswer = envelope.kind() == HostMessages.PROBE_ANSWER;
        if (electionTicks == 0 || status.epoch() != HostMessages.readLiveness(envelope.payload())) {
            return false;
        }
        if (status.leading() != isAnswer) {
            return isAnswer;
        }
        aliveTicks.put(envelope.from(), now);
        loop.step(new Input.PeerAlive<>(envelope.from()));
        if (!isAnswer) {
            send(envelope.from(), HostMessages.PROBE_ANSWER, status.epoch());
        }
        return false;
    }

    /** Tells another follower that this node has lost the leader, by an answer to no probe. */
    void announce(NodeId to, long epoch) {
        outbox.send(Channel.MESSAGES, to, HostMessages.PROBE_ANSWER, HostMessages.liveness(epoch));
    }

    /** The ticks since a peer's last sign of life, given those since its core's last message, or -1 for none. */
    public long silentTicks(EngineStatus.Peer peer) {
        if (peer.sinceContactMillis() < 0) {
            return peer.sinceContactMillis();
        }
        long heardTick = heardTick(peer);
        return now - heardTick + skippedSince(peer.id(), heardTick);
    }

    /** Adds ticks that the core skips to the silence of a peer that is down, which must keep growing. */
    public void onSkipped(EngineStatus.Peer down, long count) {
        long heardTick = heardTick(down);
        skipped.put(down.id(), new Skipped(heardTick, skippedSince(down.id(), heardTick) + count));
    }

    private long heardTick(EngineStatus.Peer peer) {
        return Math.max(now - peer.sinceContactMillis(), aliveTicks.getOrDefault(peer.id(), Long.MIN_VALUE));
    }

    private long skippedSince(NodeId peer, long heardTick) {
        Skipped known = skipped.get(peer);
        return known != null && known.heardTick == heardTick ? known.ticks : 0;
    }

    private void send(NodeId to, int kind, long epoch) {
        Bytes payload = HostMessages.liveness(epoch);
        outbox.send(Channel.BULK, to, kind, payload);
        outbox.send(Channel.MESSAGES, to, kind, payload);
    }
}
