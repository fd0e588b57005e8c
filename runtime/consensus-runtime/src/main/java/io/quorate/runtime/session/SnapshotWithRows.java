package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A snapshot that is being read, split into the stored rows of the client sessions and the application's state. If its
 * state machine kept sessions in memory, {@link SessionCommand#MARK} and the {@link SessionRows} precede the
 * application's bytes.
 *
 * @param rows the rows, except those of idempotency keys; empty if the snapshot has none
 * @param packedKeys the idempotency keys, which as rows would take several times the memory
 * @param state the application's bytes
 */
record SnapshotWithRows(Map<Bytes, Bytes> rows, List<byte[]> packedKeys, InputStream state) {

    private static final int END_OF_ROWS = -1;

    static void writeRows(Iterable<Map.Entry<Bytes, Bytes>> rows, OutputStream snapshot) throws IOException {
        DataOutputStream out = new DataOutputStream(snapshot);
        SessionCommand.MARK.writeTo(out);
        for (Map.Entry<Bytes, Bytes> row : rows) {
            Fields.bytes(out, row.getKey());
            Fields.bytes(out, row.getValue());
        }
        out.writeInt(END_OF_ROWS);
    }

    /** Whether the state depends on the rows, which may also just name the version that wrote it. */
    boolean hasSessions() {
        return SessionRows.timeOf(rows) != 0;
    }

    static SnapshotWithRows open(InputStream snapshot) throws IOException {
        PushbackInputStream in = new PushbackInputStream(snapshot, SessionCommand.MARK.size());
        byte[] prefix = in.readNBytes(SessionCommand.MARK.size());
        if (SessionCommand.isMarked(Bytes.wrap(prefix))) {
            return readRows(new DataInputStream(in));
        }
        in.unread(prefix);
        return new SnapshotWithRows(Map.of(), List.of(), in);
    }

    private static SnapshotWithRows readRows(DataInputStream in) throws IOException {
        Map<Bytes, Bytes> rows = new HashMap<>();
        List<byte[]> packedKeys = new ArrayList<>();
        for (int keySize = in.readInt(); keySize != END_OF_ROWS; keySize = in.readInt()) {
            Bytes key = read(in, keySize);
            Bytes value = read(in, in.readInt());
            if (!SessionRows.isComplete(key, value)) {
                throw new IOException("the snapshot has a damaged session row, with the key " + key);
            }
            if (key.get(0) == SessionRows.KEY) {
                packedKeys.add(SessionRows.packedKeyOf(key, value));
            } else {
                rows.put(key, value);
            }
        }
        return new SnapshotWithRows(rows, packedKeys, in);
    }

    private static Bytes read(DataInputStream in, int size) throws IOException {
        byte[] bytes = in.readNBytes(Math.max(0, size));
        if (bytes.length != size) {
            throw new IOException("the snapshot ends within a session row of " + size + " bytes");
        }
        return Bytes.wrap(bytes);
    }
}
