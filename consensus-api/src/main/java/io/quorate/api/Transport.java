package io.quorate.api;

import io.quorate.api.internal.TransferBudget;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Moves envelopes between the nodes of a cluster, without interpreting their payloads.
 *
 * <p>Envelopes may be lost, duplicated and reordered, but never altered: sender and receiver never share bytes, and a
 * damaged envelope is dropped. An envelope is delivered on a thread of the transport, never on the stack of
 * {@link #send}.
 *
 * <p>Lifecycle: created, listeners registered, {@link #start started} once, {@link #close closed} once. Every method
 * can be called by any thread.
 */
public interface Transport extends AutoCloseable {

    /**
     * Delivers the envelopes for {@code group} to {@code listener}, on threads of the transport; calls for the same
     * sender and channel never overlap. Envelopes for a group without a listener are dropped and counted.
     *
     * @throws IllegalStateException if the group has a listener
     */
    void listen(int group, EnvelopeListener listener);

    /** Stops deliveries to a group. When this returns, its listener is no longer being called. */
    void unlisten(int group);

    /**
     * Listens at its own address and connects to its peers. Unreachable peers do not fail the start; the transport
     * keeps retrying them.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if it cannot listen; the message contains the
     *     address
     */
    void start();

    /** The listening address, with the actual port. Before the start, the configured address. */
    String address();

    /**
     * Accepts an envelope for delivery. Never blocks. The queue of each peer and channel is bounded; envelopes that do
     * not fit are dropped and counted.
     *
     * @return false if the envelope was dropped at once: unknown peer, full queue, not running. True does not guarantee
     *     the delivery
     * @throws ConsensusException with {@link ConsensusError.TooLarge} if the payload exceeds {@link #carriedBytesMax}:
     *     it could never arrive
     * @throws IllegalArgumentException if the envelope names a sender other than this node
     */
    boolean send(Channel channel, Envelope envelope);

    /** The size to which senders limit the payloads that they can split, such as batches. */
    int payloadBytesMax();

    /**
     * The size of the largest payload that can be sent and received; at least {@link #payloadBytesMax}. More lets a
     * node replicate a command that a node with a higher limit has admitted, and lets nodes with different limits work
     * together.
     */
    default int carriedBytesMax() {
        return payloadBytesMax();
    }

    /**
     * The limits that the node's transfers of snapshots share. A transport that wraps another returns that one's. This
     * default limits no rate. Internal.
     *
     * @hidden
     */
    default TransferBudget transfers() {
        return TransferBudget.of(0, TransportLimits.DEFAULT.queueBytesMax());
    }

    /**
     * The longest time between two attempts to connect to a peer that is down. A replica without data listens that long
     * for calls before it bootstraps a group. A transport that wraps another returns that one's.
     */
    default Duration reconnectMax() {
        return Duration.ofSeconds(2);
    }

    /**
     * Why this transport keeps refusing a node that has its cluster's name and is not among its peers, if it does. A
     * replica without data bootstraps no group meanwhile, since that node may have the group's data. A transport that
     * wraps another returns that one's.
     */
    default Optional<String> refusedStranger() {
        return Optional.empty();
    }

    /**
     * Replaces the list of peers. The transport connects to new peers, disconnects from removed ones, and reconnects to
     * those whose address has changed. The list may include this node.
     */
    void updatePeers(List<Member> members);

    /** The status of the links to all peers, in the order of their ids. */
    List<PeerLink> links();

    /** The state of the transport's TLS files. Never blocks. */
    default TlsStatus tls() {
        return TlsStatus.NONE;
    }

    /**
     * Disconnects, within 5 s. When it returns, no listener is being called and no thread, port or buffer is held. Does
     * nothing the second time.
     */
    @Override
    void close();
}
