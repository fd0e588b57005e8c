package io.quorate.fuzz;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Damages inputs at each offset, in the ways that a lost check of a length or a field number lets through. The kept
 * inputs cover such a check, but not always with a value that does harm without it.
 */
final class Damage {

    /** Numbers that are huge in either byte order, negative, and zero. */
    private static final List<Bytes> INTS =
            Stream.of("7fffff7f", "ffffffff", "00000000").map(Parts::hex).toList();

    private static final Bytes HUGE_VARINT = Parts.hex("f0ffffff07");
    private static final Bytes HUGE_DECIMAL = Bytes.utf8("9".repeat(14));

    /** Added to a tag of Protobuf, it gives that of the next field, which may be unknown. */
    private static final int NEXT_FIELD = 1 << 3;

    private static final int WAYS = INTS.size() + 4;

    private Damage() {}

    /** The damaged copies, or a fixed sample of about {@code countMax} of them. */
    static List<Bytes> to(List<Bytes> inputs, int countMax) {
        int count = WAYS * inputs.stream().mapToInt(Bytes::size).sum();
        Random sample = new Random(1);
        List<Bytes> damaged = new ArrayList<>();
        for (Bytes input : inputs) {
            for (int i = 0; i < WAYS * input.size(); i++) {
                if (sample.nextInt(count) < countMax) {
                    damaged.add(damaged(input, i / WAYS, i % WAYS));
                }
            }
        }
        return damaged;
    }

    private static Bytes damaged(Bytes input, int at, int way) {
        Bytes head = input.slice(0, at);
        Bytes tail = input.slice(at + 1, input.size());
        return switch (way) {
            case 0 -> head;
            case 1 -> head.concat(Parts.prefixed(input.get(at) + 1, tail));
            case 2 ->
                head.concat(Character.isDigit(input.get(at)) ? HUGE_DECIMAL : HUGE_VARINT)
                        .concat(tail);
            case 3 -> head.concat(Parts.prefixed(input.get(at) + NEXT_FIELD, tail));
            default -> head.concat(INTS.get(way - 4)).concat(tail.slice(Math.min(3, tail.size()), tail.size()));
        };
    }
}
