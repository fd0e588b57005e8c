package io.quorate.cli;

import io.quorate.cli.command.StandardOutput;
import io.quorate.cli.local.ClusterFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the typical work of nodes and short commands once, while Java records the classes that they
 * need: see {@code quorate-prepare}.
 */
final class Rehearsal {

    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private static final List<String> COMMANDS =
            List.of(
                    "kv put key value",
                    "kv get key",
                    "kv put key value --timeout 10",
                    "kv get key other --json",
                    "kv get --prefix k",
                    "kv list",
                    "kv export",
                    "kv delete key",
                    "status",
                    "status --json",
                    "cluster status",
                    "cluster members");

    private final StringWriter said = new StringWriter();
    private final PrintWriter out = new PrintWriter(said, true);

    private Rehearsal() {}

    /** Whether this process should do that instead of its command. */
    static boolean isWanted() {
        return Boolean.getBoolean("quorate.rehearsal");
    }

    /** Returns the exit code: 0 if all went well. */
    static int run() {
        return new Rehearsal().play();
    }

    private int play() {
        Thread cluster = new Thread(() -> Main.run(out, out, "demo", "--ops", "0"), "cluster");
        cluster.start();
        try {
            String endpoints = awaitEndpoints();
            rehearseCluster();
            int worst = 0;
            for (String command : COMMANDS) {
                String all = command + " --endpoints " + endpoints;
                worst = Math.max(worst, Main.run(out, out, all.split(" ", -1)));
            }
            // One of the keys is not there.
            return worst > 1 ? worst : 0;
        } catch (InterruptedException | IOException e) {
            out.println(e);
            return 1;
        } finally {
            cluster.interrupt();
            System.err.println(said);
        }
    }

    /**
     * Looks for a cluster in the working directory, as commands without options do. No process
     * listens on its ports.
     */
    private void rehearseCluster() throws IOException {
        String folder = ClusterFolder.AT_HAND.toString();
        String[] ports = {"--client-port=0", "--peer-port=0", "--http-port=0"};
        Main.run(out, out, "init", folder, ports[0], ports[1], ports[2]);
        Files.createDirectories(ClusterFolder.AT_HAND.resolve("run"));
        StandardOutput.open().println("standard output");
        for (int time = 0; time < 2; time++) {
            Main.runTyped(StandardOutput.open(), out, "kv", "get", "key", "--timeout", "1");
        }
    }

    private String awaitEndpoints() throws InterruptedException {
        // No constant, since every command loads this class.
        Pattern named = Pattern.compile("--endpoints (\\S+)");
        long begin = System.nanoTime();
        while (System.nanoTime() - begin < PATIENCE_NANOS) {
            Matcher told = named.matcher(said.toString());
            if (told.find()) {
                return told.group(1);
            }
            Thread.sleep(20);
        }
        throw new IllegalStateException("no cluster has started");
    }
}
