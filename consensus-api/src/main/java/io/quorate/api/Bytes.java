package io.quorate.api;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.zip.CRC32C;

/**
 * An immutable sequence of bytes, ordered as unsigned values.
 *
 * <p>Invariant: the bytes of an instance never change. {@link #copyOf} guarantees that by a copy; {@link #wrap} relies
 * on the caller, who must not write to the array again.
 */
public final class Bytes implements Comparable<Bytes> {

    /** The sequence of length zero. */
    public static final Bytes EMPTY = new Bytes(new byte[0], 0, 0);

    private static final char[] HEX = "0123456789abcdef".toCharArray();

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final byte[] array;
    private final int offset;
    private final int size;

    private Bytes(byte[] array, int offset, int size) {
        this.array = array;
        this.offset = offset;
        this.size = size;
    }

    /** A private copy of {@code array}. */
    public static Bytes copyOf(byte[] array) {
        return array.length == 0 ? EMPTY : new Bytes(array.clone(), 0, array.length);
    }

    /** A private copy of the remaining bytes of {@code buffer}, whose position does not change. */
    public static Bytes copyOf(ByteBuffer buffer) {
        byte[] copy = new byte[buffer.remaining()];
        buffer.duplicate().get(copy);
        return wrap(copy);
    }

    /** Wraps {@code array} without a copy. The caller must never write to it again. */
    public static Bytes wrap(byte[] array) {
        return array.length == 0 ? EMPTY : new Bytes(array, 0, array.length);
    }

    /**
     * Wraps a range of {@code array} without a copy. The caller must never write to it again.
     *
     * @throws IndexOutOfBoundsException if the range exceeds the array
     */
    public static Bytes wrap(byte[] array, int offset, int size) {
        Objects.checkFromIndexSize(offset, size, array.length);
        return size == 0 ? EMPTY : new Bytes(array, offset, size);
    }

    /** The UTF-8 encoding of {@code text}. */
    public static Bytes utf8(String text) {
        return wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    /** The number of bytes. */
    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    /**
     * The byte at {@code index}.
     *
     * @throws IndexOutOfBoundsException if {@code index} is not in {@code [0, size)}
     */
    public byte get(int index) {
        return array[offset + Objects.checkIndex(index, size)];
    }

    /**
     * The eight bytes from {@code index} on, as a big-endian number.
     *
     * @throws IndexOutOfBoundsException if there are fewer
     */
    public long getLong(int index) {
        return (long) LONGS.get(array, offset + Objects.checkFromIndexSize(index, Long.BYTES, size));
    }

    /**
     * The bytes from {@code begin} (inclusive) to {@code end} (exclusive), sharing memory with this.
     *
     * @throws IndexOutOfBoundsException if not {@code 0 <= begin <= end <= size}
     */
    public Bytes slice(int begin, int end) {
        Objects.checkFromToIndex(begin, end, size);
        return begin == end ? EMPTY : new Bytes(array, offset + begin, end - begin);
    }

    /** These bytes followed by {@code tail}. */
    public Bytes concat(Bytes tail) {
        byte[] joined = new byte[Math.addExact(size, tail.size)];
        copyTo(joined, 0);
        tail.copyTo(joined, size);
        return wrap(joined);
    }

    public boolean startsWith(Bytes prefix) {
        return size >= prefix.size
                && Arrays.equals(
                        array, offset, offset + prefix.size, prefix.array, prefix.offset, prefix.offset + prefix.size);
    }

    /** A fresh array that the caller owns. */
    public byte[] toByteArray() {
        return Arrays.copyOfRange(array, offset, offset + size);
    }

    /** A read-only view, positioned at the first byte. */
    public ByteBuffer asByteBuffer() {
        return ByteBuffer.wrap(array, offset, size).slice().asReadOnlyBuffer();
    }

    /**
     * Copies all bytes to {@code target} from {@code targetOffset} on.
     *
     * @throws IndexOutOfBoundsException if they do not fit
     */
    public void copyTo(byte[] target, int targetOffset) {
        System.arraycopy(array, offset, target, targetOffset, size);
    }

    /** Puts all bytes into {@code target} at its position. */
    public void copyTo(ByteBuffer target) {
        target.put(array, offset, size);
    }

    public void writeTo(OutputStream out) throws IOException {
        out.write(array, offset, size);
    }

    /** Feeds all bytes to {@code checksum}. */
    public void update(CRC32C checksum) {
        checksum.update(array, offset, size);
    }

    /** The text that these bytes encode in UTF-8; malformed parts become U+FFFD. */
    public String toUtf8() {
        return new String(array, offset, size, StandardCharsets.UTF_8);
    }

    /** Two lower-case hexadecimal digits for each byte. */
    public String toHex() {
        StringBuilder text = new StringBuilder(size * 2);
        for (int i = offset; i < offset + size; i++) {
            text.append(HEX[(array[i] >> 4) & 0xF]).append(HEX[array[i] & 0xF]);
        }
        return text.toString();
    }

    /** Compares byte by byte as unsigned values; a prefix comes before a longer sequence. */
    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(
                array, offset, offset + size, other.array, other.offset, other.offset + other.size);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes that
                && size == that.size
                && Arrays.equals(array, offset, offset + size, that.array, that.offset, that.offset + size);
    }

    @Override
    public int hashCode() {
        int hash = 1;
        for (int i = offset; i < offset + size; i++) {
            hash = 31 * hash + array[i];
        }
        return hash;
    }

    /** The length and the first bytes in hexadecimal, short enough for a log message. */
    @Override
    public String toString() {
        int shown = Math.min(size, 16);
        return size + " bytes " + slice(0, shown).toHex() + (shown < size ? "…" : "");
    }
}
