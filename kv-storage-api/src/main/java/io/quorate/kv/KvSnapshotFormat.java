package io.quorate.kv;

import io.quorate.api.Bytes;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * The portable snapshot format, which every kind of store can write and read: a header with magic number, version and
 * position; column families and entries in order; and a trailer with their count and a CRC32C of all preceding bytes.
 */
public final class KvSnapshotFormat {

    private static final int MAGIC = 0x514b5653; // "QKVS"
    private static final int VERSION = 1;
    private static final byte FAMILY = 1;
    private static final byte ENTRY = 2;
    private static final byte END = 3;

    /** Larger than any key or value can be: a larger size means damage. */
    private static final int BYTES_MAX = 1 << 30;

    private KvSnapshotFormat() {}

    /** Writes a state. Does not close {@code out}. */
    public static void write(KvContents contents, OutputStream out) throws IOException {
        CheckedOutputStream checked = new CheckedOutputStream(out, new CRC32C());
        DataOutputStream data = new DataOutputStream(new BufferedOutputStream(checked));
        data.writeInt(MAGIC);
        data.writeInt(VERSION);
        data.writeLong(contents.position());
        long[] count = {0};
        contents.forEach(new KvContents.Visitor() {
            @Override
            public void columnFamily(String name) throws IOException {
                data.writeByte(FAMILY);
                write(data, Bytes.utf8(name));
                count[0]++;
            }

            @Override
            public void entry(Bytes key, Bytes value) throws IOException {
                data.writeByte(ENTRY);
                write(data, key);
                write(data, value);
                count[0]++;
            }
        });
        data.writeByte(END);
        data.writeLong(count[0]);
        data.flush();
        data.writeInt((int) checked.getChecksum().getValue());
        data.flush();
    }

    private static void write(DataOutputStream data, Bytes bytes) throws IOException {
        data.writeInt(bytes.size());
        bytes.writeTo(data);
    }

    /**
     * Reads a state that {@link #write} wrote, to the end of the stream. The data that the visitor received is valid
     * only once this method returns. The data then forms a valid state: column families in strictly increasing order of
     * their names, {@link KvStore#DEFAULT_COLUMN_FAMILY} among them; within each column family, entries in strictly
     * increasing order of their keys; and no empty key.
     *
     * @param position the expected position of the state
     * @throws IOException if the stream is cut short or damaged, or is not a snapshot of this position and of a known
     *     version
     */
    public static void read(long position, InputStream in, KvContents.Visitor visitor) throws IOException {
        Checked state = new Checked(visitor);
        CheckedInputStream checked = new CheckedInputStream(in, new CRC32C());
        DataInputStream data = new DataInputStream(checked);
        try {
            readHeader(position, data);
            long count = 0;
            byte tag = data.readByte();
            for (; tag != END; tag = data.readByte()) {
                count++;
                if (tag == FAMILY) {
                    state.columnFamily(read(data).toUtf8());
                } else if (tag == ENTRY) {
                    Bytes key = read(data);
                    state.entry(key, read(data));
                } else {
                    throw new IOException("the snapshot is damaged: unknown tag " + tag);
                }
            }
            long announced = data.readLong();
            int crc = (int) checked.getChecksum().getValue();
            if (announced != count || data.readInt() != crc) {
                throw new IOException(
                        "the snapshot is damaged: its count or checksum is wrong after " + count + " items");
            }
            state.end();
            if (in.read() != -1) {
                throw new IOException("the snapshot is damaged: bytes follow behind its end");
            }
        } catch (EOFException e) {
            throw new IOException("the snapshot is cut short", e);
        }
    }

    private static void readHeader(long position, DataInputStream data) throws IOException {
        if (data.readInt() != MAGIC) {
            throw new IOException("these bytes are no key-value snapshot");
        }
        int version = data.readInt();
        if (version != VERSION) {
            throw new IOException("snapshot format " + version + " is not known here");
        }
        long actual = data.readLong();
        if (actual != position) {
            throw new IOException("the snapshot is of position " + actual + ", not " + position);
        }
    }

    private static Bytes read(DataInputStream data) throws IOException {
        int size = data.readInt();
        if (size < 0 || size > BYTES_MAX) {
            throw new IOException("the snapshot is damaged: " + size + " bytes are announced");
        }
        // The buffer grows with the bytes actually read, so a damaged length allocates no memory.
        byte[] bytes = data.readNBytes(size);
        if (bytes.length < size) {
            throw new EOFException();
        }
        return Bytes.wrap(bytes);
    }

    /** Forwards column families and entries to a visitor, and refuses any that are invalid or out of order. */
    private static final class Checked implements KvContents.Visitor {
        private final KvContents.Visitor visitor;
        private String family = "";
        private Bytes key = Bytes.EMPTY;
        private boolean hasDefault;

        Checked(KvContents.Visitor visitor) {
            this.visitor = visitor;
        }

        @Override
        public void columnFamily(String name) throws IOException {
            Optional<KvError> problem = ColumnFamilies.problem(new KvOperation.CreateColumnFamily(name), Set.of());
            if (problem.isPresent()) {
                throw new IOException(
                        "the snapshot is damaged: " + problem.get().message());
            }
            if (name.compareTo(family) <= 0) {
                throw new IOException(
                        "the snapshot is damaged: column family '" + name + "' comes after '" + family + "'");
            }
            family = name;
            key = Bytes.EMPTY;
            hasDefault |= name.equals(KvStore.DEFAULT_COLUMN_FAMILY);
            visitor.columnFamily(name);
        }

        @Override
        public void entry(Bytes nextKey, Bytes value) throws IOException {
            if (family.isEmpty()) {
                throw new IOException("the snapshot has an entry outside a column family");
            }
            if (nextKey.compareTo(key) <= 0) {
                throw new IOException("the snapshot is damaged: in column family '"
                        + family
                        + "' a key of "
                        + nextKey
                        + " comes after one of "
                        + key);
            }
            key = nextKey;
            visitor.entry(nextKey, value);
        }

        void end() throws IOException {
            if (!hasDefault) {
                throw new IOException("the snapshot has no column family 'default'");
            }
        }
    }
}
