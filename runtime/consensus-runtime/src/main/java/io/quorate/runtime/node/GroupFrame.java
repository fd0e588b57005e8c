package io.quorate.runtime.node;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A group's message with a header that identifies the group, as the payload of an envelope between nodes. The layout is
 * big-endian: the group (2 bytes), its lineage (12), the decided position (8), and the message.
 *
 * @param decided the position up to which the sender knows the group's decisions
 */
record GroupFrame(int group, Lineage lineage, long decided, Bytes message) {
    static final int HEADER_BYTES = Short.BYTES + Long.BYTES + Integer.BYTES + Long.BYTES;

    Bytes encode() {
        ByteBuffer out = ByteBuffer.allocate(size());
        writeTo(out);
        return Bytes.wrap(out.array());
    }

    int size() {
        return HEADER_BYTES + message.size();
    }

    void writeTo(ByteBuffer out) {
        message.copyTo(out.putShort((short) group)
                .putLong(lineage.founders())
                .putInt(lineage.life())
                .putLong(decided));
    }

    /** Returns null if the payload is too short. */
    static @Nullable GroupFrame decode(Bytes payload) {
        return payload.size() < HEADER_BYTES ? null : read(payload.asByteBuffer(), payload, payload.size());
    }

    /** Reads a frame of this size from a buffer over {@code payload}, whose bytes it shares. */
    static GroupFrame read(ByteBuffer in, Bytes payload, int size) {
        int end = in.position() + size;
        GroupFrame frame = new GroupFrame(
                Short.toUnsignedInt(in.getShort()),
                new Lineage(in.getLong(), in.getInt()),
                in.getLong(),
                payload.slice(in.position(), end));
        in.position(end);
        return frame;
    }
}
