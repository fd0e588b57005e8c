package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Writes the fields of requests, replies and rows. Numbers are varints; byte strings and lists are prefixed with their
 * length.
 */
final class Encoder {

    private byte[] buffer;
    private int size;

    Encoder() {
        this(0);
    }

    /** Creates an encoder with an initial capacity of {@code bytes}, plus room for a few numbers. */
    Encoder(int bytes) {
        this.buffer = new byte[bytes + 40];
    }

    Encoder number(long number) {
        reserve(10);
        long rest = number;
        while ((rest & ~0x7FL) != 0) {
            buffer[size++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        buffer[size++] = (byte) rest;
        return this;
    }

    /** Writes the low bytes of a number in big-endian order, so that row keys sort by that number. */
    Encoder sortable(long number, int bytes) {
        reserve(bytes);
        for (int shift = Byte.SIZE * (bytes - 1); shift >= 0; shift -= Byte.SIZE) {
            buffer[size++] = (byte) (number >>> shift);
        }
        return this;
    }

    Encoder flag(boolean flag) {
        return number(flag ? 1 : 0);
    }

    // The ordinals of the constants are part of the format; a test checks that they do not change.
    @SuppressWarnings("EnumOrdinal")
    Encoder choice(Enum<?> choice) {
        return number(choice.ordinal());
    }

    Encoder bytes(Bytes bytes) {
        return number(bytes.size()).raw(bytes);
    }

    /** Writes bytes without their length. */
    Encoder raw(Bytes bytes) {
        reserve(bytes.size());
        bytes.copyTo(buffer, size);
        size += bytes.size();
        return this;
    }

    <T> Encoder list(List<T> items, BiConsumer<T, Encoder> writer) {
        number(items.size());
        for (T item : items) {
            writer.accept(item, this);
        }
        return this;
    }

    <T> Encoder optional(Optional<T> item, BiConsumer<T, Encoder> writer) {
        flag(item.isPresent());
        item.ifPresent(present -> writer.accept(present, this));
        return this;
    }

    Encoder keys(List<Bytes> keys) {
        return list(keys, (key, out) -> out.bytes(key));
    }

    Encoder optionalKey(Optional<Bytes> key) {
        return optional(key, (present, out) -> out.bytes(present));
    }

    private void reserve(int bytes) {
        if (bytes > buffer.length - size) {
            buffer = Arrays.copyOf(buffer, Math.max(2 * buffer.length, size + bytes + 40));
        }
    }

    Bytes finish() {
        return Bytes.wrap(buffer, 0, size);
    }
}
