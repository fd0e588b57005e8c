package io.quorate.cli.local;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts the processes of nodes, and redirects their output to a log file. */
public final class ServerLaunch {

    private static final Path SETSID = Path.of("/usr/bin/setsid");

    private ServerLaunch() {}

    /** Starts a process that appends its output to {@code log}. */
    public static Process start(List<String> command, Path log) throws IOException {
        return builder(command, log).start();
    }

    /** Starts a process that outlives this one and its terminal, if {@code setsid} is available. */
    public static Process startDetached(List<String> command, Path log) throws IOException {
        List<String> all = new ArrayList<>();
        if (Files.isExecutable(SETSID)) {
            // setsid replaces itself with the command, without forking, so the PID is the node's.
            all.add(SETSID.toString());
        }
        all.addAll(command);
        File nothing = new File(File.separatorChar == '/' ? "/dev/null" : "NUL");
        return builder(all, log).redirectInput(Redirect.from(nothing)).start();
    }

    private static ProcessBuilder builder(List<String> command, Path log) {
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(Redirect.appendTo(log.toFile()));
        // Do not let the node inherit the token of the user who starts it.
        builder.environment().remove("QUORATE_TOKEN");
        return builder;
    }
}
