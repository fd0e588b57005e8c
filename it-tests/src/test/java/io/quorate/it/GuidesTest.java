package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What guides show is compiled, run or built by a test: a part of the named file. */
@Tag("slow")
class GuidesTest {

    private static final Pattern CODE = Pattern.compile(
            "(?ms)^(?:<!-- (\\S+) -->\\n)?```(?:java|kotlin|xml|yaml|(?<=-->\\n```)toml)\\n(.*?)^```\\n");
    private static final Pattern COMPILED = Pattern.compile(
            "examples/\\w+/(pom\\.xml|\\w+\\.toml|kubernetes\\.yaml|src/(main|test)/java/.+\\.java|src/main/kotlin/.+\\.kt|src/main/resources/.+\\.yaml)"
                    + "|addons/consensus-config/src/test/java/.+\\.java"
                    + "|it-tests/src/test/java/io/quorate/it/(CallMetrics|Traces)Test\\.java");

    private static List<Path> guides() throws IOException {
        return ManualPage.ofProject().stream()
                .filter(ManualPage::isGuide)
                .map(page -> Quorate.root().resolve(page.name()))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("guides")
    void codeIsPartOfTheFileAboveIt(Path guide) throws IOException {
        Matcher code = CODE.matcher(Files.readString(guide));
        int pieces = 0;
        while (code.find()) {
            pieces++;
            String file = String.valueOf(code.group(1));
            assertThat(file).as("above " + code.group(2)).matches(COMPILED);
            assertThat(lines(Files.readString(Quorate.root().resolve(file))))
                    .as(file)
                    .contains(lines(code.group(2)));
        }
        assertThat(pieces).as("pieces of code").isPositive();
    }

    /** The lines without indentation, since a guide may indent less. */
    private static String lines(String code) {
        return code.lines().map(String::strip).collect(Collectors.joining("\n", "\n", "\n"));
    }
}
