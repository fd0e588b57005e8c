package io.quorate.transport.grpc;

import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.quorate.api.Bytes;
import io.quorate.api.Envelope;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/** An outgoing batch. gRPC drains it once, which encodes it directly from the payloads. */
final class BatchStream extends InputStream implements Drainable, KnownLength {

    /** An upper bound for the tags and varints that precede a payload. */
    private static final int HEAD_BYTES_MAX = 40;

    /** Small writes are combined into chunks of this size, because each write to gRPC has a cost. */
    private static final int CHUNK_BYTES = 4 << 10;

    /** The size of the ping field: a tag and a fixed64. */
    private static final int PING_BYTES = 1 + Long.BYTES;

    private final List<Envelope> batch;
    private final long ping;
    private final int size;
    private boolean drained;

    BatchStream(List<Envelope> batch) {
        this(batch, 0);
    }

    /** A batch without envelopes, which carries a ping for the other side to echo. */
    static BatchStream ping(long ping) {
        return new BatchStream(List.of(), ping);
    }

    BatchStream(List<Envelope> batch, long ping) {
        this.batch = batch;
        this.ping = ping;
        int bytes = ping == 0 ? 0 : PING_BYTES;
        for (Envelope envelope : batch) {
            bytes = Math.addExact(bytes, Wire.itemBytes(envelope));
        }
        this.size = bytes;
    }

    @Override
    public int drainTo(OutputStream target) throws IOException {
        byte[] chunk = new byte[Math.max(HEAD_BYTES_MAX, Math.min(size, CHUNK_BYTES))];
        int end = 0;
        for (Envelope envelope : batch) {
            Bytes payload = envelope.payload();
            if (chunk.length - end < HEAD_BYTES_MAX) {
                target.write(chunk, 0, end);
                end = 0;
            }
            end = encodeHead(envelope, chunk, end);
            if (payload.size() <= chunk.length - end) {
                payload.copyTo(chunk, end);
                end += payload.size();
            } else {
                target.write(chunk, 0, end);
                end = 0;
                payload.writeTo(target);
            }
        }
        target.write(chunk, 0, end);
        if (ping != 0) {
            target.write(ByteBuffer.allocate(PING_BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .put((byte) Wire.ASKED_TAG)
                    .putLong(ping)
                    .array());
        }
        drained = true;
        return size;
    }

    /** Encodes everything before the payload's bytes, and returns the index after it. */
    private static int encodeHead(Envelope envelope, byte[] head, int start) {
        int at = varint(head, start, Wire.ITEMS_TAG);
        at = varint(head, at, Wire.itemContentBytes(envelope));
        at = field(head, at, Wire.GROUP_TAG, envelope.group());
        at = field(head, at, Wire.GENERATION_TAG, envelope.generation());
        at = field(head, at, Wire.KIND_TAG, envelope.kind());
        return field(head, at, Wire.PAYLOAD_TAG, envelope.payload().size());
    }

    /**
     * Writes a varint field to {@code head} at {@code at}, and returns the offset after it. Omits the field if its
     * value is 0, as Protobuf does.
     */
    private static int field(byte[] head, int at, int tag, int value) {
        return value == 0 ? at : varint(head, varint(head, at, tag), value);
    }

    private static int varint(byte[] head, int start, int value) {
        int at = start;
        int rest = value;
        while ((rest & ~0x7F) != 0) {
            head[at++] = (byte) ((rest & 0x7F) | 0x80);
            rest >>>= 7;
        }
        head[at++] = (byte) rest;
        return at;
    }

    @Override
    public int available() {
        return drained ? 0 : size;
    }

    @Override
    public int read() {
        throw new UnsupportedOperationException("a batch is drained, not read");
    }

    @Override
    public int read(byte[] target, int offset, int length) {
        return read();
    }
}
