package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Main;
import io.quorate.testing.Checkout;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs the command at the root of the project, as a user would. */
final class Quorate {

    private static final long PATIENCE_SECONDS = 180;

    /**
     * The result of a run.
     *
     * @param exit its exit code
     * @param out all of its standard output
     * @param err all of its standard error
     */
    record Result(int exit, String out, String err) {

        String lastLine() {
            String[] lines = out.strip().split("\n", -1);
            return lines[lines.length - 1];
        }
    }

    private Quorate() {}

    static Path root() {
        return Checkout.root();
    }

    /** Makes the command run what is built, on this Java. */
    static void prepare(Map<String, String> environment) {
        environment.put("QUORATE_NO_BUILD", "1");
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        if (Boolean.getBoolean("quorate.soak")) {
            environment.put(SharedJvm.OWN_PROCESSES, "1");
        }
    }

    /** Runs the command in this process, which is quicker for many runs: its code is compiled. */
    static Result runHere(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit = Main.run(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
        return new Result(exit, out.toString(), err.toString());
    }

    /** Repeats a command in this process until it succeeds, and returns its output. */
    static String eventually(String... arguments) {
        Result[] last = new Result[1];
        try {
            Polling.await(() -> {
                last[0] = runHere(arguments);
                // A diverged replica may rebuild itself, so a later attempt would hide it.
                assertThat(last[0].out).doesNotContain("STATES DIFFER");
                return last[0].exit == 0;
            });
        } catch (AssertionError e) {
            throw new AssertionError(List.of(arguments) + ": " + last[0], e);
        }
        return last[0].out;
    }

    static Result run(Path directory, String... arguments) throws IOException, InterruptedException {
        return run(directory, Map.of(), arguments);
    }

    /** @param directory the folder for its output */
    static Result run(Path directory, Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        return run(root(), directory, environment, arguments);
    }

    /** Runs the command of a checkout that is built. */
    static Result run(Path checkout, Path directory, Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(checkout.resolve("quorate").toString());
        command.addAll(List.of(arguments));
        Path out = Files.createTempFile(directory, "out", ".txt");
        Path err = Files.createTempFile(directory, "err", ".txt");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        prepare(builder.environment());
        builder.environment().putAll(environment);
        Process process = builder.start();
        if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError(String.join(" ", command) + " did not end: " + Files.readString(err, UTF_8));
        }
        return new Result(process.exitValue(), Files.readString(out, UTF_8), Files.readString(err, UTF_8));
    }
}
