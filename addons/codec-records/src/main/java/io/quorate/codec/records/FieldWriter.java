package io.quorate.codec.records;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.quorate.api.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/** The writing of one value. Nested values are groups, which need no length, so that a single pass streams them. */
final class FieldWriter {

    /** The version with which no component is left out. */
    static final int ALL_VERSIONS = Integer.MAX_VALUE;

    private static final int MEMORY_BUFFER_BYTES = 128;
    private static final int STREAM_BUFFER_BYTES = 1 << 16;

    /** Writes some fields. */
    interface Fields {
        void writeTo(FieldWriter out) throws IOException;
    }

    final CodedOutputStream wire;

    /** Components of later versions are left out. */
    final int version;

    private int depth;

    private FieldWriter(CodedOutputStream wire, int version, int depth) {
        this.wire = wire;
        this.version = version;
        this.depth = depth;
    }

    static Bytes toBytes(int version, Fields fields) throws IOException {
        return toBytes(version, 0, fields);
    }

    private static Bytes toBytes(int version, int depth, Fields fields) throws IOException {
        Memory memory = new Memory();
        new FieldWriter(CodedOutputStream.newInstance(memory, MEMORY_BUFFER_BYTES), version, depth).writeAll(fields);
        return Bytes.wrap(memory.array, 0, memory.size);
    }

    static void toStream(OutputStream out, Fields fields) throws IOException {
        new FieldWriter(CodedOutputStream.newInstance(out, STREAM_BUFFER_BYTES), ALL_VERSIONS, 0).writeAll(fields);
    }

    /** The bytes that these fields would have here. */
    Bytes preview(Fields fields) throws IOException {
        return toBytes(version, depth, fields);
    }

    private void writeAll(Fields fields) throws IOException {
        fields.writeTo(this);
        wire.flush();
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
