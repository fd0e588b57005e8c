package io.quorate.bench.server;

import io.quorate.api.NodeId;
import io.quorate.cli.local.ServerLaunch;
import io.quorate.cli.local.ServerOutput;
import io.quorate.process.SameJava;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The process of one node. */
final class ServerProcess {

    private static final String SERVING = "quorate.serving";

    private final NodeId id;
    private final Process process;
    private final Path said;

    private ServerProcess(NodeId id, Process process, Path said) {
        this.id = id;
        this.process = process;
        this.said = said;
    }

    /**
     * Starts it.
     *
     * @param config the config file
     * @param said the file that its output is appended to
     */
    static ServerProcess start(NodeId id, Path config, Path said) throws IOException {
        List<String> command = SameJava.command(ServerMain.class, options());
        command.add(config.toString());
        command.add(id.toString());
        return new ServerProcess(id, ServerLaunch.start(command, said), said);
    }

    /**
     * The options of the virtual machine of a node, as the script gives them, in place of those of
     * this one.
     */
    private static String[] options() {
        String serving = System.getProperty(SERVING, "");
        return serving.isEmpty()
                ? new String[] {"-Xms64m", "-Xmx512m"}
                : ("-XX:-UseParallelGC " + serving).split(" +");
    }

    long pid() {
        return process.pid();
    }

    /** The time that processors have spent on it. */
    Duration cpu() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /** Kills it without a warning, and returns when it is gone. */
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    /**
     * Fails if it has ended.
     *
     * @throws IllegalStateException with its last output
     */
    void check() {
        if (!process.isAlive()) {
            throw new IllegalStateException(
                    "the process of node "
                            + id
                            + " has ended with "
                            + process.exitValue()
                            + "; it said last: "
                            + ServerOutput.lastLines(said));
        }
    }
}
