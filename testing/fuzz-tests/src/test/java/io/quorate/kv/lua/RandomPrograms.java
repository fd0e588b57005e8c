package io.quorate.kv.lua;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes valid Lua from templates, in which a capital letter after {@code $} is a random part. */
final class RandomPrograms {

    private static final String PRELUDE =
            "local log, a, b, c = {}, 1, 2, 3 local t = setmetatable({}, {__index = function() return 4 end})"
                    + " local function f(...) log[#log + 1] = select('#', ...) .. tostring((...)) return ... end ";

    private static final List<String> VARIABLES = List.of("a", "b", "c");
    private static final List<String> TARGETS = List.of("$V", "$V", "t.x", "t[$N]");

    private static final List<String> NUMBERS = List.of(
            "1",
            "2",
            "0.5",
            "7",
            "$V",
            "$V",
            "t.x",
            "t[$N]",
            "($N + $N)",
            "$N - $N",
            "$N * $N",
            "$N % 3",
            "- $N",
            "#{$L}",
            "(f($N, $L))",
            "($E and $N or $N)",
            "select('#', $L)",
            "(function(a, ...) $B return $N end)($N, $L)");

    private static final List<String> EXPRESSIONS = List.of(
            "nil",
            "true",
            "false",
            "'s'",
            "$N",
            "...",
            "f($L)",
            "f()",
            "(f($L))",
            "not $E",
            "$E and $E",
            "$E or $E",
            "$N < $N",
            "$N >= $N",
            "($E) == ($E)",
            "$N .. 'x' .. $N",
            "unpack({x = $E, 1, 2; [9] = $E})",
            "('ab'):byte(1, $N)",
            "(pcall(function(...) $B end, $L))",
            "coroutine.wrap(function(...) $B coroutine.yield($L) end)($L)");

    private static final List<String> STATEMENTS = List.of(
            "f($L)",
            "f($E)",
            "$T = $N",
            "$T, $T = $N, $N, $L",
            "local $V = $N",
            "local $V, x, y = $N, $L f(x, y)",
            "do $B end",
            "if $E then $B end",
            "if $E then $B elseif $E then $B else $B end",
            "for $V = 1, 2 do $B end",
            "for _, $V in ipairs{1, 2} do $B if $E then break end $B end",
            "while true do $B break end",
            "do local n = 0 repeat local m = n n = n + 1 $B until m > 0 or $E end",
            "local function g(...) $B return f($L) end f(g($L))",
            "t.g = function(...) $V = $N return $V end f(t.g())");

    private static final List<String> FUNCTIONS = List.of(
            ("string.byte string.char string.find string.format string.format string.gsub string.gsub string.match string.match"
                            + " string.rep string.sub table.concat table.insert table.remove table.sort table.maxn table.foreach"
                            + " math.random math.fmod math.frexp math.ldexp math.modf math.max bit.tohex bit.lshift bit.band"
                            + " struct.pack struct.unpack struct.size cjson.encode cjson.decode cmsgpack.pack cmsgpack.unpack"
                            + " cmsgpack.unpack_limit tonumber tostring select unpack next rawset error loadstring xpcall")
                    .split(" ", -1));

    private static final List<String> ARGUMENTS = List.of(
            "nil",
            "true",
            "0",
            "1",
            "2",
            "-1",
            "-3",
            "16",
            "0.1",
            "255",
            "2^31",
            "-2^31",
            "2^31-1",
            "2^63",
            "-2^63",
            "1e308",
            "1/0",
            "0/0",
            "{}",
            "{3, 1, 2}",
            "{'a', {}, x = 1}",
            "type",
            "function(...) return ... end");

    private static final List<String> FRAGMENTS = List.of(
            ("a b ab 1 0 9 . % %% %a %d %s %5.2f %g %x %q %b %f %1 ( ) () [ ] [^ - + * ? ^ $ { } : , \" \"a\" \\\\ \\\\u00"
                            + " null e 0x < > ! c0 i I d s h \\0 \\129 \\146 \\161 \\203 \\220 \\255")
                    .split(" ", -1));

    private final Random random;

    RandomPrograms(Random random) {
        this.random = random;
    }

    /** A program that returns a trace of what it has computed. */
    String program() {
        return PRELUDE + expand("$B $B", 4) + " f(a) f(b) f(c) return table.concat(log, ' ')";
    }

    /** A call of a library function with arguments that are likely to be wrong. */
    String libraryCall() {
        List<String> arguments = new ArrayList<>();
        for (int left = 1 + random.nextInt(4); left > 0; left--) {
            arguments.add(random.nextInt(arguments.size() + 2) > 1 - left % 2 ? pick(ARGUMENTS) : string());
        }
        return "return " + pick(FUNCTIONS) + "(" + String.join(", ", arguments) + ")";
    }

    private String string() {
        return Stream.generate(() -> pick(FRAGMENTS))
                .limit(random.nextInt(6))
                .collect(Collectors.joining("", "'", "'"))
                .replaceAll("\\\\0(?=\\d)", "\\\\000");
    }

    private String expand(String template, int depth) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < template.length(); i++) {
            text.append(
                    template.charAt(i) == '$' ? part(template.charAt(++i), depth - 1) : template.substring(i, i + 1));
        }
        return text.toString();
    }

    private String part(char kind, int depth) {
        return switch (kind) {
            case 'V' -> pick(VARIABLES);
            case 'T' -> expand(pick(TARGETS), depth);
            case 'N' -> expand(pick(depth > 0 ? NUMBERS : NUMBERS.subList(0, 7)), depth);
            case 'E' -> expand(pick(depth > 0 ? EXPRESSIONS : EXPRESSIONS.subList(0, 6)), depth);
            case 'L' -> expand(random.nextBoolean() ? "$E" : "$E, $E", depth + 1);
            case 'S' -> expand(pick(depth > 0 ? STATEMENTS : STATEMENTS.subList(0, 6)), depth) + ";";
            default -> expand(random.nextBoolean() ? "$S" : "$S $S", depth + 1);
        };
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
