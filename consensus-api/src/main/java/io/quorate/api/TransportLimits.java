package io.quorate.api;

/**
 * The limits that every transport enforces.
 *
 * @param payloadBytesMax the size of the largest payload
 * @param queueEnvelopesMax the most envelopes in the send queue of one peer and channel
 * @param queueBytesMax the largest total size of the payloads in that queue
 */
public record TransportLimits(int payloadBytesMax, int queueEnvelopesMax, long queueBytesMax) {

    /** Payloads of up to 8 MiB; queues of 8,192 envelopes with 64 MiB in total. */
    public static final TransportLimits DEFAULT = new TransportLimits(8 << 20, 8_192, 64L << 20);

    public TransportLimits {
        if (payloadBytesMax < 1 || queueEnvelopesMax < 1 || queueBytesMax < payloadBytesMax) {
            throw new IllegalArgumentException(
                    "limits must be positive, and queueBytesMax at least payloadBytesMax: "
                            + payloadBytesMax
                            + ", "
                            + queueEnvelopesMax
                            + ", "
                            + queueBytesMax);
        }
    }
}
