package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Keeps house: rules over the files of the project, which no compiler checks. */
class TidyTest {

    private static final Pattern PROTOCOL_WORD =
            Pattern.compile("(?i)\\b(terms?|ballots?|slots?|votes?|voted|raft|paxos|commitIndex"
                    + "|appendEntries|prepare[sd]? ballot|candidate)\\b");

    /** Folders of tools, of builds, and of {@code quorate up}. */
    private static final Pattern NOT_OF_PROJECT = Pattern.compile("(.*/)?(\\..*|target|quorate-cluster)");

    private static Path root;
    private static final TreeMap<String, List<String>> LINES = new TreeMap<>();

    @BeforeAll
    static void readFiles() throws IOException {
        root = Checkout.root();
        read(root);
        assertThat(LINES.keySet()).as("files of the project").hasSizeGreaterThan(100);
    }

    private static void read(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.toList()) {
                String name = root.relativize(entry).toString();
                if (Files.isRegularFile(entry) && isText(name)) {
                    LINES.put(name, Files.readAllLines(entry, UTF_8));
                } else if (Files.isDirectory(entry)
                        && !NOT_OF_PROJECT.matcher(name).matches()) {
                    read(entry);
                }
            }
        }
    }

    private static boolean isText(String name) {
        return !name.contains("/src/generated/")
                && (name.matches(".*\\.(java|md|xml|toml|proto|thrift|sh|properties|yml)")
                        || name.contains("META-INF/services/"));
    }

    @AfterAll
    static void freeFiles() {
        LINES.clear();
    }

    /** The log is for people, who see "term" whatever the engine. */
    @Test
    void hostHasNoWordOfAnyProtocol() {
        assertThat(linesWith(
                        name -> name.matches("runtime/consensus-(host|storage|runtime)/src/main/.*")
                                && !name.endsWith("/EventLog.java"),
                        line -> PROTOCOL_WORD.matcher(line).find()
                                && PROTOCOL_WORD
                                        .matcher(line.replaceAll("\\s*(import|package) .*", ""))
                                        .find()))
                .isEmpty();
    }

    @Test
    void linesHaveNoTabsAndNoTrailingSpace() {
        assertThat(linesWith(name -> true, line -> line.contains("\t") || line.endsWith(" ")))
                .isEmpty();
    }

    @Test
    void noConflictOfAMergeIsLeft() {
        assertThat(linesWith(name -> true, line -> line.startsWith("<".repeat(7) + " ")))
                .isEmpty();
    }

    @Test
    void nothingIsLeftForLaterWithoutAnIssue() {
        assertThat(linesWith(
                        TidyTest::isForeignToThisTest,
                        line -> (line.contains("TODO") || line.contains("FIXME") || line.contains("XXX"))
                                && line.matches(".*\\b(TODO|FIXME|XXX)\\b.*")
                                && !line.matches(".*\\(#\\d+\\).*")))
                .isEmpty();
    }

    @Test
    void mainCodePrintsOnlyInTheCommandLine() {
        assertThat(linesWith(
                        name -> name.contains("/src/main/java/")
                                && !name.startsWith("cli/")
                                && !name.endsWith("server/log/Logging.java")
                                && !name.startsWith("examples/")
                                && !name.contains("/testing/soak/")
                                && !name.startsWith("testing/testkit/"),
                        line -> line.contains("System.out") || line.contains("System.err")))
                .isEmpty();
    }

    @Test
    void noTestIsDisabled() {
        assertThat(linesWith(TidyTest::isForeignToThisTest, line -> line.contains("@Disabled")))
                .isEmpty();
    }

    @Test
    void suppressedWarningsHaveAReasonAboveThem() {
        List<String> found = new ArrayList<>();
        LINES.forEach((name, lines) -> {
            for (int i = 0; i < lines.size(); i++) {
                if (lines.get(i).strip().startsWith("@SuppressWarnings") && !reasonAbove(lines, i)) {
                    found.add(name + ":" + (i + 1));
                }
            }
        });
        assertThat(found).isEmpty();
    }

    private static boolean reasonAbove(List<String> lines, int at) {
        String above = at == 0 ? "" : lines.get(at - 1).strip();
        return above.startsWith("//") || above.startsWith("*") || above.endsWith("*/");
    }

    @Test
    void everyPackageSaysWhatItIs() {
        TreeSet<String> without = new TreeSet<>();
        for (String name : LINES.keySet()) {
            if (name.contains("/src/main/java/io/") && name.endsWith(".java")) {
                String folder = name.substring(0, name.lastIndexOf('/'));
                if (!LINES.containsKey(folder + "/package-info.java")) {
                    without.add(folder);
                }
            }
        }
        assertThat(without).isEmpty();
    }

    @Test
    void markdownFilesHaveOneTitle() {
        List<String> found = new ArrayList<>();
        LINES.forEach((name, lines) -> {
            if (name.endsWith(".md") && titles(lines) != 1) {
                found.add(name);
            }
        });
        assertThat(found).isEmpty();
    }

    private static long titles(List<String> lines) {
        boolean code = false;
        long titles = 0;
        for (String line : lines) {
            if (line.startsWith("```")) {
                code = !code;
            } else if (!code && line.startsWith("# ")) {
                titles++;
            }
        }
        return titles;
    }

    @Test
    void relativeLinksResolve() {
        Pattern link = Pattern.compile("\\]\\(([^)#:]+)(#[^)]*)?\\)");
        List<String> broken = new ArrayList<>();
        LINES.forEach((name, lines) -> {
            if (name.endsWith(".md")) {
                Matcher matcher = link.matcher(String.join("\n", lines));
                while (matcher.find()) {
                    Path target = root.resolve(name).resolveSibling(matcher.group(1));
                    if (!Files.exists(target)) {
                        broken.add(name + " -> " + matcher.group(1));
                    }
                }
            }
        });
        assertThat(broken).isEmpty();
    }

    @Test
    void decisionRecordsHaveNumbersOfTheirOwnAndAreListed() {
        List<String> records = LINES.keySet().stream()
                .filter(name -> name.matches("docs/adr/\\d{4}-.*\\.md"))
                .map(name -> name.substring("docs/adr/".length()))
                .toList();
        assertThat(records).isNotEmpty();
        assertThat(records.stream().map(name -> name.substring(0, 4))).doesNotHaveDuplicates();
        assertThat(String.join("\n", LINES.get("docs/adr/README.md"))).contains(records);
    }

    @Test
    void everyProvidesHasItsServiceFile() {
        Pattern provides = Pattern.compile("provides\\s+([\\w.]+)\\s+with\\s+([^;]+);");
        List<String> problems = new ArrayList<>();
        LINES.forEach((name, lines) -> {
            if (!name.endsWith("/src/main/java/module-info.java")) {
                return;
            }
            String module = name.substring(0, name.indexOf("/src/"));
            Matcher matcher = provides.matcher(String.join("\n", lines));
            while (matcher.find()) {
                List<String> services = LINES.getOrDefault(
                        module + "/src/main/resources/META-INF/services/" + matcher.group(1), List.of());
                for (String provider : matcher.group(2).split(",", -1)) {
                    if (!services.contains(provider.strip())) {
                        problems.add(module + " lacks " + provider.strip());
                    }
                }
            }
        });
        assertThat(problems).isEmpty();
    }

    /** The command takes a folder of this name for its own Java, and does not start without one in it. */
    @Test
    void theArchiveTakesNothingFromTheFolderRuntime() {
        assertThat(LINES.get("packaging/distribution/src/assembly/archive.xml"))
                .anyMatch(line -> line.contains("<include>docs/"))
                .noneMatch(line -> line.contains("<include>runtime/"));
    }

    /** On the module path, a provider is resolved only for a module that declares the use. */
    @Test
    void everyProvidedServiceIsUsed() {
        assertThat(servicesThatModules("uses")).isNotEmpty().containsAll(servicesThatModules("provides"));
    }

    private static List<String> servicesThatModules(String directive) {
        Pattern service = Pattern.compile("(?m)^ +" + directive + " (io\\.quorate[\\w.]+)");
        return LINES.entrySet().stream()
                .filter(file -> file.getKey().endsWith("/src/main/java/module-info.java"))
                .flatMap(file ->
                        service.matcher(String.join("\n", file.getValue())).results())
                .map(found -> found.group(1))
                .toList();
    }

    private static boolean isForeignToThisTest(String name) {
        return !name.endsWith("/TidyTest.java");
    }

    private static List<String> linesWith(Predicate<String> file, Predicate<String> line) {
        List<String> found = new ArrayList<>();
        LINES.forEach((name, lines) -> {
            if (file.test(name)) {
                for (int i = 0; i < lines.size(); i++) {
                    if (line.test(lines.get(i))) {
                        found.add(name + ":" + (i + 1) + ": " + lines.get(i).strip());
                    }
                }
            }
        });
        return found;
    }
}
