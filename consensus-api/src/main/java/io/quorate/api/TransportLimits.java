package io.quorate.api;

/**
 * The limits that every transport enforces.
 *
 * @param payloadBytesMax the size of the largest payload that this node makes, such as a batch or a forwarded command.
 *     It may differ between nodes if their transport {@linkplain Transport#carriedBytesMax carries} more
 * @param queueEnvelopesMax the most envelopes in the send queue of one peer and channel
 * @param queueBytesMax the largest total size of the payloads in that queue. A transfer of a snapshot has at most three
 *     quarters of that in flight
 */
public record TransportLimits(int payloadBytesMax, int queueEnvelopesMax, long queueBytesMax) {

    /**
     * The payload that the project's transports carry whatever their limits: more than the largest record of a log,
     * with the message around it.
     */
    public static final int CARRIED_BYTES_MAX = 64 << 20;

    /** Payloads of up to 8 MiB; queues of 8,192 envelopes with 64 MiB in total. */
    public static final TransportLimits DEFAULT = new TransportLimits(8 << 20, 8_192, 64L << 20);

    public TransportLimits {
        if (payloadBytesMax < 1 || queueEnvelopesMax < 1 || queueBytesMax < payloadBytesMax) {
            throw new IllegalArgumentException("limits must be positive, and queueBytesMax at least payloadBytesMax: "
                    + payloadBytesMax
                    + ", "
                    + queueEnvelopesMax
                    + ", "
                    + queueBytesMax);
        }
    }

    /**
     * Whether a send queue has room for a payload. One above {@link #payloadBytesMax} might never fit, so it may exceed
     * a queue that is not yet full.
     */
    public boolean queueTakes(int queuedEnvelopes, long queuedBytes, int payloadBytes) {
        return queuedEnvelopes < queueEnvelopesMax
                && queuedBytes + (payloadBytes > payloadBytesMax ? 1 : payloadBytes) <= queueBytesMax;
    }
}
