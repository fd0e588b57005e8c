package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The tables of MISTAKES.md: they are complete, and the tests and classes that they name exist. */
class MistakesTest {

    private static final Pattern NAMED = Pattern.compile("`([A-Z]\\w+)#(\\w+)`");
    private static final Pattern CLASS = Pattern.compile("`([A-Z]\\w+)`");
    private static final Pattern CHECK = Pattern.compile("\\b(?:check|violation)\\([^\"]*\"([^\"]+)\"");
    private static final Path CORE = Path.of("src/main/java/io/quorate/paxos/core");
    private static final int RULES = 20;
    private static final int SITUATIONS = 45;
    private static final int MISTAKES = 68;

    /** The rows of the table under a heading, by their first cells. */
    private static Map<String, List<String>> table(String file, String heading) throws IOException {
        Map<String, List<String>> rows = new LinkedHashMap<>();
        boolean inside = false;
        for (String line : Files.readAllLines(Path.of(file))) {
            if (line.startsWith("## ")) {
                inside = line.equals("## " + heading);
            } else if (inside && line.startsWith("| ")) {
                List<String> cells = List.of(line.substring(2).split(" \\|(?: |$)", -1));
                assertThat(rows.put(cells.get(0), cells)).as(line).isNull();
            }
        }
        rows.remove(rows.keySet().iterator().next());
        return rows;
    }

    private static String source(String type) {
        try (Stream<Path> modules = Files.walk(Path.of(".."), 2)) {
            for (Path module : modules.sorted().toList()) {
                Path sources = module.resolve("src");
                if (Files.isDirectory(sources)) {
                    try (Stream<Path> files = Files.walk(sources)) {
                        Path file = files.filter(path -> path.endsWith(type + ".java"))
                                .findFirst()
                                .orElse(null);
                        if (file != null) {
                            return Files.readString(file);
                        }
                    }
                }
            }
            return "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void everySituationAndEveryMistakeHasItsRow() throws IOException {
        assertThat(table("MISTAKES.md", "Situations"))
                .hasSize(SITUATIONS)
                .allSatisfy((situation, cells) -> assertThat(cells.get(1)).contains("#"));
        assertThat(table("MISTAKES.md", "Mistakes of similar systems"))
                .hasSize(MISTAKES)
                .allSatisfy((mistake, cells) -> assertThat(cells.get(1)).isNotBlank());
    }

    @Test
    void everyTestThatIsNamedIsThere() throws IOException {
        Map<String, String> sources = new LinkedHashMap<>();
        List<String> missing = new ArrayList<>();
        Matcher named = NAMED.matcher(Files.readString(Path.of("MISTAKES.md")));
        while (named.find()) {
            String source = sources.computeIfAbsent(named.group(1), MistakesTest::source);
            if (!Pattern.compile("\\b" + named.group(2) + "\\b").matcher(source).find()) {
                missing.add(named.group());
            }
        }
        assertThat(missing).isEmpty();
        assertThat(sources).hasSizeGreaterThan(5);
    }

    /** The rules that the messages of all checks begin with, and the classes of those checks. */
    private static Map<String, Set<String>> checks() throws IOException {
        Map<String, Set<String>> checks = new TreeMap<>();
        try (Stream<Path> files = Files.list(CORE)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                String type = file.getFileName().toString().replace(".java", "");
                Matcher check = CHECK.matcher(Files.readString(file));
                while (check.find()) {
                    String rule = check.group(1).replaceFirst(":.*", "");
                    checks.computeIfAbsent(rule, any -> new TreeSet<>()).add(type);
                }
            }
        }
        return checks;
    }

    @Test
    void everyCheckNamesARuleOfTheTable() throws IOException {
        Map<String, Set<String>> expected = new TreeMap<>();
        table("MISTAKES.md", "Rules").forEach((rule, cells) -> {
            Set<String> classes = new TreeSet<>();
            CLASS.matcher(cells.get(1)).results().forEach(one -> classes.add(one.group(1)));
            expected.put(rule, classes);
        });
        assertThat(expected).hasSize(RULES);
        // The first is a condition of settings, the second is checked by the host.
        expected.remove("quorums meet");
        expected.remove("known by ID and boot");
        assertThat(checks()).isEqualTo(expected);
    }

    @Test
    void theDesignExplainsTheSameRules() throws IOException {
        assertThat(table("DESIGN.md", "Rules that are always checked").keySet())
                .isEqualTo(table("MISTAKES.md", "Rules").keySet());
    }
}
