package io.quorate.runtime.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A TLA+ module with values for its constants.
 *
 * @param name that of its file, such as {@code Histories-wipe} for the module {@code Histories}
 * @param config the text that TLC gets
 */
record Model(String name, String config) {

    static final Path FOLDER = Path.of("src", "spec").toAbsolutePath();

    private static final Pattern GOAL = Pattern.compile("<<\"reached\", \"(.*)\">>");
    private static final long TIMEOUT_MINUTES = 30;

    /** What TLC has printed, and its exit code. */
    record Result(int exitCode, String output) {
        List<String> goals() {
            return GOAL.matcher(output).results().map(match -> match.group(1)).toList();
        }
    }

    static Model read(Path file) {
        return new Model(file.getFileName().toString().replace(".cfg", ""), text(file));
    }

    static Model named(String name) {
        return read(FOLDER.resolve(name + ".cfg"));
    }

    static List<Path> files(Path folder, String ending) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(ending)).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String module() {
        return name.substring(0, name.indexOf('-'));
    }

    /** This model with a rule switched off. */
    Model without(String rule) {
        assertThat(config).contains(" " + rule + " = TRUE");
        return new Model(name, config.replace(" " + rule + " = TRUE", " " + rule + " = FALSE"));
    }

    /** This model with only one of its invariants. */
    Model checkingOnly(String invariant) {
        assertThat(config).containsPattern("INVARIANTS.* " + invariant + "\\b");
        return new Model(name, config.replaceFirst("INVARIANTS.*", "INVARIANTS " + invariant));
    }

    /** Runs TLC in a process of its own, since it keeps static state and exits at its end. */
    Result check(Path temporary, boolean isLarge) throws IOException, InterruptedException {
        for (Path module : files(FOLDER, ".tla")) {
            Files.copy(module, temporary.resolve(module.getFileName()));
        }
        Files.writeString(temporary.resolve(module() + ".cfg"), config);
        Path hosts = Files.writeString(temporary.resolve("hosts"), "127.0.0.1 localhost\n");
        Path output = temporary.resolve("output");
        Process tlc =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                isLarge ? "-Xmx1g" : "-Xmx256m",
                                "-XX:TieredStopAtLevel=" + (isLarge ? 4 : 1),
                                "-XX:+UseSerialGC",
                                "-XX:-UsePerfData",
                                "-Xmn96m",
                                "-XX:+UnlockDiagnosticVMOptions",
                                "-XX:-BytecodeVerificationRemote",
                                "-Dtlc2.tool.fp.FPSet.impl=tlc2.tool.fp.MemFPSet",
                                // TLC sends statistics if a file in the home folder allows it.
                                "-Duser.home=" + temporary,
                                "-Djava.io.tmpdir=" + temporary,
                                // It also looks up the name of the machine.
                                "-Djdk.net.hosts.file=" + hosts,
                                "-cp",
                                System.getProperty("java.class.path"),
                                OfflineTlc.class.getName(),
                                "-workers",
                                "1",
                                // Every model ends where its bounds are used up.
                                "-deadlock",
                                "-difftrace",
                                module())
                        .directory(temporary.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            assertThat(tlc.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)).as("TLC has ended").isTrue();
            return new Result(tlc.exitValue(), text(output));
        } finally {
            tlc.destroyForcibly();
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
