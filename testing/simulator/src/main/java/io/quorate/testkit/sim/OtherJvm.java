package io.quorate.testkit.sim;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs a program in a second JVM with other hash codes, compiler, locale and time zone, to check that a simulation is
 * deterministic.
 */
public final class OtherJvm {

    private OtherJvm() {}

    /**
     * Runs a main class on this class path, and returns the lines it prints on standard output. Its standard error is
     * shown.
     *
     * @throws AssertionError if it does not exit with 0 within 5 minutes of its last line
     */
    public static List<String> run(Class<?> main, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-XX:+UnlockExperimentalVMOptions");
        command.add("-XX:hashCode=2");
        command.add("-XX:TieredStopAtLevel=1");
        command.add("-XX:+UseSerialGC");
        command.add("-Duser.language=tr");
        command.add("-Duser.country=TR");
        command.add("-Duser.timezone=Asia/Kathmandu");
        command.add("-cp");
        command.add(System.getProperty("java.class.path"));
        command.add(main.getName());
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (!process.waitFor(5, TimeUnit.MINUTES)) {
            process.destroyForcibly();
            throw new AssertionError(main.getName() + " did not exit");
        }
        if (process.exitValue() != 0) {
            throw new AssertionError(main.getName() + " exited with " + process.exitValue());
        }
        return output.lines().toList();
    }
}
