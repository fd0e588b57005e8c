package io.quorate.kv.resp.program.dump;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;

/**
 * Reads the lengths, numbers and strings of the RDB format. Input that ends early throws
 * {@link BufferUnderflowException} or {@link IndexOutOfBoundsException}.
 */
final class RdbInput {

    static final int LENGTH_14 = 0x40;
    static final int LENGTH_32 = 0x80;
    static final int LENGTH_64 = 0x81;
    static final int INT_8 = 0xc0;
    static final int INT_16 = 0xc1;
    static final int INT_32 = 0xc2;
    static final int LZF = 0xc3;

    private static final int LZF_RATIO_MAX = 88;

    private final ByteBuffer in;
    private final LongConsumer sizeCheck;

    /**
     * Reads from a buffer's position on.
     *
     * @param sizeCheck receives the size of each string before it is allocated, and may throw
     */
    RdbInput(ByteBuffer in, LongConsumer sizeCheck) {
        this.in = in;
        this.sizeCheck = sizeCheck;
    }

    RdbInput(Bytes bytes) {
        this(bytes.asByteBuffer(), size -> {});
    }

    static void require(boolean isWellFormed) {
        if (!isWellFormed) {
            throw malformed();
        }
    }

    static RespError malformed() {
        return new RespError("ERR Bad data format");
    }

    int remaining() {
        return in.remaining();
    }

    int unsignedByte() {
        return Byte.toUnsignedInt(in.get());
    }

    long bigEndian(int bytes) {
        long number = 0;
        for (int i = 0; i < bytes; i++) {
            number = number << Byte.SIZE | unsignedByte();
        }
        return number;
    }

    /** Reads a signed little-endian number. */
    long littleEndian(int bytes) {
        return Long.reverseBytes(bigEndian(bytes)) >> (Long.SIZE - Byte.SIZE * bytes);
    }

    /** Reads an unsigned number of up to 64 bits, in RDB's length encoding. */
    long number() {
        return number(unsignedByte());
    }

    long number(int first) {
        require(first <= LENGTH_64);
        if (first >= LENGTH_32) {
            return bigEndian(first == LENGTH_32 ? Integer.BYTES : Long.BYTES);
        }
        return first < LENGTH_14 ? first : (first - LENGTH_14) << Byte.SIZE | unsignedByte();
    }

    /**
     * Reads the number of parts that follow. Throws if it exceeds the remaining bytes, since each part has at least one
     * byte.
     */
    int count() {
        return fitting(number());
    }

    private int fitting(long bytes) {
        require(bytes >= 0 && bytes <= in.remaining());
        return (int) bytes;
    }

    Bytes bytes(long size) {
        sizeCheck.accept(fitting(size));
        byte[] bytes = new byte[(int) size];
        in.get(bytes);
        return Bytes.wrap(bytes);
    }

    Bytes string() {
        return string(unsignedByte());
    }

    Bytes string(int first) {
        return switch (first) {
            case INT_8 -> digits(littleEndian(Byte.BYTES));
            case INT_16 -> digits(littleEndian(Short.BYTES));
            case INT_32 -> digits(littleEndian(Integer.BYTES));
            case LZF -> decompress(number(), number());
            default -> bytes(number(first));
        };
    }

    static Bytes digits(long number) {
        return Text.bytes(Long.toString(number));
    }

    /** Expands the next bytes, which are in the LZF format. */
    Bytes decompress(long compressed, long size) {
        int rest = in.remaining() - fitting(compressed);
        require(size >= 0 && size <= LZF_RATIO_MAX * compressed);
        sizeCheck.accept(size);
        byte[] out = new byte[(int) size];
        int at = 0;
        while (in.remaining() > rest) {
            int control = unsignedByte();
            int run = control >>> 5;
            if (run == 0) {
                in.get(out, at, control + 1);
                at += control + 1;
            } else {
                int end = at + 2 + run + (run == 7 ? unsignedByte() : 0);
                int distance = ((control & 0x1f) << Byte.SIZE | unsignedByte()) + 1;
                for (; at < end; at++) {
                    out[at] = out[at - distance];
                }
            }
        }
        require(at == size && in.remaining() == rest);
        return Bytes.wrap(out);
    }
}
