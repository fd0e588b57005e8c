package io.quorate.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** MISTAKES.md has a test for each mistake, and all these tests exist. */
class MistakesTest {

    private static final Path TABLE = Path.of("MISTAKES.md");
    private static final List<Path> TESTS = List.of(
            Path.of("src/test/java"),
            Path.of("../runtime/consensus-host/src/test/java"),
            Path.of("../runtime/consensus-storage/src/test/java"),
            Path.of("../runtime/consensus-runtime/src/test/java"));
    private static final Pattern NAME = Pattern.compile("`(\\w+)#(\\w+)`");
    private static final int MISTAKES = 71;

    @Test
    void everyMistakeHasARowWithATest() throws IOException {
        List<String> rows = Files.readAllLines(TABLE).stream()
                .filter(line -> line.startsWith("| ") && !line.startsWith("| mistake |"))
                .toList();
        assertThat(rows).hasSize(MISTAKES).allMatch(row -> NAME.matcher(row).find());
        assertThat(rows.stream().map(row -> row.split("\\|", -1)[1])).doesNotHaveDuplicates();
    }

    @Test
    void everyTestInTheTableExists() throws IOException {
        Map<String, String> sources = sources();
        Matcher names = NAME.matcher(Files.readString(TABLE));
        while (names.find()) {
            String source = sources.getOrDefault(names.group(1) + ".java", "");
            Pattern test =
                    Pattern.compile("@(Test|ParameterizedTest|Property)\\b[^;{}]*void " + names.group(2) + "\\(");
            assertThat(test.matcher(source).find()).as(names.group()).isTrue();
        }
    }

    private static Map<String, String> sources() throws IOException {
        Map<String, String> sources = new HashMap<>();
        for (Path root : TESTS) {
            try (Stream<Path> files = Files.walk(root)) {
                for (Path file :
                        files.filter(path -> path.toString().endsWith(".java")).toList()) {
                    sources.put(file.getFileName().toString(), Files.readString(file));
                }
            }
        }
        return sources;
    }
}
