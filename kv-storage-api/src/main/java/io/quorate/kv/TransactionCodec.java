package io.quorate.kv;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The encoding of transactions within a command. */
final class TransactionCodec {

    private static final byte PUT = 1;
    private static final byte DELETE = 2;
    private static final byte STAMPED_KEY = 3;
    private static final byte STAMPED_VALUE = 4;
    private static final byte DELETE_RANGE = 5;

    private static final int RANGE_BYTES_MIN = 9;

    /** The smallest encoded mutation is just its tag, since a mutation of an unknown kind may have no fields. */
    private static final int MUTATION_BYTES_MIN = 1;

    private TransactionCodec() {}

    /** How many bytes {@link #put} writes. */
    static int bytesOf(Transaction transaction) {
        long bytes = transaction.readVersion().isPresent() ? 21 : 13;
        for (KeyRange range : transaction.reads()) {
            bytes += bytesOf(range);
        }
        for (KeyRange range : transaction.writeConflicts()) {
            bytes += bytesOf(range);
        }
        for (Mutation mutation : transaction.mutations()) {
            bytes += 5L + utf8(mutation.columnFamily()).length + bytesOf(mutation.key());
            bytes += mutation.dispatch(BYTES_BEHIND_KEY);
        }
        return Math.toIntExact(bytes);
    }

    private static long bytesOf(KeyRange range) {
        return 4L + utf8(range.columnFamily()).length + bytesOf(range.begin()) + bytesOfEnd(range.end());
    }

    private static long bytesOfEnd(Optional<Bytes> end) {
        return 1L + end.map(TransactionCodec::bytesOf).orElse(0L);
    }

    private static long bytesOf(Bytes bytes) {
        return 4L + bytes.size();
    }

    private static final Mutation.Handler<Long> BYTES_BEHIND_KEY = new Mutation.Handler<>() {
        @Override
        public Long onPut(Mutation.Put put) {
            return bytesOf(put.value());
        }

        @Override
        public Long onDelete(Mutation.Delete delete) {
            return 0L;
        }

        @Override
        public Long onDeleteRange(Mutation.DeleteRange delete) {
            return bytesOfEnd(delete.end());
        }

        @Override
        public Long onPutStampedKey(Mutation.PutStampedKey put) {
            return bytesOf(put.value());
        }

        @Override
        public Long onPutStampedValue(Mutation.PutStampedValue put) {
            return bytesOf(put.value());
        }
    };

    static void put(ByteBuffer out, Transaction transaction) {
        OptionalLong readVersion = transaction.readVersion();
        out.put((byte) (readVersion.isPresent() ? 1 : 0));
        readVersion.ifPresent(out::putLong);
        put(out, transaction.reads());
        put(out, transaction.writeConflicts());
        out.putInt(transaction.mutations().size());
        MutationWriter writer = new MutationWriter(out);
        for (Mutation mutation : transaction.mutations()) {
            mutation.dispatch(writer);
        }
    }

    private record MutationWriter(ByteBuffer out) implements Mutation.Handler<ByteBuffer> {
        @Override
        public ByteBuffer onPut(Mutation.Put put) {
            return put(head(PUT, put), put.value());
        }

        @Override
        public ByteBuffer onDelete(Mutation.Delete delete) {
            return head(DELETE, delete);
        }

        @Override
        public ByteBuffer onDeleteRange(Mutation.DeleteRange delete) {
            return putEnd(head(DELETE_RANGE, delete), delete.end());
        }

        @Override
        public ByteBuffer onPutStampedKey(Mutation.PutStampedKey put) {
            return put(head(STAMPED_KEY, put), put.value());
        }

        @Override
        public ByteBuffer onPutStampedValue(Mutation.PutStampedValue put) {
            return put(head(STAMPED_VALUE, put), put.value());
        }

        private ByteBuffer head(byte tag, Mutation mutation) {
            return put(put(out.put(tag), utf8(mutation.columnFamily())), mutation.key());
        }
    }

    private static void put(ByteBuffer out, List<KeyRange> ranges) {
        out.putInt(ranges.size());
        for (KeyRange range : ranges) {
            put(out, utf8(range.columnFamily()));
            put(out, range.begin());
            putEnd(out, range.end());
        }
    }

    private static ByteBuffer putEnd(ByteBuffer out, Optional<Bytes> end) {
        out.put((byte) (end.isPresent() ? 1 : 0));
        return end.isPresent() ? put(out, end.get()) : out;
    }

    private static ByteBuffer put(ByteBuffer out, byte[] bytes) {
        return out.putInt(bytes.length).put(bytes);
    }

    private static ByteBuffer put(ByteBuffer out, Bytes bytes) {
        out.putInt(bytes.size());
        bytes.copyTo(out);
        return out;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static Transaction read(ByteBuffer in) {
        OptionalLong readVersion = flag(in) ? OptionalLong.of(in.getLong()) : OptionalLong.empty();
        List<KeyRange> reads = ranges(in);
        List<KeyRange> writeConflicts = ranges(in);
        int count = count(in, MUTATION_BYTES_MIN);
        List<Mutation> mutations = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            mutations.add(mutation(in));
        }
        return new Transaction(readVersion, reads, writeConflicts, mutations);
    }

    private static List<KeyRange> ranges(ByteBuffer in) {
        int count = count(in, RANGE_BYTES_MIN);
        List<KeyRange> ranges = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            String family = text(in);
            Bytes begin = bytes(in);
            ranges.add(new KeyRange(family, begin, end(in)));
        }
        return ranges;
    }

    private static Optional<Bytes> end(ByteBuffer in) {
        return flag(in) ? Optional.of(bytes(in)) : Optional.empty();
    }

    private static Mutation mutation(ByteBuffer in) {
        byte tag = in.get();
        // Check the tag first: a mutation of an unknown kind may have different fields.
        if (tag < PUT || tag > DELETE_RANGE) {
            throw new UnknownFormatException("unknown mutation " + tag);
        }
        String family = text(in);
        Bytes key = bytes(in);
        switch (tag) {
            case PUT:
                return new Mutation.Put(family, key, bytes(in));
            case DELETE:
                return new Mutation.Delete(family, key);
            case DELETE_RANGE:
                return new Mutation.DeleteRange(family, key, end(in));
            case STAMPED_KEY:
                return new Mutation.PutStampedKey(family, key, bytes(in));
            case STAMPED_VALUE:
                return new Mutation.PutStampedValue(family, key, bytes(in));
            default:
                throw new AssertionError(tag);
        }
    }

    static boolean flag(ByteBuffer in) {
        byte flag = in.get();
        if (flag != 0 && flag != 1) {
            throw new UnknownFormatException("a flag has the unknown value " + flag);
        }
        return flag == 1;
    }

    /** Reads a count. Refuses one that the remaining bytes cannot hold. */
    private static int count(ByteBuffer in, int itemBytesMin) {
        int count = in.getInt();
        if (count < 0 || count > in.remaining() / itemBytesMin) {
            throw new IllegalArgumentException(
                    count + " items are announced where " + in.remaining() + " bytes are left");
        }
        return count;
    }

    static Bytes bytes(ByteBuffer in) {
        return Bytes.wrap(array(in));
    }

    /** Reads a length, and then that many bytes. */
    static byte[] array(ByteBuffer in) {
        int size = in.getInt();
        if (size < 0 || size > in.remaining()) {
            throw new IllegalArgumentException(size + " bytes are announced where " + in.remaining() + " are left");
        }
        byte[] array = new byte[size];
        in.get(array);
        return array;
    }

    /**
     * Reads the name of a column family, and rejects a name with too many bytes. The log may contain such names,
     * because the server's own length check counts characters, not bytes. Every release must treat such a command as
     * malformed.
     */
    private static String text(ByteBuffer in) {
        byte[] utf8 = array(in);
        if (utf8.length > ColumnFamilies.NAME_BYTES_MAX) {
            throw new IllegalArgumentException("the name of a column family has " + utf8.length + " bytes");
        }
        return KvOperationCodec.family(utf8);
    }
}
