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

    /** For one request. A busy or paused machine does not add to it. */
    private static final Duration PROCESSOR_TIME_MAX = Duration.ofMinutes(5);

    private final Process process;
    private final Writer requests;
    private final BufferedReader answers;

    Worker(Path module, Path log) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(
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
        process =
                builder.directory(module.toFile())
                        .redirectError(Redirect.appendTo(log.toFile()))
                        .start();
        requests = process.outputWriter(UTF_8);
        answers = process.inputReader(UTF_8);
    }

    List<Kind> kinds(String module) throws IOException, InterruptedException {
        return ask(PROCESSOR_TIME_MAX, WorkerMain.LIST, module).stream()
                .filter(line -> !line.isEmpty())
                .map(line -> Kind.of(Fields.split(line)))
                .toList();
    }

    /** Runs the world of a seed, or searches a fuzz target for a time. */
    Outcome run(Kind kind, long seed, Duration time) throws IOException, InterruptedException {
        return run(kind, seed, time, PROCESSOR_TIME_MAX);
    }

    Outcome run(Kind kind, long seed, Duration time, Duration processorTimeMax)
            throws IOException, InterruptedException {
        return Outcome.of(
                ask(
                        processorTimeMax,
                        WorkerMain.RUN,
                        kind.id(),
                        Long.toString(seed),
                        Long.toString(Math.max(1, time.toSeconds()))));
    }

    private List<String> ask(Duration processorTimeMax, String... request)
            throws IOException, InterruptedException {
        Duration limit = processorTime().plus(processorTimeMax);
        requests.write(Fields.join(List.of(request)) + "\n");
        requests.flush();
        FutureTask<String> answer = new FutureTask<>(answers::readLine);
        Thread reader = new Thread(answer, "soak-answer");
        reader.setDaemon(true);
        reader.start();
        while (processorTime().compareTo(limit) < 0) {
            try {
                String line = answer.get(1, TimeUnit.SECONDS);
                if (line == null) {
                    throw new IOException("the JVM has ended with the code " + process.waitFor());
                }
                return Fields.split(line);
            } catch (ExecutionException e) {
                throw new IOException("the JVM does not answer", e);
            } catch (TimeoutException running) {
                // The loop looks at the processor time again.
            }
        }
        throw new IOException(
                "it has not ended in " + processorTimeMax.toSeconds() + " s of processor time");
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
