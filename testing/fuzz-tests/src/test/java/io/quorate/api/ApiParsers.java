package io.quorate.api;

import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.support.QuorumRule;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** The notations of settings, and the files of keys and certificates. */
public final class ApiParsers {

    private static final List<NodeId> VOTERS =
            Membership.initial(Member.voters("a", "b", "c", "d")).voters();
    private static final List<Setting> SETTINGS = List.of(
            Setting.bool("b", true, ""),
            Setting.number("n", 1, Long.MIN_VALUE, Long.MAX_VALUE, ""),
            Setting.fraction("f", 0.5, ""),
            Setting.duration("d", Duration.ofSeconds(5), Duration.ZERO, Duration.ofMillis(Long.MAX_VALUE), ""),
            Setting.size("s", 1 << 20, 0, Long.MAX_VALUE, ""),
            Setting.path("p", "data", ""));

    private ApiParsers() {}

    public static Parser addresses() {
        return Parser.of(() -> Parts.texts("localhost:7001", "127.0.0.1:1", "[::1]:7001", "::1:7001"), input -> {
            String text = input.toUtf8();
            HostPort.problem(text);
            HostPort address = Parser.required(HostPort.findLenient(text));
            return Parser.unrefused(() -> HostPort.parse(address.toString()));
        });
    }

    /** The first byte chooses the type. A value that passes the check must be usable. */
    public static Parser settingValues() {
        return Parser.of(
                () -> IntStream.range(0, SETTINGS.size())
                        .mapToObj(i ->
                                Parts.prefixed(i, Bytes.utf8(SETTINGS.get(i).defaultValue())))
                        .toList(),
                input -> {
                    Setting setting = SETTINGS.get(Parts.kind(input) % SETTINGS.size());
                    String given = Parts.body(input).toUtf8();
                    Parser.required(Optional.of(given)
                            .filter(text -> setting.problem(text).isEmpty()));
                    String value = setting.canonical(given);
                    return Parser.unrefused(() -> switch (setting.type()) {
                        case NUMBER, DURATION, SIZE ->
                            setting.scalar(value)
                                    .filter(number -> number >= setting.min())
                                    .orElseThrow();
                        case FRACTION -> Double.parseDouble(value);
                        case PATH -> Path.of(value);
                        default -> value;
                    });
                });
    }

    /** A position's text is also that of a place. Each has only one text. */
    public static Parser places() {
        return Parser.of(
                () -> Parts.texts(
                        "0000000000000000-0",
                        "5f3a9c0e12ab77d1-1042",
                        "ff3a9c0e12ab77d1-9223372036854775807.999999999"),
                input -> {
                    String text = input.toUtf8();
                    Object parsed = text.contains(".") ? FeedPlace.parse(text) : Position.parse(text);
                    if (!Parser.unrefused(() -> FeedPlace.parse(text))
                            .toString()
                            .equals(text)) {
                        throw new AssertionError(parsed + " has a second text: " + text);
                    }
                    return parsed;
                });
    }

    public static Parser quorumRules() {
        return Parser.of(() -> Parts.texts("majority", "simple:3,2", "grid:2x2", "weighted:1=2, 2=1,3=1"), input -> {
            QuorumRule rule = Parser.required(QuorumRule.find(input.toUtf8(), VOTERS));
            Set<NodeId> up = Set.copyOf(VOTERS);
            return Parser.unrefused(() -> List.of(rule.canElect(up), rule.canDecide(up), rule.bearableLosses(up)));
        });
    }
}
