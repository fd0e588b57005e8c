package io.quorate.runtime.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the specifications in {@code src/spec} with TLC, and that they name existing code. */
@Tag("slow")
class SpecificationTest {

    private static final boolean IS_SOAK = Boolean.getBoolean("quorate.spec.soak");

    /** A row of the README's table of faults. */
    private static final Pattern FAULT = Pattern.compile("(?m)^\\| (`[\\w`, ]+`) \\| `(\\w+-\\w+)` \\| `(\\w+)` \\|");

    private static final Pattern RULES = Pattern.compile("(?s)\\\\\\* the rules\n(.*?)\n\n");
    private static final Pattern CODE = Pattern.compile("(?m)^\\\\\\* Code: (.*)");

    /** Without these rules, the model violates the invariant. */
    record Fault(List<String> rules, Model model, String invariant) {}

    private static ModelChecker checker;

    @BeforeAll
    static void startTlc(@TempDir Path home) throws IOException {
        checker = new ModelChecker(home, IS_SOAK);
    }

    @AfterAll
    static void stopTlc() {
        checker.close();
    }

    static Stream<Model> models() {
        List<Path> files = new ArrayList<>(Model.files(Model.FOLDER, ".cfg"));
        if (IS_SOAK) {
            files.addAll(Model.files(Model.FOLDER.resolve("soak"), ".cfg"));
        }
        return files.stream().map(Model::read);
    }

    static Stream<Fault> faults() {
        return FAULT.matcher(Model.text(Model.FOLDER.resolve("README.md")))
                .results()
                .map(row -> new Fault(
                        List.of(row.group(1).replace("`", "").split(", ", -1)),
                        Model.named(row.group(2)),
                        row.group(3)));
    }

    @ParameterizedTest
    @MethodSource("models")
    void invariantsHoldAndGoalsAreReached(Model model) throws Exception {
        List<String> goals = matches(Pattern.compile("(?m)^\\\\\\* Reaches: (.*)"), model.config());

        ModelChecker.Result result = checker.check(model);

        assertThat(result.output()).contains("Model checking completed. No error has been found.");
        assertThat(result.errorCode()).isZero();
        assertThat(goals).as("the goals of the model").isNotEmpty();
        assertThat(result.goals()).containsAll(goals);
        assertThat(result.output())
                .as("the size of the model in the README")
                .containsPattern("(?m)^\\d+ states generated, " + states(model) + " distinct states");
    }

    private static String states(Model model) {
        Pattern row = Pattern.compile("(?m)^\\| `(?:soak/)?" + model + "` \\|.*\\| ([\\d,]+) \\|$");
        return matches(row, Model.text(Model.FOLDER.resolve("README.md")))
                .get(0)
                .replace(",", "");
    }

    @ParameterizedTest
    @MethodSource("faults")
    void faultIsFoundWithoutItsRule(Fault fault) throws Exception {
        Model model = fault.model().checkingOnly(fault.invariant());
        for (String rule : fault.rules()) {
            model = model.without(rule);
        }

        assertThat(checker.check(model).output()).contains("Invariant " + fault.invariant() + " is violated.");
    }

    @Test
    void everyRuleIsSwitchedOffOnce() {
        for (Path file : protocols()) {
            String module = file.getFileName().toString().replace(".tla", "");
            String declarations = matches(RULES, Model.text(file)).get(0);

            assertThat(faults().filter(fault -> fault.model().module().equals(module))
                            .flatMap(fault -> fault.rules().stream()))
                    .as("the rules of %s in the README", module)
                    .hasSameElementsAs(matches(Pattern.compile("(?m)^ +(\\w+)"), declarations));
        }
    }

    @Test
    void namedClassesAndMethodsExist() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String root : List.of(
                "src/main/java",
                "../consensus-host/src/main/java",
                "../consensus-storage/src/main/java",
                "../../consensus-api/src/main/java",
                "../../server/src/main/java")) {
            try (Stream<Path> files = Files.walk(Path.of(root))) {
                files.forEach(sources::add);
            }
        }
        for (Path file : protocols()) {
            assertThat(matches(CODE, Model.text(file)).stream().flatMap(SpecificationTest::words))
                    .as("the code that %s names", file.getFileName())
                    .isNotEmpty()
                    .allMatch(name -> sources.stream().anyMatch(source -> has(source, name)));
        }
    }

    /** Whether the file is the class of {@code Class} or {@code Class.method}, with that method. */
    private static boolean has(Path source, String name) {
        String[] parts = name.split("\\.", 2);
        return source.endsWith(parts[0] + ".java")
                && (parts.length == 1
                        || Pattern.compile("(?m)^ {4}\\w[^=(]* " + parts[1] + "\\(")
                                .matcher(Model.text(source))
                                .find());
    }

    private static List<Path> protocols() {
        return Model.files(Model.FOLDER, ".tla").stream()
                .filter(file -> !file.endsWith("Goals.tla"))
                .toList();
    }

    private static Stream<String> words(String line) {
        return Stream.of(line.split(" ", -1));
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
