package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The projects that the guides show, outside the tree: each has only its own build file and the
 * modules as they are published.
 */
@Timeout(900)
class OutsideIT {

    private static final List<String> PROJECTS =
            List.of("client", "counter", "engine", "program", "store", "transport");

    @TempDir Path directory;

    @Test
    void everyBuildFileBuildsAndTestsItsProject() throws IOException, InterruptedException {
        Path repository = LinkedRepository.in(directory);
        StringBuilder modules = new StringBuilder();
        for (String project : PROJECTS) {
            copy(Quorate.root().resolve("examples").resolve(project), directory.resolve(project));
            modules.append("<module>").append(project).append("</module>");
        }
        Files.writeString(
                directory.resolve("pom.xml"),
                "<project><modelVersion>4.0.0</modelVersion><groupId>all</groupId>"
                        + "<artifactId>all</artifactId><version>1</version>"
                        + "<packaging>pom</packaging><modules>"
                        + modules
                        + "</modules></project>");

        String built = run(directory, "", maven(repository));

        assertThat(built).contains("BUILD SUCCESS");
        assertThat(testsRun(built)).as(built).hasSizeGreaterThan(3).doesNotContain(0);
        assertThat(counted("5\n7\n")).contains("node 1 leads").contains("\n12\n");
    }

    /** Each goal by its version here: a Maven of another version has others by itself. */
    private static List<String> maven(Path repository) throws IOException {
        String here = Files.readString(Quorate.root().resolve("pom.xml"));
        String surefire = pinned("surefire", Files.readString(example("store/pom.xml")));
        assertThat(surefire).isEqualTo(pinned("surefire", here));
        List<String> command = new ArrayList<>(List.of("mvn", "-o", "-B", "-ntp"));
        command.add("-Dmaven.repo.local=" + repository);
        command.add("-Denforcer.rules=requireUpperBoundDeps");
        command.add("-DincludeScope=runtime");
        command.add("-Dquorate.kv.operations=2000");
        for (String goal :
                List.of(
                        "enforcer:enforce",
                        "resources:resources",
                        "compiler:compile",
                        "resources:testResources",
                        "compiler:testCompile",
                        "surefire:test",
                        "dependency:copy-dependencies")) {
            String[] words = goal.split(":", -1);
            command.add(
                    "org.apache.maven.plugins:maven-"
                            + words[0]
                            + "-plugin:"
                            + pinned(words[0], here)
                            + ":"
                            + words[1]);
        }
        return command;
    }

    private static String pinned(String plugin, String pom) {
        Matcher version =
                Pattern.compile("maven-" + plugin + "-plugin</artifactId>\\s*<version>([^<]+)<")
                        .matcher(pom);
        assertThat(version.find()).as("a version of " + plugin).isTrue();
        return version.group(1);
    }

    private static Path example(String name) {
        return Quorate.root().resolve("examples").resolve(name);
    }

    private static List<Integer> testsRun(String output) {
        return Pattern.compile("(?m)Tests run: (\\d+).*Time elapsed")
                .matcher(output)
                .results()
                .map(result -> Integer.valueOf(result.group(1)))
                .toList();
    }

    /** What one replica of the counter prints when it is given these lines. */
    private String counted(String lines) throws IOException, InterruptedException {
        Path counter = directory.resolve("counter");
        return run(
                counter,
                lines,
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        "target/classes:target/dependency/*",
                        "com.example.counter.CounterMain",
                        "1",
                        "data",
                        "localhost:" + UnusedPorts.find(1).get(0)));
    }

    private static String run(Path where, String input, List<String> command)
            throws IOException, InterruptedException {
        Path output = Files.createTempFile(where, "out", ".txt");
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(where.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        // For Maven and its forks, which end before the optimizing compiler pays off.
        builder.environment()
                .merge(
                        "JAVA_TOOL_OPTIONS",
                        "-XX:TieredStopAtLevel=1",
                        (set, own) -> set + " " + own);
        Process process = builder.start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
        }
        if (!process.waitFor(800, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError("it did not end: " + Files.readString(output));
        }
        String said = Files.readString(output);
        assertThat(process.exitValue()).as(said).isZero();
        return said;
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path copy = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                } else {
                    Files.copy(file, copy);
                }
            }
        }
    }
}
