package io.quorate.testing.soak;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A kind of world, or a fuzz target.
 *
 * @param id JUnit's unique id
 * @param test the class and the method, as in {@code RaftLinksTest#theDefaultsKeepARule}
 * @param arguments JUnit's name for the case of a parameterized test, and else empty
 */
record Kind(String module, String id, String test, String arguments, boolean isFuzzTarget) {

    private static final Pattern INVOCATION = Pattern.compile("invocation:#(\\d+)]$");

    /** The number of the case that a unique id of JUnit names. */
    static Optional<String> caseOf(String id) {
        Matcher invocation = INVOCATION.matcher(id);
        return invocation.find() ? Optional.of(invocation.group(1)) : Optional.empty();
    }

    static Kind of(List<String> fields) {
        return new Kind(
                fields.get(0), fields.get(1), fields.get(2), fields.get(3), Boolean.parseBoolean(fields.get(4)));
    }

    List<String> fields() {
        return List.of(module, id, test, arguments, Boolean.toString(isFuzzTarget));
    }

    String name() {
        return (test + " " + arguments).strip();
    }

    /** Whether a value of {@code -Dtest} names it: classes or methods, with {@code *} and commas. */
    boolean isNamedIn(String tests) {
        return Stream.of(tests.split(",", -1))
                .map(name -> name.contains("#") ? name.strip() : name.strip() + "#*")
                .anyMatch(name -> test.matches(Pattern.quote(name).replace("*", "\\E.*\\Q")));
    }

    /** The command that runs the world of a seed. */
    String commandFor(long seed) {
        return "./verify -pl :%s -Dtest=%s%s -D%s=%s"
                .formatted(
                        module,
                        test,
                        caseOf(id)
                                .map(number -> " -D" + SeedsExtension.CASE + "=" + number)
                                .orElse(""),
                        Seeds.SEED,
                        seed);
    }

    /** The command that gives a file to the fuzz target. */
    String commandFor(Path input) {
        return "./verify --soak -pl :%s -Dtest=%s -D%s=%s".formatted(module, test, Soak.FUZZ_INPUT, input);
    }
}
