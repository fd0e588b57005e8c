package io.quorate.api;

import java.util.Optional;

/**
 * The status of the link to a peer. Counts are since the start of the transport.
 *
 * @param peer the peer
 * @param address the address that this node connects to
 * @param connected whether there is a connection to it with a completed handshake
 * @param sent the number of envelopes passed to the network
 * @param sentBytes the total size of their payloads
 * @param batches the number of network writes that carried them
 * @param encodedBytes the size of the batches before compression, including the transport's own overhead, but not that
 *     of HTTP, TLS and TCP
 * @param wireBytes the size of the batches as they were sent, after any compression
 * @param received the number of envelopes from the peer that were delivered
 * @param receivedBytes the total size of their payloads
 * @param dropped the number of envelopes to or from the peer that were dropped
 * @param queued the number of envelopes waiting to be sent
 * @param connects the number of connections so far
 * @param roundTripNanos the round-trip time of a ping on the channel for messages: the shortest of the last three, so
 *     that only a lasting queue adds to it. Timeouts follow it; 0 if unknown
 * @param problem why it is not connected, if known
 * @param lostMillis how long ago the connection was lost; -1 while connected, and if there was no connection since the
 *     start
 */
public record PeerLink(
        NodeId peer,
        String address,
        boolean connected,
        long sent,
        long sentBytes,
        long batches,
        long encodedBytes,
        long wireBytes,
        long received,
        long receivedBytes,
        long dropped,
        int queued,
        long connects,
        long roundTripNanos,
        Optional<String> problem,
        long lostMillis) {

    /**
     * A transport puts these words into the {@link #problem} of a link that carries small packets and loses large ones.
     * The replica then has the concern {@code large-packets-lost}.
     */
    public static final String WRONG_MTU = "a wrong MTU is a likely cause";

    /** This status, for a link whose peer is refused for {@code reason}. */
    public PeerLink refused(String reason) {
        return new PeerLink(
                peer,
                address,
                false,
                sent,
                sentBytes,
                batches,
                encodedBytes,
                wireBytes,
                received,
                receivedBytes,
                dropped,
                queued,
                connects,
                roundTripNanos,
                Optional.of(reason),
                lostMillis);
    }

    /** The average number of envelopes in a batch; 0 if none was sent. */
    public double envelopesPerBatch() {
        return batches == 0 ? 0 : (double) sent / batches;
    }

    /** The size after compression divided by the size before it; 1 without compression. */
    public double compressionRatio() {
        return encodedBytes == 0 ? 1 : (double) wireBytes / encodedBytes;
    }
}
