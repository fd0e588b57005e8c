package io.quorate.transport.thrift;

import io.quorate.api.Envelope;
import io.quorate.transport.net.NetSettings;
import io.quorate.transport.net.SendQueue;
import org.apache.thrift.TConfiguration;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TCompactProtocol;
import org.apache.thrift.protocol.TProtocol;
import org.apache.thrift.transport.TMemoryInputTransport;

/** The size limits of the protocol, and a decoder that enforces them. */
final class Wire {

    /** The size limit for a handshake frame in either direction, and for the called side's keep-alives. */
    static final int HELLO_BYTES_MAX = 1_024;

    /** The most envelopes in one batch, and the most elements in any other Thrift container. */
    static final int ITEMS_MAX = SendQueue.BATCH_ENVELOPES_MAX;

    /** An upper bound for the encoded size of an envelope, not counting its payload. */
    static final int ITEM_BYTES_MAX = 32;

    /**
     * An upper bound for the bytes that a batch adds to its envelopes, and also for the bytes that a Thrift message
     * adds to its batch.
     */
    private static final int MESSAGE_BYTES_MAX = 64;

    /** How deep unknown fields may be nested. */
    private static final int DEPTH_MAX = 16;

    private Wire() {}

    /** The size of the largest encoded batch, given the largest payload. */
    static int batchBytesMax(int payloadBytesMax) {
        return (int) Math.min(
                Integer.MAX_VALUE - 4 * MESSAGE_BYTES_MAX,
                Math.max(NetSettings.BATCH_BYTES_MAX, (long) payloadBytesMax + ITEM_BYTES_MAX) + MESSAGE_BYTES_MAX);
    }

    /** The size of the largest frame after the handshake, given the largest payload. */
    static int frameBytesMax(int payloadBytesMax) {
        return batchBytesMax(payloadBytesMax) + MESSAGE_BYTES_MAX;
    }

    /** An upper bound for the encoded size of {@code envelope} in a batch. */
    static int itemBytesMax(Envelope envelope) {
        return envelope.payload().size() + ITEM_BYTES_MAX;
    }

    /** A decoder for {@code bytes} that rejects any length field which exceeds their size. */
    static TProtocol reader(byte[] bytes) throws TException {
        TConfiguration bounds = new TConfiguration(bytes.length, bytes.length, DEPTH_MAX);
        return new TCompactProtocol(new TMemoryInputTransport(bounds, bytes), bytes.length, ITEMS_MAX);
    }
}
