package io.quorate.kv.resp.program.stream;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;

/**
 * The metadata of a stream, which is kept even when its entries are deleted.
 *
 * @param maxDeletedId the highest id that XDEL has deleted; trimming does not change it
 */
record Header(StreamId lastId, StreamId maxDeletedId, long entriesAdded, Block block) {

    static final Header EMPTY = new Header(StreamId.MIN, StreamId.MIN, 0, Block.NONE);

    static Header decode(Bytes stored) {
        ByteBuffer in = stored.asByteBuffer();
        return new Header(
                new StreamId(in.getLong(), in.getLong()),
                new StreamId(in.getLong(), in.getLong()),
                in.getLong(),
                Block.decode(in));
    }

    Bytes encode() {
        ByteBuffer out = ByteBuffer.allocate(2 * StreamId.BYTES + Long.BYTES + Block.BYTES);
        maxDeletedId.putInto(lastId.putInto(out)).putLong(entriesAdded);
        return Bytes.wrap(block.putInto(out).array());
    }
}
