package io.quorate.transport.thrift;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import io.quorate.api.ClusterId;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import io.quorate.transport.thrift.v1.Packed;
import io.quorate.transport.thrift.v1.PeerService;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TMessage;
import org.apache.thrift.protocol.TMessageType;
import org.apache.thrift.protocol.TProtocol;
import org.apache.thrift.protocol.TProtocolException;

/**
 * Decodes the frames that one sender sends after its handshake. Its memory use is proportional to the size of a frame
 * or, if that is compressed, to the largest batch, even if the content is malicious. Not thread-safe.
 */
final class FrameReader {

    private static final int NAME_SHOWN = 40;

    private final int payloadBytesMax;
    private final BatchReader batches;
    private long ping;

    FrameReader(ClusterId cluster, NodeId from, NodeId to, int payloadBytesMax) {
        this.payloadBytesMax = payloadBytesMax;
        this.batches = new BatchReader(cluster, from, to, payloadBytesMax);
    }

    /**
     * The envelopes in {@code frame}, whose payloads may share its bytes; none if it is a keep-alive.
     *
     * @throws TException if the frame is not a valid call of the protocol
     */
    List<Envelope> read(byte[] frame) throws TException {
        ping = 0;
        TProtocol in = Wire.reader(frame);
        TMessage message = in.readMessageBegin();
        if (message.type != TMessageType.ONEWAY) {
            throw invalid("a message of type " + message.type + " where only oneway calls are allowed");
        }
        switch (message.name) {
            case "beat":
                PeerService.beat_args beat = new PeerService.beat_args();
                beat.read(in);
                ping = beat.asked;
                return List.of();
            case "deliver":
                return batches.argument(in);
            case "deliverPacked":
                PeerService.deliverPacked_args packed = new PeerService.deliverPacked_args();
                packed.read(in);
                return batches.batch(unpack(packed.packed));
            default:
                throw invalid("a call of '" + shown(message.name) + "'");
        }
    }

    /** The ping in the frame that was read last; 0 if it had none. */
    long ping() {
        return ping;
    }

    private static String shown(String name) {
        String text = name.length() > NAME_SHOWN ? name.substring(0, NAME_SHOWN) : name;
        return text.replaceAll("[^A-Za-z0-9_]", "?");
    }

    private TProtocol unpack(Packed packed) throws TException {
        if (packed == null || packed.zstd == null) {
            throw invalid("a compressed batch without content");
        }
        int size = packed.plainBytes;
        if (size < 1 || size > Wire.batchBytesMax(payloadBytesMax)) {
            throw invalid("a compressed batch of "
                    + size
                    + " bytes, where 1 to "
                    + Wire.batchBytesMax(payloadBytesMax)
                    + " are allowed");
        }
        byte[] plain = new byte[size];
        if (Decompressor.unpack(packed.zstd, plain) != size) {
            throw invalid("a compressed batch that does not unpack to its " + size + " bytes");
        }
        return Wire.reader(plain);
    }

    /** A class of its own, so that only a compressed batch loads zstd-jni. */
    private static final class Decompressor {
        private Decompressor() {}

        /**
         * Decompresses into {@code plain}, and returns the size; negative if {@code zstd} is invalid or {@code plain}
         * too small.
         */
        static long unpack(ByteBuffer zstd, byte[] plain) {
            int offset = zstd.arrayOffset() + zstd.position();
            try {
                return Zstd.decompressByteArray(plain, 0, plain.length, zstd.array(), offset, zstd.remaining());
            } catch (ZstdException e) {
                return -1;
            }
        }
    }

    static TException invalid(String problem) {
        return new TProtocolException(TProtocolException.INVALID_DATA, problem);
    }
}
