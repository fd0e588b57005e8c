package io.quorate.codec.records;

import com.google.protobuf.CodedInputStream;
import io.quorate.api.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The varints, fixed numbers and byte strings of Protocol Buffers, from memory or from a stream of any length.
 *
 * <p>It stands in for {@link CodedInputStream}, for two reasons. Replicas must agree on which bytes are a command,
 * whichever release of that library their application brings. And each command is read once more than there are
 * replicas, so this is where a codec's time goes.
 */
class WireInput {

    private static final int STREAM_BUFFER_BYTES = 1 << 16;

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long HIGH_BITS = 0x8080_8080_8080_8080L;

    /** Null if the buffer has all bytes. */
    private final @Nullable InputStream source;

    private final byte[] buffer;
    private int position;
    private int limit;

    WireInput(InPlace bytes, int size) {
        source = null;
        buffer = bytes.array;
        position = bytes.offset;
        limit = position + size;
    }

    WireInput(InputStream source) {
        this.source = source;
        buffer = new byte[STREAM_BUFFER_BYTES];
    }

    /** 0 at the end of the input. */
    final int readTag() throws IOException {
        int at = position;
        if (at < limit && buffer[at] > 0) {
            position = at + 1;
            return buffer[at];
        }
        return readLongTag();
    }

    private int readLongTag() throws IOException {
        if (position == limit && !refill()) {
            return 0;
        }
        long tag = readLongVarint();
        if (tag == 0 || tag >>> Integer.SIZE != 0) {
            throw new CodecException(Long.toUnsignedString(tag) + " is no tag");
        }
        return (int) tag;
    }

    /** The usual cases here and above are kept apart, so that they are small enough to be inlined. */
    final long readVarint() throws IOException {
        int at = position;
        if (limit - at >= 3) {
            int first = buffer[at];
            if (first >= 0) {
                position = at + 1;
                return first;
            }
            int second = buffer[at + 1];
            if (second >= 0) {
                position = at + 2;
                return (first & 0x7F) | (second << 7);
            }
            int third = buffer[at + 2];
            if (third >= 0) {
                position = at + 3;
                return (first & 0x7F) | ((second & 0x7F) << 7) | (third << 14);
            }
        }
        return readLongVarint();
    }

    private long readLongVarint() throws IOException {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = readByte();
            value |= (long) (next & 0x7F) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new CodecException("a varint has more than 10 bytes");
    }

    final long readSigned() throws IOException {
        return CodedInputStream.decodeZigZag64(readVarint());
    }

    /** A little-endian number. */
    final long readFixed(int bytes) throws IOException {
        long value = 0;
        for (int i = 0; i < bytes; i++) {
            value |= Byte.toUnsignedLong(readByte()) << (i * Byte.SIZE);
        }
        return value;
    }

    final byte[] readBytes() throws IOException {
        return take(readLength());
    }

    final String readUtf8() throws IOException {
        int length = readLength();
        if (length > limit - position) {
            return utf8(take(length), 0, length);
        }
        position += length;
        return utf8(buffer, position - length, length);
    }

    // The deprecated constructor is right for ASCII, and unlike the others it is small enough to be inlined.
    @SuppressWarnings("deprecation")
    private static String utf8(byte[] bytes, int offset, int length) {
        return isShortAscii(bytes, offset, length)
                ? new String(bytes, 0, offset, length)
                : anyUtf8(bytes, offset, length);
    }

    /** Whether these are at most 16 bytes of ASCII, which two words cover. Near the array's end it may say no. */
    private static boolean isShortAscii(byte[] bytes, int offset, int length) {
        if (length > 2 * Long.BYTES || bytes.length - offset < Long.BYTES) {
            return false;
        }
        long first = (long) WORDS.get(bytes, offset);
        long bits = length < Long.BYTES
                ? first & ((1L << (length * Byte.SIZE)) - 1)
                : first | (long) WORDS.get(bytes, offset + length - Long.BYTES);
        return (bits & HIGH_BITS) == 0;
    }

    private static String anyUtf8(byte[] bytes, int offset, int length) {
        String text = new String(bytes, offset, length, StandardCharsets.UTF_8);
        // The constructor puts this character in place of what is malformed, but a text may also have it.
        if (text.indexOf('\uFFFD') >= 0 && !Bytes.utf8(text).equals(Bytes.wrap(bytes, offset, length))) {
            throw new CodecException("a string is not UTF-8");
        }
        return text;
    }

    private int readLength() throws IOException {
        if (position < limit && buffer[position] >= 0) {
            return buffer[position++];
        }
        long length = readLongVarint();
        if (length >>> (Integer.SIZE - 1) != 0) {
            throw endsEarly();
        }
        return (int) length;
    }

    /** Allocates only for bytes that exist, whatever the length claims. */
    private byte[] take(int length) throws IOException {
        if (length <= limit - position) {
            position += length;
            return Arrays.copyOfRange(buffer, position - length, position);
        }
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        while (whole.size() < length) {
            if (position == limit && !refill()) {
                throw endsEarly();
            }
            int count = Math.min(length - whole.size(), limit - position);
            whole.write(buffer, position, count);
            position += count;
        }
        return whole.toByteArray();
    }

    private byte readByte() throws IOException {
        if (position == limit && !refill()) {
            throw endsEarly();
        }
        return buffer[position++];
    }

    private boolean refill() throws IOException {
        if (source == null) {
            return false;
        }
        position = 0;
        limit = source.readNBytes(buffer, 0, buffer.length);
        return limit > 0;
    }

    static CodecException endsEarly() {
        return new CodecException("the bytes end too early");
    }
}
