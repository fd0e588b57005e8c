package io.quorate.codec.records;

import com.google.protobuf.WireFormat;
import io.quorate.api.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The types that Protocol Buffers has itself. */
enum Scalar implements ValueType {
    BOOLEAN("boolean") {
        @Override
        public void write(FieldWriter out, int number, Object value) throws IOException {
            out.wire.writeBool(number, (Boolean) value);
        }

        @Override
        public Object read(FieldReader in) throws IOException {
            in.expect(WireFormat.WIRETYPE_VARINT);
            boolean value = in.readVarint() != 0;
            in.advance();
            return value;
        }
    },
    INT("int") {
        @Override
        public void write(FieldWriter out, int number, Object value) throws IOException {
            out.wire.writeSInt32(number, (Integer) value);
        }

        @Override
        public Object read(FieldReader in) throws IOException {
            return Math.toIntExact(readLong(in));
        }
    },
    LONG("long") {
        @Override
        public void write(FieldWriter out, int number, Object value) throws IOException {
            out.wire.writeSInt64(number, (Long) value);
        }

        @Override
        public Object read(FieldReader in) throws IOException {
            return readLong(in);
        }
    },
    /** All NaNs are equal in a record, so they get the same bits. */
    FLOAT("float") {
        @Override
        public void write(FieldWriter out, int number, Object value) throws IOException {
            out.wire.writeFixed32(number, Float.floatToIntBits((Float) value));
        }

        @Override
        public Object read(FieldReader in) throws IOException {
            in.expect(WireFormat.WIRETYPE_FIXED32);
            float value = Float.intBitsToFloat((int) in.readFixed(Float.BYTES));
            in.advance();
            return value;
        }
    },
    DOUBLE("double") {
        @Override
        public void write(FieldWriter out, int number, Object value) throws IOException {
            out.wire.writeFixed64(number, Double.doubleToLongBits((Double) value));
        }

        @Override
        public Object read(FieldReader in) throws IOException {
            in.expect(WireFormat.WIRETYPE_FIXED64);
            double value = Double.longBitsToDouble(in.readFixed(Double.BYTES));
            in.advance();
            return value;
        }
    },
    BYTE_ARRAY("bytes") {
        @Override
        public void write(FieldWriter out, int number, Object value) throws IOException {
            out.wire.writeByteArray(number, (byte[]) value);
        }

        @Override
        public Object read(FieldReader in) throws IOException {
            in.expect(WireFormat.WIRETYPE_LENGTH_DELIMITED);
            byte[] value = in.readBytes();
            in.advance();
            return value;
        }
    },
    BYTES("bytes") {
        @Override
        public void write(FieldWriter out, int number, Object value) throws IOException {
            Bytes bytes = (Bytes) value;
            InPlace place = InPlace.of(bytes);
            out.wire.writeByteArray(number, place.array, place.offset, bytes.size());
        }

        @Override
        public Object read(FieldReader in) throws IOException {
            return Bytes.wrap((byte[]) BYTE_ARRAY.read(in));
        }
    },
    /**
     * UTF-8 cannot hold half of a surrogate pair, as {@code substring} may leave. Such a string is a group of UTF-16.
     */
    STRING("string") {
        @Override
        public void write(FieldWriter out, int number, Object value) throws IOException {
            String text = (String) value;
            if (out.tryWriteShortAscii(number, text)) {
                return;
            }
            if (hasLoneSurrogate(text)) {
                writeUtf16(out, number, text);
            } else {
                out.wire.writeByteArray(number, text.getBytes(StandardCharsets.UTF_8));
            }
        }

        @Override
        public Object read(FieldReader in) throws IOException {
            if (!in.has(WireFormat.WIRETYPE_LENGTH_DELIMITED)) {
                return readUtf16(in);
            }
            String value = in.readUtf8();
            in.advance();
            return value;
        }
    };

    private final String shape;

    Scalar(String shape) {
        this.shape = shape;
    }

    @Override
    public String shape(List<RecordType> enclosing) {
        return shape;
    }

    static long readLong(FieldReader in) throws IOException {
        in.expect(WireFormat.WIRETYPE_VARINT);
        long value = in.readSigned();
        in.advance();
        return value;
    }

    private static boolean hasLoneSurrogate(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE);
            }
        }
        return false;
    }

    private static void writeUtf16(FieldWriter out, int number, String text) throws IOException {
        byte[] units = new byte[Math.multiplyExact(text.length(), Character.BYTES)];
        ByteBuffer.wrap(units).asCharBuffer().put(text);
        out.enter(number);
        BYTE_ARRAY.write(out, 1, units);
        out.leave(number);
    }

    private static String readUtf16(FieldReader in) throws IOException {
        int end = in.enter();
        byte[] units = in.number() == 1 ? (byte[]) BYTE_ARRAY.read(in) : new byte[0];
        in.leave(end);
        String text = ByteBuffer.wrap(units).asCharBuffer().toString();
        if (units.length % Character.BYTES != 0 || !hasLoneSurrogate(text)) {
            throw new CodecException("a string without a lone surrogate must be UTF-8");
        }
        return text;
    }
}
