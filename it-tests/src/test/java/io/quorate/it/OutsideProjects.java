package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Copies the examples out of the tree, and runs their builds and programs. */
final class OutsideProjects {

    /** The options of a JVM that ends soon, so that its start counts. */
    private static final String QUICK_START =
            "-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:MetaspaceSize=128m"
                    + " -XX:-UseDynamicNumberOfCompilerThreads"
                    + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote";

    /** Not for Maven itself, whose caller may have chosen another collector. */
    private static final String SMALL_HEAP = "-XX:+UseSerialGC -Xms192m";

    private OutsideProjects() {}

    /** The command that starts a JVM with these arguments. */
    static List<String> java(String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of((QUICK_START + " " + SMALL_HEAP).split(" ", -1)));
        command.add("--enable-native-access=ALL-UNNAMED");
        command.addAll(List.of(arguments));
        return command;
    }

    /** The start of a command that runs Maven, with a repository of its own in the directory. */
    static List<String> maven(Path directory) throws IOException {
        return new ArrayList<>(List.of(
                "mvn",
                "-B",
                "-ntp",
                "-Dmaven.repo.local=" + LinkedRepository.in(directory),
                "-DargLine=" + SMALL_HEAP));
    }

    /** Writes a build file that builds all of these projects in one run of Maven. */
    static void aggregate(Path directory, List<String> projects) throws IOException {
        StringBuilder modules = new StringBuilder();
        projects.forEach(project -> modules.append("<module>").append(project).append("</module>"));
        Files.writeString(
                directory.resolve("pom.xml"),
                "<project><modelVersion>4.0.0</modelVersion><groupId>all</groupId>"
                        + "<artifactId>all</artifactId><version>1</version>"
                        + "<packaging>pom</packaging><modules>"
                        + modules
                        + "</modules></project>");
    }

    /** Runs a command that must succeed, and returns its output. */
    static String run(Path where, String input, List<String> command) throws IOException, InterruptedException {
        Path output = Files.createTempFile(where, "out", ".txt");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(where.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().merge("JAVA_TOOL_OPTIONS", QUICK_START, (set, own) -> set + " " + own);
        Process process = builder.start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
        }
        if (!process.waitFor(1_500, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError("it did not end: " + Files.readString(output));
        }
        String said = Files.readString(output);
        assertThat(process.exitValue()).as(said).isZero();
        return said;
    }

    /** Copies an example, without what an earlier build has left in it. */
    static void copy(String example, Path to) throws IOException {
        Path from = Quorate.root().resolve("examples").resolve(example);
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(each -> !each.startsWith(from.resolve("target")))
                    .toList()) {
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
