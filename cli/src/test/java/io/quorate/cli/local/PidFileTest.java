package io.quorate.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.NodeId;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PidFileTest {

    private static final NodeId NODE = NodeId.of(1);

    @TempDir
    Path directory;

    private Path config;
    private Path log;
    private Process sleeper;
    private Path file;
    private PidFile pid;

    @BeforeEach
    void start() throws IOException {
        config = Files.createFile(directory.resolve("quorate.toml"));
        log = directory.resolve("node-1.log");
        sleeper = startNode(config, Redirect.PIPE);
        file = directory.resolve("node-1.pid");
        pid = new PidFile(file, config, log, NODE);
    }

    /** Returns when the process runs with its arguments. */
    private static Process startNode(Path config, Redirect output) throws IOException {
        // Not the shell's last command, so that the shell stays, with its arguments. The
        // subshell keeps the redirection away from the output by which the process is known.
        List<String> command = new ArrayList<>(List.of("sh", "-c", "(echo >&2); read line; exit", "java"));
        command.addAll(PidFile.arguments(config, NODE));
        Process process = new ProcessBuilder(command).redirectOutput(output).start();
        assertThat(process.getErrorStream().read()).isEqualTo('\n');
        return process;
    }

    @AfterEach
    void kill() {
        sleeper.destroyForcibly();
    }

    @Test
    void aProcessIsFoundAgainUntilItEnds() throws Exception {
        assertThat(pid.process()).isEmpty();
        pid.write(sleeper.toHandle());
        assertThat(pid.process()).contains(sleeper.toHandle());
        sleeper.destroyForcibly().waitFor();
        assertThat(pid.process()).isEmpty();
        pid.remove();
        assertThat(file).doesNotExist();
    }

    @Test
    void aProcessIsFoundAgainAfterAStepOfTheClock() throws IOException {
        pid.write(sleeper.toHandle());
        stepClock();
        assertThat(pid.process()).contains(sleeper.toHandle());
    }

    @Test
    void theStartTimeDecidesIfTheCommandLineIsUnknown() throws IOException {
        PidFile untold = new PidFile(file, config, log, NODE, directory.resolve("proc"));
        untold.write(sleeper.toHandle());
        assertThat(untold.process()).contains(sleeper.toHandle());
        stepClock();
        assertThat(untold.process()).isEmpty();
        Files.write(file, List.of(Long.toString(sleeper.pid())));
        assertThat(untold.process()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "setsid\0java\0-cp"})
    void aProcessIsFoundWhileItReplacesItsProgram(String commandLine) throws IOException {
        Path processes = directory.resolve("proc");
        Path described = Files.createDirectories(processes.resolve(Long.toString(sleeper.pid())));
        Files.writeString(described.resolve("cmdline"), commandLine);
        Path output = Files.createDirectory(described.resolve("fd")).resolve("1");
        Files.createSymbolicLink(output, Files.createFile(log));
        PidFile starting = new PidFile(file, config, log, NODE, processes);
        starting.write(sleeper.toHandle());
        assertThat(starting.process()).contains(sleeper.toHandle());

        Path copiedLog = Files.createFile(directory.resolve("copy.log"));
        assertThat(new PidFile(file, config, copiedLog, NODE, processes).process())
                .as("of a copy")
                .isEmpty();
        stepClock();
        assertThat(starting.process()).as("that began at another time").isEmpty();
    }

    private void stepClock() throws IOException {
        List<String> lines = Files.readAllLines(file);
        long began = Long.parseLong(lines.get(1));
        Files.write(file, List.of(lines.get(0), Long.toString(began - 30_000)));
    }

    @Test
    void aProcessThatEndedDoesNotRunThoughNobodyAskedHow() throws Exception {
        Process parent = new ProcessBuilder("sh", "-c", "sleep 600 & echo $!; exec sleep 600").start();
        try (BufferedReader output = parent.inputReader()) {
            ProcessHandle child =
                    ProcessHandle.of(Long.parseLong(output.readLine())).orElseThrow();
            assertThat(PidFile.runs(child)).isTrue();
            child.destroyForcibly();
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(90);
            while (PidFile.runs(child) && System.nanoTime() - deadline < 0) {
                Thread.sleep(5);
            }
            assertThat(PidFile.runs(child)).isFalse();
        } finally {
            parent.destroyForcibly();
        }
    }

    @Test
    void processOfAnotherConfigOrNodeIsNotOurs() throws IOException {
        pid.write(sleeper.toHandle());
        Path copy = Files.createFile(directory.resolve("copy.toml"));
        assertThat(new PidFile(file, copy, log, NODE).process()).isEmpty();
        assertThat(new PidFile(file, config, log, NodeId.of(11)).process()).isEmpty();
    }

    @Test
    void aProcessIsFoundAgainByAnotherPathOfItsFolder() throws IOException {
        pid.write(sleeper.toHandle());
        Path link = Files.createSymbolicLink(directory.resolve("link"), directory);
        Path linked = link.resolve("quorate.toml");
        assertThat(new PidFile(file, linked, log, NODE).process()).contains(sleeper.toHandle());
        Path moved = Files.move(config, directory.resolve("moved.toml"));
        assertThat(new PidFile(file, moved, log, NODE).process()).contains(sleeper.toHandle());
    }

    @Test
    void aFolderThatWasMovedKeepsItsProcessAndACopyOfItHasNone() throws Exception {
        Path old = Files.createDirectory(directory.resolve("old"));
        Files.createFile(old.resolve("quorate.toml"));
        Process running = startNode(
                old.resolve("quorate.toml"),
                Redirect.to(old.resolve("node-1.log").toFile()));
        try {
            in(old).write(running.toHandle());
            Path moved = Files.move(old, directory.resolve("moved"));
            Path copy = copy(moved, "copy");
            assertThat(in(moved).process()).contains(running.toHandle());
            assertThat(in(copy).process()).as("of a copy").isEmpty();

            copy(moved, "old");
            assertThat(in(old).process()).as("of a copy at the old place").isEmpty();
            assertThat(in(moved).process()).contains(running.toHandle());

            Files.move(moved.resolve("node-1.log"), moved.resolve("node-1.log.1"));
            Files.delete(old.resolve("quorate.toml"));
            assertThat(in(moved).process()).as("with a rotated log").contains(running.toHandle());
        } finally {
            running.destroyForcibly();
        }
    }

    private static PidFile in(Path folder) {
        return new PidFile(
                folder.resolve("node-1.pid"), folder.resolve("quorate.toml"), folder.resolve("node-1.log"), NODE);
    }

    private Path copy(Path folder, String name) throws IOException {
        Path copy = Files.createDirectory(directory.resolve(name));
        for (String copied : List.of("quorate.toml", "node-1.log", "node-1.pid")) {
            Files.copy(folder.resolve(copied), copy.resolve(copied));
        }
        return copy;
    }

    @Test
    void invalidPidFileIsAnErrorThatNamesIt() throws IOException {
        Files.writeString(file, "nonsense\n");
        assertThatThrownBy(pid::process).isInstanceOf(IOException.class).hasMessageContaining(file.toString());
        Files.writeString(file, "");
        assertThatThrownBy(pid::process).isInstanceOf(IOException.class);
    }
}
