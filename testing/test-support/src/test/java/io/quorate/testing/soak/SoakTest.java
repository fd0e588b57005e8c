package io.quorate.testing.soak;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Soaks a checkout whose tests fail in each way, by a clock that counts its readings. */
@Tag("slow")
class SoakTest {

    private static final String SOURCE = """
            import io.quorate.testing.soak.*;
            import java.nio.file.*;
            import org.junit.jupiter.api.*;
            import org.junit.jupiter.params.ParameterizedTest;
            import org.junit.jupiter.params.provider.ValueSource;

            class SampleTest {
                @Test @Seeded
                void keeps(Seeds seeds) {
                    seeds.each(3, seed -> {});
                    throw new AssertionError("a demand on all worlds together");
                }

                @ParameterizedTest @ValueSource(strings = {"right", "wrong"}) @Seeded
                void breaks(String engine, Seeds seeds) {
                    seeds.each(3, seed -> Assertions.assertFalse(
                            seed > 3 && engine.equals("wrong"), "broken in " + seed));
                }

                @Test @Seeded
                void crashes(Seeds seeds) {
                    seeds.each(1, seed -> Runtime.getRuntime().halt(7));
                }

                @Test @Seeded
                void loops(Seeds seeds) {
                    seeds.each(1, seed -> { while (true) {} });
                }

                @Test @Tag(Soak.FUZZ_TAG)
                void searches(TestReporter reporter) throws Exception {
                    Path input = Files.writeString(Path.of("crash-1").toAbsolutePath(), "bad");
                    reporter.publishEntry(Soak.FUZZ_TRIED, "1234");
                    reporter.publishEntry(Soak.FUZZ_FINDING, input.toString());
                    throw new AssertionError("a finding");
                }
            }
            """;

    @TempDir
    private static Path root;

    private static Path module;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @BeforeAll
    static void build() throws IOException {
        module = root.resolve("sample");
        Path source = Files.createDirectories(module.resolve("src/test/java")).resolve("SampleTest.java");
        Path classes = Files.createDirectories(module.resolve("target/test-classes"));
        String classPath = System.getProperty("java.class.path");
        Files.writeString(root.resolve("pom.xml"), "<module>sample</module>");
        Files.writeString(module.resolve("pom.xml"), "  <artifactId>sample</artifactId>");
        Files.writeString(module.resolve(Worker.CLASS_PATH), classPath);
        Files.writeString(source, "\n" + SOURCE);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                classPath,
                                "-d",
                                classes.toString(),
                                source.toString()))
                .isZero();
    }

    private boolean soak(int readings, String tests) throws IOException, InterruptedException {
        AtomicLong clock = new AtomicLong();
        return new Soak(root, new PrintStream(output, true, UTF_8), () -> clock.addAndGet(1_000_000_000))
                .run(Duration.ofSeconds(readings), tests);
    }

    @Test
    void itGoesOnAfterFailuresAndItsCommandRepeatsThem() throws Exception {
        assertThat(soak(100, "*#keeps,SampleTest#br*")).isFalse();

        String said = output.toString(UTF_8);
        assertThat(said)
                .containsPattern("\n +\\d+ +0 +1/1  SampleTest#keeps")
                .containsPattern("worlds of 3 of 3 kinds, 0 inputs for 0 of 0 fuzz targets, [2-9] failed");
        Matcher command = Pattern.compile(
                        "verify -pl :sample -Dtest=SampleTest#breaks -Dquorate.case=(.) -Dquorate.seed=(\\d+)")
                .matcher(said);
        assertThat(command.find()).as(said).isTrue();
        TestExecutionSummary repeated = repeat(command.group(1), command.group(2));
        assertThat(repeated.getTestsStartedCount()).isOne();
        assertThat(repeated.getFailures())
                .singleElement()
                .satisfies(failure ->
                        assertThat(failure.getException()).hasMessageContaining("broken in " + command.group(2)));
    }

    private static TestExecutionSummary repeat(String number, String seed) throws Exception {
        URL[] classes = {module.resolve("target/test-classes").toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(classes, SoakTest.class.getClassLoader())) {
            SummaryGeneratingListener listener = new SummaryGeneratingListener();
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectMethod(
                                            loader.loadClass("SampleTest"), "breaks", String.class, Seeds.class))
                                    .configurationParameter("quorate.case", number)
                                    .configurationParameter("quorate.seed", seed)
                                    .build(),
                            listener);
            return listener.getSummary();
        }
    }

    @Test
    void aDeadJvmIsAFailureAndIsReplaced() throws Exception {
        assertThat(soak(16, "*#crashes")).isFalse();

        assertThat(output.toString(UTF_8)).contains("has ended with the code 7").containsPattern(", [2-9] failed");
    }

    @Test
    void theInputOfAFindingIsKeptWhereNoBuildCleans() throws Exception {
        assertThat(soak(100, "*#searches")).isFalse();

        assertThat(output.toString(UTF_8))
                .contains(
                        "-Dquorate.fuzz.input=soak-findings/SampleTest-crash-1", "1234 inputs for 1 of 1 fuzz targets");
        assertThat(root.resolve("soak-findings/SampleTest-crash-1")).hasContent("bad");
    }

    @Test
    void itPassesOnlyIfSomethingHasRun() throws Exception {
        assertThat(soak(20, "*#keeps")).isTrue();
        assertThat(soak(20, "OtherTest")).isFalse();
        assertThat(soak(0, "*#keeps")).isFalse();
        assertThat(output.toString(UTF_8)).contains("Left out for lack of time: 1 ");
    }

    @ParameterizedTest
    @CsvSource({"1, 600, 1 s of processor time", "600, 1, 1 s"})
    void anEndlessWorldIsGivenUpAtEitherLimit(int processorSeconds, int wallSeconds, String limit) throws Exception {
        Worker.Limits limits = new Worker.Limits(Duration.ofSeconds(processorSeconds), Duration.ofSeconds(wallSeconds));
        try (Worker worker = new Worker(module, root.resolve("log"))) {
            List<Kind> kinds = worker.kinds("sample");
            Kind loops = kinds.stream()
                    .filter(kind -> kind.isNamedIn("*#loops"))
                    .findAny()
                    .orElseThrow();

            assertThatThrownBy(() -> worker.run(loops, 1, Duration.ZERO, limits))
                    .hasMessage("it has not ended in " + limit);
        }
    }
}
