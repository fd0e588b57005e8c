package io.quorate.codec.records;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.quorate.api.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/** The writing of one value. Nested values are groups, which need no length, so that a single pass streams them. */
final class FieldWriter {

    private static final int KEY_BUFFER_BYTES = 64;
    private static final int STREAM_BUFFER_BYTES = 1 << 16;
    private static final int SHORT_TEXT_CHARS = 40;

    /** Writes some fields. */
    interface Fields {
        void writeTo(FieldWriter out) throws IOException;
    }

    final CodedOutputStream wire;

    private final byte[] ascii = new byte[SHORT_TEXT_CHARS];

    private int depth;

    private FieldWriter(CodedOutputStream wire, int depth) {
        this.wire = wire;
        this.depth = depth;
    }

    /** @param expectedBytes a guess, with which the bytes are copied only once */
    static Bytes toBytes(int expectedBytes, Fields fields) throws IOException {
        return toBytes(0, Math.min(expectedBytes, STREAM_BUFFER_BYTES), fields);
    }

    private static Bytes toBytes(int depth, int bufferBytes, Fields fields) throws IOException {
        Memory memory = new Memory();
        new FieldWriter(CodedOutputStream.newInstance(memory, bufferBytes), depth).writeAll(fields);
        return Bytes.wrap(memory.array, 0, memory.size);
    }

    static void toStream(OutputStream out, Fields fields) throws IOException {
        new FieldWriter(CodedOutputStream.newInstance(out, STREAM_BUFFER_BYTES), 0).writeAll(fields);
    }

    /** The bytes that these fields would have here, within so many further groups. */
    Bytes preview(int groups, Fields fields) throws IOException {
        return toBytes(depth + groups, KEY_BUFFER_BYTES, fields);
    }

    private void writeAll(Fields fields) throws IOException {
        fields.writeTo(this);
        wire.flush();
    }

    /** Writes the usual string, such as a name or an ID, in one pass and without garbage. Returns false for others. */
    boolean tryWriteShortAscii(int number, String text) throws IOException {
        int length = text.length();
        if (length > SHORT_TEXT_CHARS) {
            return false;
        }
        int bits = 0;
        for (int i = 0; i < length; i++) {
            char next = text.charAt(i);
            bits |= next;
            ascii[i] = (byte) next;
        }
        if (bits > Byte.MAX_VALUE) {
            return false;
        }
        wire.writeByteArray(number, ascii, 0, length);
        return true;
    }

    void enter(int number) throws IOException {
        if (++depth > FieldReader.DEPTH_MAX) {
            throw FieldReader.tooDeep();
        }
        wire.writeTag(number, WireFormat.WIRETYPE_START_GROUP);
    }

    void leave(int number) throws IOException {
        depth--;
        wire.writeTag(number, WireFormat.WIRETYPE_END_GROUP);
    }

    /** Unlike a {@code ByteArrayOutputStream}, it takes no lock, and gives its array away without a copy. */
    private static final class Memory extends OutputStream {

        /** Room for the ends of groups, which would otherwise double the array after one large field. */
        private static final int SPARE_BYTES = 32;

        private static final byte[] NONE = {};

        private byte[] array = NONE;
        private int size;

        @Override
        public void write(byte[] bytes, int offset, int length) {
            int end = Math.addExact(size, length);
            if (end > array.length) {
                array = Arrays.copyOf(array, size == 0 ? end : Math.max(Math.addExact(end, SPARE_BYTES), 2 * size));
            }
            System.arraycopy(bytes, offset, array, size, length);
            size = end;
        }

        @Override
        public void write(int value) {
            write(new byte[] {(byte) value}, 0, 1);
        }
    }
}
