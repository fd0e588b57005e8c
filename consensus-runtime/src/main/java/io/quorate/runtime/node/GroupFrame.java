package io.quorate.runtime.node;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A group's message with a header that identifies the group, as the payload of an envelope between
 * nodes. The layout is big-endian: the group (2 bytes), its lineage (12), the decided position (8),
 * and the message.
 *
 * @param decided the position up to which the sender knows the group's decisions
 */
record GroupFrame(int group, Lineage lineage, long decided, Bytes message) {
    static final int HEADER_BYTES = Short.BYTES + Long.BYTES + Integer.BYTES + Long.BYTES;

    Bytes encode() {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + message.size());
        message.copyTo(
                out.putShort((short) group)
                        .putLong(lineage.founders())
                        .putInt(lineage.life())
                        .putLong(decided));
        return Bytes.wrap(out.array());
    }

    /** Returns null if the payload is too short. */
    static @Nullable GroupFrame decode(Bytes payload) {
        if (payload.size() < HEADER_BYTES) {
            return null;
        }
        ByteBuffer in = payload.asByteBuffer();
        return new GroupFrame(
                Short.toUnsignedInt(in.getShort()),
                new Lineage(in.getLong(), in.getInt()),
                in.getLong(),
                payload.slice(HEADER_BYTES, payload.size()));
    }
}
