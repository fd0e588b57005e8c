package io.quorate.testing.soak;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A JVM that runs the tests of one module. After an {@link IOException}, it is of no more use. */
final class Worker implements AutoCloseable {

    /** The file in a module's folder to which {@code ./verify} writes its tests' class path. */
    static final String CLASS_PATH = "target/test-class-path.txt";

    /**
     * What one request may take.
     *
     * @param processorTime ends an endless loop. A busy machine does not add to it
     * @param wallTime ends a deadlock. A pause of the machine adds only a second to it
     */
    record Limits(Duration processorTime, Duration wallTime) {

        static final Limits USUAL = new Limits(Duration.ofMinutes(5), Duration.ofMinutes(30));
    }

    private final Process process;
    private final Writer requests;
    private final BufferedReader answers;

    Worker(Path module, Path log) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-ea",
                "-Xms256m",
                "-Xmx1g",
                "-XX:+UseSerialGC",
                "-XX:MaxInlineLevel=6",
                "-XX:FreqInlineSize=60",
                "-XX:InlineSmallCode=500",
                "-XX:-OmitStackTraceInFastThrow",
                "-Xlog:disable",
                "-Xlog:all=warning:stderr",
                "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"),
                WorkerMain.class.getName());
        builder.environment()
                .put(
                        "CLASSPATH",
                        String.join(
                                File.pathSeparator,
                                module.resolve("target/test-classes").toString(),
                                module.resolve("target/classes").toString(),
                                Files.readString(module.resolve(CLASS_PATH)).strip()));
        process = builder.directory(module.toFile())
                .redirectError(Redirect.appendTo(log.toFile()))
                .start();
        requests = process.outputWriter(UTF_8);
        answers = process.inputReader(UTF_8);
    }

    List<Kind> kinds(String module) throws IOException, InterruptedException {
        return ask(Limits.USUAL, WorkerMain.LIST, module).stream()
                .filter(line -> !line.isEmpty())
                .map(line -> Kind.of(Fields.split(line)))
                .toList();
    }

    /** Runs the world of a seed, or searches a fuzz target for a time. */
    Outcome run(Kind kind, long seed, Duration time) throws IOException, InterruptedException {
        Duration wallTime = Limits.USUAL.wallTime().plus(kind.isFuzzTarget() ? time : Duration.ZERO);
        return run(kind, seed, time, new Limits(Limits.USUAL.processorTime(), wallTime));
    }

    Outcome run(Kind kind, long seed, Duration time, Limits limits) throws IOException, InterruptedException {
        return Outcome.of(ask(
                limits, WorkerMain.RUN, kind.id(), Long.toString(seed), Long.toString(Math.max(1, time.toSeconds()))));
    }

    private List<String> ask(Limits limits, String... request) throws IOException, InterruptedException {
        Duration limit = processorTime().plus(limits.processorTime());
        requests.write(Fields.join(List.of(request)) + "\n");
        requests.flush();
        FutureTask<String> answer = new FutureTask<>(answers::readLine);
        Thread reader = new Thread(answer, "soak-answer");
        reader.setDaemon(true);
        reader.start();
        for (long left = limits.wallTime().toSeconds(); left > 0; left--) {
            try {
                String line = answer.get(1, TimeUnit.SECONDS);
                if (line == null) {
                    throw new IOException("the JVM has ended with the code " + process.waitFor());
                }
                return Fields.split(line);
            } catch (ExecutionException e) {
                throw new IOException("the JVM does not answer", e);
            } catch (TimeoutException running) {
                if (processorTime().compareTo(limit) > 0) {
                    throw new IOException(
                            "it has not ended in " + limits.processorTime().toSeconds() + " s of processor time",
                            running);
                }
            }
        }
        throw new IOException("it has not ended in " + limits.wallTime().toSeconds() + " s");
    }

    private Duration processorTime() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
