package io.quorate.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.soak.Soak;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestReporter;

/**
 * Jazzer's search for inputs that break a target's rule, in a JVM of its own. It works in {@code target/fuzz}, where a
 * later search goes on. With {@code -Dquorate.regenerate=true}, it then replaces the target's covering inputs.
 */
final class Search {

    private static final Pattern FINDING = Pattern.compile("Test unit written to (.*)");
    private static final Pattern KNOWN = Pattern.compile("(?m)^#(\\d+)\\s+INITED");
    private static final Pattern TRIED = Pattern.compile("(?m)^(?:#|stat::number_of_executed_units: +)(\\d+)");

    /**
     * Jazzer's detectors of faults that need a library which Quorate lacks, or reflection, or {@code Unsafe}. Those of
     * path traversal, connections, commands and regular expressions stay.
     */
    private static final String UNUSED_SANITIZERS = Stream.of(
                    "ClojureLangHooks",
                    "Deserialization",
                    "ExpressionLanguageInjection",
                    "LdapInjection",
                    "NamingContextLookup",
                    "ReflectiveCall",
                    "RegexRoadblocks",
                    "ScriptEngineInjection",
                    "SqlInjection",
                    "TemplateInjection",
                    "UnsafeSanitizer",
                    "XPathInjection",
                    "XmlParserSsrfGuidance")
            .map(name -> "com.code_intelligence.jazzer.sanitizers." + name)
            .collect(joining(File.pathSeparator));

    /** In a shorter search, the optimizing compiler costs more than it gains. */
    private static final int SECONDS_WORTH_OPTIMIZING = 300;

    private final FuzzTarget target;
    private final Corpus corpus;
    private final Path folder;
    private final int findingsMax;
    private final TestReporter reporter;

    Search(FuzzTarget target, int findingsMax, TestReporter reporter) {
        this.reporter = reporter;
        this.findingsMax = findingsMax;
        this.target = target;
        this.corpus = Corpus.of(target.getClass());
        this.folder = Path.of("target/fuzz", target.getClass().getSimpleName()).toAbsolutePath();
    }

    void run(int seconds) throws Exception {
        Path inputs = Files.createDirectories(folder.resolve("inputs"));
        List<byte[]> known = new ArrayList<>(target.seeds());
        known.addAll(corpus.inputs());
        int longest = target.inputBytesMax();
        for (int i = 0; i < known.size(); i++) {
            Files.write(inputs.resolve("known-" + i), known.get(i));
            longest = Math.max(longest, known.get(i).length);
        }
        // libFuzzer cuts what is longer, seeds too.
        String lengthMax = "-max_len=" + longest;
        List<String> options = new ArrayList<>(List.of(
                "--keep_going=" + findingsMax,
                "-max_total_time=" + seconds,
                "-print_final_stats=1",
                lengthMax,
                inputs.toString()));
        if (!target.dictionary().isEmpty()) {
            options.add("-dict=" + writeDictionary());
        }
        jazzer("search.log", seconds >= SECONDS_WORTH_OPTIMIZING, options);
        if (Boolean.getBoolean("quorate.regenerate")) {
            Path covering = Files.createTempDirectory(folder, "covering");
            jazzer(
                    "merge.log",
                    false,
                    List.of("-merge=1", "-use_counters=0", lengthMax, covering.toString(), inputs.toString()));
            corpus.keep(covering);
        }
    }

    /** Tries one input: under the limit on processor time, and then with Jazzer's detectors. */
    void repeat(Path input) throws IOException, InterruptedException {
        replay(input);
        Files.createDirectories(folder);
        jazzer("repeat.log", false, List.of(input.toString()));
    }

    private void replay(Path input) throws IOException, InterruptedException {
        new Replay(target).refusedOf(List.of(Files.readAllBytes(input)));
    }

    private Path writeDictionary() throws IOException {
        HexFormat escapes = HexFormat.of().withPrefix("\\x");
        return Files.write(
                folder.resolve("dictionary"),
                target.dictionary().stream()
                        .map(word -> '"' + escapes.formatHex(word.getBytes(UTF_8)) + '"')
                        .toList());
    }

    private void jazzer(String logName, boolean optimizes, List<String> options)
            throws IOException, InterruptedException {
        Path log = folder.resolve(logName);
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-ea",
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=" + (optimizes ? 4 : 1),
                "-XX:-OmitStackTraceInFastThrow",
                "com.code_intelligence.jazzer.Jazzer",
                "--target_class=" + JazzerEntry.class.getName(),
                "--target_args=" + target.getClass().getName(),
                "--instrumentation_includes=io.quorate.**",
                "--custom_hook_includes=io.quorate.**",
                "--disabled_hooks=" + UNUSED_SANITIZERS,
                "--reproducer_path=" + folder,
                "-artifact_prefix=" + folder + "/",
                // The heap has its own limit; the process also holds the JVM's memory.
                "-rss_limit_mb=0",
                // These two count wall time, pauses and instrumentation included.
                "-timeout=120",
                "-report_slow_units=1000");
        builder.command().addAll(options);
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process jazzer = builder.redirectErrorStream(true)
                .redirectOutput(Redirect.to(log.toFile()))
                .start();
        try {
            judge(jazzer.waitFor(), log);
        } finally {
            jazzer.destroyForcibly();
        }
    }

    /** Reports what a log of Jazzer says, and fails on a finding. */
    void judge(int exit, Path log) throws IOException, InterruptedException {
        String output = Files.readString(log, ISO_8859_1);
        long tried = highest(TRIED, output) - highest(KNOWN, output);
        reporter.publishEntry(Soak.FUZZ_TRIED, Long.toString(tried));
        List<String> faults = new ArrayList<>(output.lines()
                .filter(line -> line.startsWith("== Java Exception"))
                .toList());
        boolean hasMetAPause = false;
        for (MatchResult written : FINDING.matcher(output).results().toList()) {
            Path input = Path.of(written.group(1));
            if (isOnlySlowByTheWallClock(input)) {
                hasMetAPause = true;
            } else {
                reporter.publishEntry(Soak.FUZZ_FINDING, input.toString());
                faults.add(written.group());
            }
        }
        assertThat(faults).as("findings; see %s", log).isEmpty();
        if (!hasMetAPause) {
            assertThat(exit).as("Jazzer's exit code; see %s", log).isZero();
        }
    }

    private static long highest(Pattern count, String output) {
        return count.matcher(output)
                .results()
                .mapToLong(found -> Long.parseLong(found.group(1)))
                .max()
                .orElse(0);
    }

    /** Whether Jazzer gave up on an input that keeps the limit on processor time. */
    private boolean isOnlySlowByTheWallClock(Path input) throws IOException, InterruptedException {
        if (!input.getFileName().toString().matches("(timeout|slow-unit)-.*")) {
            return false;
        }
        try {
            replay(input);
            return true;
        } catch (AssertionError broken) {
            return false;
        }
    }
}
