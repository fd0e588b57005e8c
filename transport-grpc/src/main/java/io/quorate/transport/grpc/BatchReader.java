package io.quorate.transport.grpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Decodes the batches of one sender. Its memory use is proportional to the size of a batch, even if the content is
 * malicious.
 *
 * <p>Unknown fields are skipped, and Protobuf's group fields are rejected. If a field occurs twice, the last value
 * counts. Not thread-safe.
 */
final class BatchReader {

    private final ClusterId cluster;
    private final NodeId from;
    private final NodeId to;
    private final int payloadBytesMax;
    private long ping;

    BatchReader(ClusterId cluster, NodeId from, NodeId to, int payloadBytesMax) {
        this.cluster = cluster;
        this.from = from;
        this.to = to;
        this.payloadBytesMax = payloadBytesMax;
    }

    /**
     * The envelopes in {@code batch}, whose payloads share its bytes.
     *
     * @throws InvalidProtocolBufferException if the bytes are not a valid batch
     */
    List<Envelope> read(byte[] batch) throws InvalidProtocolBufferException {
        try {
            return read(batch, CodedInputStream.newInstance(batch));
        } catch (InvalidProtocolBufferException e) {
            throw e;
        } catch (IOException | IllegalArgumentException e) {
            throw new InvalidProtocolBufferException(String.valueOf(e.getMessage()));
        }
    }

    /** The ID of the ping that the batch read last carried; 0 if it had none. */
    long ping() {
        return ping;
    }

    private List<Envelope> read(byte[] batch, CodedInputStream in) throws IOException {
        ping = 0;
        List<Envelope> envelopes = new ArrayList<>();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (tag == Wire.ASKED_TAG) {
                ping = in.readFixed64();
                continue;
            }
            if (tag != Wire.ITEMS_TAG) {
                skip(in, tag);
                continue;
            }
            if (envelopes.size() == Wire.ITEMS_MAX) {
                throw new IOException("more than " + Wire.ITEMS_MAX + " envelopes");
            }
            int outer = in.pushLimit(in.readRawVarint32());
            envelopes.add(item(batch, in));
            in.popLimit(outer);
        }
        return envelopes;
    }

    private Envelope item(byte[] batch, CodedInputStream in) throws IOException {
        int group = 0;
        int generation = 0;
        int kind = 0;
        Bytes payload = Bytes.EMPTY;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (tag == Wire.GROUP_TAG) {
                group = in.readUInt32();
            } else if (tag == Wire.GENERATION_TAG) {
                generation = in.readUInt32();
            } else if (tag == Wire.KIND_TAG) {
                kind = in.readUInt32();
            } else if (tag == Wire.PAYLOAD_TAG) {
                payload = payload(batch, in);
            } else {
                skip(in, tag);
            }
        }
        return new Envelope(cluster, group, generation, from, to, kind, payload);
    }

    private Bytes payload(byte[] batch, CodedInputStream in) throws IOException {
        int size = in.readRawVarint32();
        if (size < 0 || size > payloadBytesMax) {
            throw new IOException("a payload of "
                    + Integer.toUnsignedString(size)
                    + " bytes exceeds the limit of "
                    + payloadBytesMax);
        }
        int at = in.getTotalBytesRead();
        in.skipRawBytes(size);
        return Bytes.wrap(batch, at, size);
    }

    private static void skip(CodedInputStream in, int tag) throws IOException {
        int type = WireFormat.getTagWireType(tag);
        if (type == WireFormat.WIRETYPE_START_GROUP || type == WireFormat.WIRETYPE_END_GROUP) {
            throw new IOException("a group in a batch");
        }
        in.skipField(tag);
    }

    /** Names the sender, for log messages. */
    @Override
    public String toString() {
        return "node " + from;
    }
}
