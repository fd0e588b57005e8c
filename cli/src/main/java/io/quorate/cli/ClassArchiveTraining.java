package io.quorate.cli;

import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.StandardOutput;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.cli.local.Deadline;
import io.quorate.kv.protocol.KvFrontEndProvider;
import io.quorate.server.config.ClientProtocols;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The training run of {@code quorate-prepare}. It starts a cluster in this process and runs the
 * common commands against it, while the JVM records the loaded classes for the class data sharing
 * (CDS) archive.
 */
final class ClassArchiveTraining {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final List<String> COMMANDS =
            List.of(
                    "kv put key value",
                    "kv get key",
                    "kv put key value --timeout 10",
                    "kv put other value --ttl 1h",
                    "kv get key missing --json",
                    "kv get --prefix k",
                    "kv list",
                    "kv export",
                    "kv delete key",
                    "status",
                    "status --json",
                    "cluster status",
                    "cluster members");

    private final StringWriter output = new StringWriter();
    private final PrintWriter out = new PrintWriter(output, true);

    /** Whether this process was started for the training run instead of a command. */
    static boolean isRequested() {
        return Boolean.getBoolean("quorate.training");
    }

    /** Returns the exit code: 0 if all commands worked. */
    int run() {
        Thread cluster = new Thread(() -> Main.run(out, out, clusterCommand()), "cluster");
        cluster.start();
        try {
            String endpoints = awaitEndpoints();
            trainDefaultFolder();
            int worst = ExitCode.DONE;
            for (String command : COMMANDS) {
                String line = command + " --endpoints " + endpoints;
                worst = Math.max(worst, Main.run(out, out, line.split(" ", -1)));
            }
            // The exit code FAILED is expected, since one command reads a missing key.
            return worst > ExitCode.FAILED ? worst : ExitCode.DONE;
        } catch (InterruptedException e) {
            out.println(e);
            return ExitCode.FAILED;
        } finally {
            cluster.interrupt();
            System.err.println(output);
        }
    }

    /**
     * The arguments that start the training cluster. It serves all client protocols, so that the
     * server classes of each protocol are archived too.
     */
    private static String[] clusterCommand() {
        List<String> words = new ArrayList<>(List.of("demo", "--ops=0"));
        for (KvFrontEndProvider protocol : ClientProtocols.further()) {
            words.add("--set=" + ClientProtocols.listenKey(protocol.name()) + "=localhost:0");
        }
        return words.toArray(String[]::new);
    }

    /**
     * Runs a command that finds its cluster in the default folder, as commands without options do.
     * That cluster is not running, so the classes that report a failure are loaded too.
     */
    private void trainDefaultFolder() {
        String folder = ClusterFolder.DEFAULT_PATH.toString();
        Main.run(out, out, "init", folder, "--client-port=0", "--peer-port=0", "--http-port=0");
        StandardOutput.open().println("standard output");
        Main.runRaw(StandardOutput.open(), out, "kv", "get", "key", "--timeout", "1");
    }

    private String awaitEndpoints() throws InterruptedException {
        Pattern endpoints = Pattern.compile("--endpoints (\\S+)");
        return Deadline.after(START_TIMEOUT)
                .poll(20, () -> endpoints.matcher(output.toString()).results().findFirst())
                .orElseThrow(() -> new IllegalStateException("no cluster has started"))
                .group(1);
    }
}
