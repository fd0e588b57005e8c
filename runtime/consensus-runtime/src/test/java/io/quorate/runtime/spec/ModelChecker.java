package io.quorate.runtime.spec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** A process of {@link OfflineTlc}, which checks one model after the other. */
final class ModelChecker implements AutoCloseable {

    private static final Pattern GOAL = Pattern.compile("<<\"reached\", \"(.*)\">>");
    private static final long TIMEOUT_MINUTES = 30;

    /** What TLC has printed, and its error code. */
    record Result(int errorCode, String output) {
        List<String> goals() {
            return GOAL.matcher(output).results().map(match -> match.group(1)).toList();
        }
    }

    private final Path home;
    private final Process tlc;

    ModelChecker(Path home, boolean hasLargeModels) throws IOException {
        this.home = home;
        Path hosts = Files.writeString(home.resolve("hosts"), "127.0.0.1 localhost\n");
        this.tlc = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx1g",
                        "-Xmn96m",
                        "-XX:+UseSerialGC",
                        "-XX:+DisableExplicitGC",
                        "-XX:TieredStopAtLevel=" + (hasLargeModels ? 4 : 1),
                        "-XX:-UsePerfData",
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:-BytecodeVerificationRemote",
                        "-Dtlc2.tool.fp.FPSet.impl=tlc2.tool.fp.MemFPSet",
                        // TLC sends statistics if a file in the home folder allows it.
                        "-Duser.home=" + home,
                        "-Djava.io.tmpdir=" + home,
                        // It also looks up the name of the machine.
                        "-Djdk.net.hosts.file=" + hosts,
                        "-cp",
                        System.getProperty("java.class.path"),
                        OfflineTlc.class.getName())
                .redirectError(home.resolve("errors").toFile())
                .start();
    }

    Result check(Model model) throws IOException {
        Path folder = Files.createTempDirectory(home, model.name());
        for (Path module : Model.files(Model.FOLDER, ".tla")) {
            Files.copy(module, folder.resolve(module.getFileName()));
        }
        Files.writeString(folder.resolve(model.module() + ".cfg"), model.config());
        String errorCode = ask(folder.resolve(model.module()));
        assertThat(errorCode)
                .as("TLC has answered: %s", Model.text(home.resolve("errors")))
                .isNotNull();
        return new Result(Integer.parseInt(errorCode), Model.text(folder.resolve(OfflineTlc.OUTPUT)));
    }

    private String ask(Path module) throws IOException {
        CompletableFuture<Void> limit = CompletableFuture.runAsync(
                this::close, CompletableFuture.delayedExecutor(TIMEOUT_MINUTES, TimeUnit.MINUTES));
        try {
            tlc.getOutputStream().write((module + "\n").getBytes(UTF_8));
            tlc.getOutputStream().flush();
            return tlc.inputReader(UTF_8).readLine();
        } finally {
            limit.cancel(false);
        }
    }

    @Override
    public void close() {
        tlc.destroyForcibly().onExit().join();
    }
}
