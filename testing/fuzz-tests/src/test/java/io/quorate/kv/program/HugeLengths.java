package io.quorate.kv.program;

import io.quorate.api.Bytes;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;

/**
 * Tries huge lengths at each position of valid inputs. A covering input that is refused for a length usually has a
 * small one, and so would not show an allocation before the check.
 */
public final class HugeLengths {

    private static final int ALLOCATED_BYTES_MAX = 4 << 20;

    private HugeLengths() {}

    /**
     * Each length replaces one byte, two, and as many as it has.
     *
     * @param lengths huge lengths in the encodings of the format, in hexadecimal
     * @param parser catches only its documented refusal
     */
    public static void check(List<byte[]> inputs, List<String> lengths, Consumer<Bytes> parser) {
        for (String length : lengths) {
            Bytes huge = Bytes.wrap(HexFormat.of().parseHex(length));
            for (byte[] input : inputs) {
                for (int at = 0; at < input.length; at++) {
                    for (int count : List.of(1, 2, huge.size())) {
                        check(replace(Bytes.wrap(input), at, count, huge), parser);
                    }
                }
            }
        }
    }

    private static Bytes replace(Bytes input, int at, int count, Bytes by) {
        Bytes rest = input.slice(Math.min(input.size(), at + count), input.size());
        return input.slice(0, at).concat(by).concat(rest);
    }

    private static void check(Bytes input, Consumer<Bytes> parser) {
        try {
            Cost.requireAllocationBelow(ALLOCATED_BYTES_MAX, () -> parser.accept(input));
        } catch (RuntimeException | Error failure) {
            throw new AssertionError("failed on " + input.toHex(), failure);
        }
    }
}
