package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reads what an {@link Encoder} has written. The returned byte strings are slices of the input, not copies. */
final class Decoder {

    private final Bytes input;
    private int position;

    Decoder(Bytes input) {
        this.input = input;
    }

    /** The error for a malformed call. The front end never sends one, so it came from another client. */
    static KvException malformed() {
        return new KvException(
                new KvError.Invalid("the program 'etcd' cannot read this call; use a client of etcd's API"));
    }

    boolean hasMore() {
        return position < input.size();
    }

    long number() {
        long number = 0;
        for (int shift = 0; shift < Long.SIZE && hasMore(); shift += 7) {
            byte next = input.get(position++);
            number |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return number;
            }
        }
        throw malformed();
    }

    /** Reads a number from 0 to {@code max}. */
    int upTo(int max) {
        long number = number();
        if (number < 0 || number > max) {
            throw malformed();
        }
        return (int) number;
    }

    boolean flag() {
        return upTo(1) == 1;
    }

    <T> T oneOf(T[] choices) {
        return choices[upTo(choices.length - 1)];
    }

    Bytes bytes() {
        int size = upTo(Integer.MAX_VALUE);
        if (size > input.size() - position) {
            throw malformed();
        }
        position += size;
        return input.slice(position - size, position);
    }

    <T> List<T> list(Function<Decoder, T> reader) {
        int size = upTo(input.size() - position);
        List<T> items = new ArrayList<>(Math.min(size, 1_024));
        for (int i = 0; i < size; i++) {
            items.add(reader.apply(this));
        }
        return items;
    }

    <T> Optional<T> optional(Function<Decoder, T> reader) {
        return flag() ? Optional.of(reader.apply(this)) : Optional.empty();
    }
}
