package io.quorate.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * Jazzer's search for inputs that break a target's rule, in a JVM of its own. It works in {@code
 * target/fuzz}, where a later search goes on. With {@code -Dquorate.regenerate=true}, it then
 * replaces the target's covering inputs.
 */
final class Search {

    static final String SECONDS = "quorate.fuzz.seconds";

    private final FuzzTarget target;
    private final Corpus corpus;
    private final Path folder;

    Search(FuzzTarget target) {
        this.target = target;
        this.corpus = Corpus.of(target.getClass());
        this.folder = Path.of("target/fuzz", target.getClass().getSimpleName()).toAbsolutePath();
    }

    void run() throws Exception {
        Path inputs = Files.createDirectories(folder.resolve("inputs"));
        List<byte[]> known = new ArrayList<>(target.seeds());
        known.addAll(corpus.inputs());
        for (int i = 0; i < known.size(); i++) {
            Files.write(inputs.resolve("known-" + i), known.get(i));
        }
        List<String> options =
                new ArrayList<>(
                        List.of(
                                "--keep_going=20",
                                "-max_total_time=" + Integer.getInteger(SECONDS),
                                "-print_final_stats=1",
                                inputs.toString()));
        if (!target.dictionary().isEmpty()) {
            options.add("-dict=" + writeDictionary());
        }
        jazzer("search.log", options);
        if (Boolean.getBoolean("quorate.regenerate")) {
            Path covering = Files.createTempDirectory(folder, "covering");
            jazzer(
                    "merge.log",
                    List.of("-merge=1", "-use_counters=0", covering.toString(), inputs.toString()));
            corpus.keep(covering);
        }
    }

    private Path writeDictionary() throws IOException {
        HexFormat escapes = HexFormat.of().withPrefix("\\x");
        return Files.write(
                folder.resolve("dictionary"),
                target.dictionary().stream()
                        .map(word -> '"' + escapes.formatHex(word.getBytes(UTF_8)) + '"')
                        .toList());
    }

    private void jazzer(String logName, List<String> options)
            throws IOException, InterruptedException {
        Path log = folder.resolve(logName);
        ProcessBuilder builder =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-ea",
                        "-Xmx512m",
                        "-XX:+UseSerialGC",
                        "-XX:-OmitStackTraceInFastThrow",
                        "com.code_intelligence.jazzer.Jazzer",
                        "--target_class=" + JazzerEntry.class.getName(),
                        "--target_args=" + target.getClass().getName(),
                        "--instrumentation_includes=io.quorate.**",
                        "--reproducer_path=" + folder,
                        "-artifact_prefix=" + folder + "/",
                        "-max_len=" + target.inputBytesMax(),
                        "-timeout=120");
        builder.command().addAll(options);
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process jazzer =
                builder.redirectErrorStream(true).redirectOutput(Redirect.to(log.toFile())).start();
        try {
            int exit = jazzer.waitFor();
            assertThat(findingsIn(log)).as("findings; see %s", log).isEmpty();
            assertThat(exit).as("Jazzer's exit code; see %s", log).isZero();
        } finally {
            jazzer.destroyForcibly();
        }
    }

    private static List<String> findingsIn(Path log) throws IOException {
        try (Stream<String> lines = Files.lines(log, ISO_8859_1)) {
            return lines.filter(
                            line ->
                                    line.startsWith("== Java Exception")
                                            || line.contains("Test unit written to"))
                    .toList();
        }
    }
}
