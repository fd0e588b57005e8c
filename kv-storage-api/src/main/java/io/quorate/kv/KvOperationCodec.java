package io.quorate.kv;

import io.quorate.api.Bytes;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The encoding of operations and of their outcomes.
 *
 * <p>The first byte is the version of the format; later versions are refused.
 */
public final class KvOperationCodec {

    /** The maximum size of an encoded operation, excluding its key and value. */
    public static final int OVERHEAD_BYTES_MAX = 10 + ColumnFamilies.NAME_BYTES_MAX;

    static final byte VERSION = 1;
    private static final byte PUT = 1;
    private static final byte DELETE = 2;
    private static final byte CREATE = 3;
    private static final byte DROP = 4;

    /** Stands for malformed UTF-8 in a decoded text, but is also a valid character. */
    private static final char REPLACEMENT = 0xFFFD;

    private KvOperationCodec() {}

    public static Bytes encode(KvOperation operation) {
        return Bytes.wrap(encodeAfter(0, operation));
    }

    /** Encodes an operation behind room for a header, which saves a copy of its value. */
    static byte[] encodeAfter(int headerBytes, KvOperation operation) {
        return operation.dispatch(new Encoder(headerBytes));
    }

    private record Encoder(int headerBytes) implements KvOperation.Handler<byte[]> {
        @Override
        public byte[] onPut(KvOperation.Put put) {
            return encode(PUT, put.columnFamily(), put.key(), put.value());
        }

        @Override
        public byte[] onDelete(KvOperation.Delete delete) {
            return encode(DELETE, delete.columnFamily(), delete.key(), Bytes.EMPTY);
        }

        @Override
        public byte[] onCreateColumnFamily(KvOperation.CreateColumnFamily create) {
            return encode(CREATE, create.columnFamily(), Bytes.EMPTY, Bytes.EMPTY);
        }

        @Override
        public byte[] onDropColumnFamily(KvOperation.DropColumnFamily drop) {
            return encode(DROP, drop.columnFamily(), Bytes.EMPTY, Bytes.EMPTY);
        }

        private byte[] encode(byte tag, String columnFamily, Bytes key, Bytes value) {
            byte[] family = columnFamily.getBytes(StandardCharsets.UTF_8);
            int size = 2 + 4 + family.length + 4 + key.size() + value.size();
            byte[] array = new byte[headerBytes + size];
            ByteBuffer out = ByteBuffer.wrap(array, headerBytes, size);
            out.put(VERSION).put(tag).putInt(family.length).put(family).putInt(key.size());
            key.copyTo(out);
            value.copyTo(out);
            return array;
        }
    }

    /**
     * Reads an operation.
     *
     * @throws UnknownFormatException if the bytes may be an operation of a newer version
     * @throws IllegalArgumentException if the operation is malformed
     */
    public static KvOperation decode(Bytes bytes) {
        return decodeRest(bytes, bytes.asByteBuffer());
    }

    /** As {@link #decode}, for what remains of {@code in}, which is a view of {@code bytes}. */
    static KvOperation decodeRest(Bytes bytes, ByteBuffer in) {
        int size = in.remaining();
        try {
            byte tag = tag(in);
            if (tag < PUT || tag > DROP) {
                throw new UnknownFormatException("unknown operation " + tag);
            }
            String family = family(TransactionCodec.array(in));
            Bytes key = TransactionCodec.bytes(in);
            Bytes value = bytes.slice(in.position(), bytes.size());
            return operation(tag, family, key, value);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("an operation of " + size + " bytes is cut short", e);
        }
    }

    /** Decodes the name of a column family, and refuses invalid UTF-8. */
    static String family(byte[] utf8) {
        String family = new String(utf8, StandardCharsets.UTF_8);
        if (family.indexOf(REPLACEMENT) >= 0 && !Arrays.equals(family.getBytes(StandardCharsets.UTF_8), utf8)) {
            throw new IllegalArgumentException("the name of a column family is no UTF-8");
        }
        return family;
    }

    private static KvOperation operation(byte tag, String family, Bytes key, Bytes value) {
        switch (tag) {
            case PUT:
                return new KvOperation.Put(family, key, value);
            case DELETE:
                absent("value", value);
                return new KvOperation.Delete(family, key);
            case CREATE:
            case DROP:
                absent("key", key);
                absent("value", value);
                return tag == CREATE
                        ? new KvOperation.CreateColumnFamily(family)
                        : new KvOperation.DropColumnFamily(family);
            default:
                throw new AssertionError(tag);
        }
    }

    private static void absent(String what, Bytes bytes) {
        if (!bytes.isEmpty()) {
            throw new UnknownFormatException("an operation that has no " + what + " comes with " + bytes);
        }
    }

    public static Bytes encode(KvOutcome outcome) {
        return OutcomeCodec.encode(outcome);
    }

    /**
     * Reads an outcome.
     *
     * @throws IllegalArgumentException if the bytes are not an outcome
     */
    public static KvOutcome decodeOutcome(Bytes bytes) {
        return OutcomeCodec.decode(bytes);
    }

    /** Checks the format version, and returns the tag that follows it. */
    static byte tag(ByteBuffer in) {
        byte version = in.get();
        if (version != VERSION) {
            String message = "format version " + version + " is not " + VERSION + ", the one known here";
            // No release writes format version 0, so a 0 means malformed bytes, not a newer format.
            throw version == 0 ? new IllegalArgumentException(message) : new UnknownFormatException(message);
        }
        return in.get();
    }
}
