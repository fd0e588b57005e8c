package io.quorate.kv.resp.program.wire;

import io.quorate.api.Bytes;
import java.util.function.LongConsumer;

/**
 * A glob pattern with {@code *}, {@code ?}, {@code [^a-z]} and backslash escapes. Matching backtracks only to the last
 * star, so its time is bounded by the product of both lengths.
 *
 * @param steps receives the amount of work done, and may throw to abort the match
 */
public record Glob(Bytes pattern, LongConsumer steps) {

    private static final int MISMATCH = -1;

    /**
     * A pattern, divided before its first wildcard.
     *
     * @param literal what every match begins with, without escapes
     */
    public record Start(Bytes literal, Bytes rest) {}

    public static Start startOf(Bytes pattern) {
        Glob glob = new Glob(pattern, steps -> {});
        byte[] literal = new byte[pattern.size()];
        int size = 0;
        int at = 0;
        while (at < pattern.size() && !glob.is(at, '*') && !glob.is(at, '?') && !glob.is(at, '[')) {
            at += glob.isEscape(at) ? 1 : 0;
            literal[size++] = pattern.get(at++);
        }
        return new Start(Bytes.wrap(literal).slice(0, size), pattern.slice(at, pattern.size()));
    }

    public boolean matches(Bytes text) {
        int at = 0;
        int afterStar = MISMATCH;
        int starEnd = 0;
        int read = 0;
        while (read < text.size() || is(at, '*')) {
            steps.accept(1);
            if (is(at, '*')) {
                afterStar = ++at;
                starEnd = read;
                continue;
            }
            at = after(at, Byte.toUnsignedInt(text.get(read++)));
            if (at == MISMATCH) {
                if (afterStar == MISMATCH) {
                    return false;
                }
                at = afterStar;
                read = ++starEnd;
            }
        }
        return at == pattern.size();
    }

    /**
     * Matches one byte against the pattern element at an index. Returns the index after the element, or
     * {@link #MISMATCH}.
     */
    private int after(int at, int letter) {
        if (at == pattern.size()) {
            return MISMATCH;
        }
        if (is(at, '[')) {
            return afterClass(at + 1, letter);
        }
        int literal = isEscape(at) ? at + 1 : at;
        return is(at, '?') || is(literal, letter) ? literal + 1 : MISMATCH;
    }

    private int afterClass(int begin, int letter) {
        boolean negated = is(begin, '^');
        boolean found = false;
        int at = negated ? begin + 1 : begin;
        for (; at < pattern.size() && !is(at, ']'); at++) {
            if (isEscape(at)) {
                found |= is(++at, letter);
            } else if (is(at + 1, '-') && at + 2 < pattern.size()) {
                found |= (letter - letter(at)) * (letter - letter(at + 2)) <= 0;
                at += 2;
            } else {
                found |= is(at, letter);
            }
        }
        steps.accept(at - begin);
        return found == negated ? MISMATCH : Math.min(at + 1, pattern.size());
    }

    private boolean isEscape(int at) {
        return is(at, '\\') && at + 1 < pattern.size();
    }

    private boolean is(int at, int letter) {
        return at < pattern.size() && letter(at) == letter;
    }

    private int letter(int at) {
        return Byte.toUnsignedInt(pattern.get(at));
    }
}
