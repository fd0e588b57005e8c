package io.quorate.kv.resp.program.dump;

import static io.quorate.kv.resp.program.dump.RdbInput.require;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.RespError;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;

/** The DUMP payload of a string. Versions 1 and 2 of the {@code resp} program dump and restore no other type. */
public final class StringPayload {

    private StringPayload() {}

    public static Bytes encode(Bytes value) {
        return Footer.append(new RdbOutput()
                .unsignedByte(RdbType.STRING.code())
                .string(value)
                .bytes());
    }

    /**
     * Decodes a payload as versions 1 and 2 of the {@code resp} program do, with the same errors in the same order.
     *
     * @param sizeCheck receives the uncompressed size before it is allocated, and may throw
     */
    public static Bytes decode(Bytes payload, LongConsumer sizeCheck) {
        ByteBuffer value = Footer.strip(payload);
        RdbInput in = new RdbInput(value, sizeCheck);
        try {
            if (in.unsignedByte() != RdbType.STRING.code()) {
                throw new RespError("ERR Bad data format: only strings can be restored");
            }
            int first = in.unsignedByte();
            if (first >= RdbInput.INT_8 && first <= RdbInput.INT_32) {
                return in.string(first);
            }
            if (first != RdbInput.LZF) {
                require(length(in, first) == in.remaining());
                return Bytes.copyOf(value);
            }
            long compressed = length(in, in.unsignedByte());
            long size = length(in, in.unsignedByte());
            require(compressed == in.remaining());
            return in.decompress(compressed, size);
        } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
            throw RdbInput.malformed();
        }
    }

    private static long length(RdbInput in, int first) {
        require(first <= RdbInput.LENGTH_32);
        return in.number(first);
    }
}
