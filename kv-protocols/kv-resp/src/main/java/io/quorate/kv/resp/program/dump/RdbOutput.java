package io.quorate.kv.resp.program.dump;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Pieces;

/** Writes what {@link RdbInput} reads, without compression. */
final class RdbOutput {

    private final Pieces out = new Pieces();

    int size() {
        return out.size();
    }

    Bytes bytes() {
        return out.join();
    }

    Pieces pieces() {
        return out;
    }

    RdbOutput unsignedByte(int value) {
        out.add(value);
        return this;
    }

    RdbOutput bigEndian(long number, int bytes) {
        for (int i = bytes - 1; i >= 0; i--) {
            unsignedByte((int) (number >>> (Byte.SIZE * i)));
        }
        return this;
    }

    RdbOutput littleEndian(long number, int bytes) {
        for (int i = 0; i < bytes; i++) {
            unsignedByte((int) (number >>> (Byte.SIZE * i)));
        }
        return this;
    }

    /** Writes an unsigned number in RDB's length encoding. */
    RdbOutput number(long number) {
        if (number >>> Integer.SIZE != 0) {
            return unsignedByte(RdbInput.LENGTH_64).bigEndian(number, Long.BYTES);
        }
        if (number >= RdbInput.LENGTH_14 << Byte.SIZE) {
            return unsignedByte(RdbInput.LENGTH_32).bigEndian(number, Integer.BYTES);
        }
        return number < RdbInput.LENGTH_14
                ? unsignedByte((int) number)
                : bigEndian(RdbInput.LENGTH_14 << Byte.SIZE | number, Short.BYTES);
    }

    RdbOutput string(Bytes string) {
        return number(string.size()).raw(string);
    }

    RdbOutput raw(Bytes bytes) {
        out.add(bytes);
        return this;
    }
}
