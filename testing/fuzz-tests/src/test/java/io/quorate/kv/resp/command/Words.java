package io.quorate.kv.resp.command;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.stream.Stream;

/**
 * Arguments at the edges of what commands take. In an inline request, a word with a byte above 127 stands for one of
 * them, so changing a single byte turns any argument into another. The kept inputs depend on their order.
 */
public final class Words {

    static final int COUNT = 128;

    static final List<String> INTEGERS =
            split("0 1 2 3 -1 -2 7 64 100 -100 4096 70000 536870911 2147483647 -2147483648 4294967295"
                    + " 4611686018427387904 9223372036854775807 -9223372036854775807 -9223372036854775808");
    static final List<String> REALS = split("0 1 -0 1.5 13.4 -85.05112878 180 1e308 5e-324 inf -inf 0x1p3 1e4932 nan");
    static final List<String> BOUNDS = split("0 -1 2 (1 -inf +inf - + [a (m5 ( 9223372036854775807");
    static final List<String> IDS =
            split("0 1-1 2 5-0 9-* * $ > - + (1-1 0-18446744073709551615 18446744073709551615-18446744073709551615");
    static final List<String> PATTERNS = split("* m* *1? [^a-m]* [a\\ # *->a s* nosort");
    static final List<String> MEMBERS = split("a b m1 m17 1 \"\" \"\\x00\\xff\"");

    private static final List<String> STRINGS = split("string number long none");
    private static final List<String> KEYS =
            split("string number long none list biglist set bigset hash bighash zset bigzset geo stream sparse");

    /** Long enough for pages of their own, for extents, and for a glob to take quadratic time. */
    private static final List<String> LONG =
            List.of("v".repeat(1_500), "a".repeat(70_000), "*" + "a".repeat(30_000) + "b");

    private static final List<String> ALL = Stream.of(LONG, KEYS, INTEGERS, REALS, BOUNDS, IDS, PATTERNS, MEMBERS)
            .flatMap(List::stream)
            .toList();

    public static final String LONG_TEXT = placeholder(1);
    public static final String LONG_GLOB = placeholder(2);

    private Words() {}

    private static List<String> split(String words) {
        return List.of(words.split(" "));
    }

    static String placeholder(int index) {
        return Character.toString(COUNT + index);
    }

    /** The keys that suit a group of commands, in the state that inputs start from. */
    static List<String> keysOf(String group) {
        return switch (group) {
            case "string", "bitmap" -> STRINGS;
            case "list", "set", "hash" -> List.of(group, "big" + group, "big" + group, "none");
            case "sorted-set" -> List.of("zset", "bigzset", "bigzset", "none");
            case "geo" -> List.of("geo", "geo", "bigzset");
            case "stream" -> List.of("stream");
            case "hyperloglog" -> List.of("sparse", "none");
            default -> KEYS;
        };
    }

    /** Replaces the placeholders in a line. */
    public static String expand(String line) {
        return Stream.of(line.split(" ", -1)).map(Words::expandWord).collect(joining(" "));
    }

    private static String expandWord(String word) {
        for (int i = 0; i < word.length(); i++) {
            if (word.charAt(i) >= COUNT) {
                return ALL.get((word.charAt(i) - COUNT) % ALL.size());
            }
        }
        return word;
    }
}
