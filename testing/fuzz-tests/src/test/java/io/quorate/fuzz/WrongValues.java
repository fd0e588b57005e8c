package io.quorate.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces each value in JSON, TOML or RESP by a negative one, and by one of each other type. The syntax stays whole,
 * so unlike most {@link Damage} these inputs reach the code that uses a value.
 */
public final class WrongValues {

    private static final List<String> VALUES = List.of("-1", "true", "\"\"", "[1]", "{}");

    /** A string, number or truth value, or the bracket that opens a list or table. */
    private static final Pattern VALUE =
            Pattern.compile("(?<=[:=,\\[$*]) ?(\"[^\"]*\"(?!:)|-?[0-9]+|true|false|[\\[{])");

    private WrongValues() {}

    /** Each changed input must give a result or a clean refusal. */
    public static void check(FuzzTarget target, List<byte[]> inputs) throws InterruptedException {
        List<byte[]> changed = new ArrayList<>();
        for (byte[] input : inputs) {
            String text = new String(input, ISO_8859_1);
            for (Matcher value = VALUE.matcher(text); value.find(); ) {
                String head = text.substring(0, value.start(1));
                String tail = text.substring(endOf(value, text));
                VALUES.forEach(wrong -> changed.add((head + wrong + tail).getBytes(ISO_8859_1)));
            }
        }
        assertThat(changed).isNotEmpty();
        new Replay(target).refusedOf(changed);
    }

    private static int endOf(Matcher value, String text) {
        int end = value.end();
        for (int depth = nesting(text.charAt(end - 1)); depth > 0 && end < text.length(); end++) {
            depth += nesting(text.charAt(end));
        }
        return end;
    }

    private static int nesting(char letter) {
        return switch (letter) {
            case '[', '{' -> 1;
            case ']', '}' -> -1;
            default -> 0;
        };
    }
}
