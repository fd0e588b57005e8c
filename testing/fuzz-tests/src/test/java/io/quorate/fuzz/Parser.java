package io.quorate.fuzz;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * One parser of a {@link CombinedTarget}.
 *
 * @param refusals the exceptions with which it refuses an input
 * @param extremes inputs that are too long for a search, such as deeply nested ones
 * @param damagedMax how many damaged copies of the seeds each build tries
 */
public record Parser(
        Callable<List<Bytes>> seeds,
        Decoder<?> decoder,
        List<Class<? extends Exception>> refusals,
        List<Bytes> extremes,
        int damagedMax) {

    public interface Decoder<T> {
        T decode(Bytes input) throws Exception;
    }

    public interface Encoder<T> {
        Bytes encode(T value) throws Exception;
    }

    /** A parser that refuses with an {@link IllegalArgumentException}. */
    public static Parser of(Callable<List<Bytes>> seeds, Decoder<?> decoder) {
        return new Parser(seeds, decoder, List.of(IllegalArgumentException.class), List.of(), 4_000);
    }

    /** A parser whose seeds are these values, and whose results must survive their encoding. */
    public static <T> Parser ofCodec(Decoder<T> decoder, Encoder<T> encoder, List<T> values) {
        return of(
                () -> {
                    List<Bytes> seeds = new ArrayList<>();
                    for (T value : values) {
                        seeds.add(encoder.encode(value));
                    }
                    return seeds;
                },
                input -> checkSurvives(decoder.decode(input), encoder, decoder));
    }

    /** As {@link #ofCodec}, for results without {@code equals}: it compares their encodings. */
    public static Parser ofRewriter(Decoder<Bytes> rewriter, Bytes... seeds) {
        return ofCodec(rewriter, bytes -> bytes, List.of(seeds));
    }

    /** Checks that a value can be encoded, and decoded to an equal one. */
    public static <T> T checkSurvives(T value, Encoder<T> encoder, Decoder<T> decoder) {
        T again = unrefused(() -> decoder.decode(encoder.encode(value)));
        if (!again.equals(value)) {
            throw new AssertionError(value + " comes back as " + again);
        }
        return value;
    }

    /** Runs a step in which even the parser's refusal is a fault. */
    public static <T> T unrefused(Callable<T> step) {
        try {
            return step.call();
        } catch (Exception failure) {
            throw new AssertionError("an accepted input fails later", failure);
        }
    }

    /** The result of a parser that refuses by returning nothing. */
    public static <T> T required(Optional<T> result) {
        if (result.isEmpty()) {
            throw new IllegalArgumentException("refused");
        }
        return result.get();
    }

    public Parser refusingWith(Class<? extends Exception> refusal) {
        return new Parser(seeds, decoder, List.of(refusal), extremes, damagedMax);
    }

    public Parser orWith(Class<? extends Exception> refusal) {
        List<Class<? extends Exception>> all = new ArrayList<>(refusals);
        all.add(refusal);
        return new Parser(seeds, decoder, all, extremes, damagedMax);
    }

    public Parser withExtremes(Bytes... inputs) {
        return new Parser(seeds, decoder, refusals, List.of(inputs), damagedMax);
    }

    /** Tries fewer damaged seeds, because this parser is slow. */
    public Parser withDamagedMax(int count) {
        return new Parser(seeds, decoder, refusals, extremes, count);
    }

    boolean accepts(Bytes input) throws Exception {
        try {
            decoder.decode(input);
            return true;
        } catch (Exception failure) {
            if (refusals.stream().noneMatch(type -> type.isInstance(failure)) || isAccident(failure)) {
                throw failure;
            }
            return false;
        }
    }

    /** Buffers and collections also throw these types, but for a length that nobody has checked. */
    private static boolean isAccident(Exception failure) {
        if (!(failure instanceof RuntimeException)) {
            return false;
        }
        StackTraceElement[] trace = failure.getStackTrace();
        String thrower = trace.length == 0 ? "" : trace[0].getClassName();
        return thrower.startsWith("java.") && !thrower.equals(Enum.class.getName());
    }
}
