package io.quorate.server.record;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;

/**
 * The record of a {@link RecordProgram}.
 *
 * @param revision the version of the write that stored it; 0 if none has
 */
public record StoredRecord(long revision, ByteString body) {

    public static StoredRecord decode(ByteBuffer record) {
        return record.hasRemaining()
                ? new StoredRecord(record.getLong(), ByteString.copyFrom(record))
                : new StoredRecord(0, ByteString.EMPTY);
    }
}
