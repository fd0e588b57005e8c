package io.quorate.bench;

import io.quorate.api.BenchmarkWorkload;
import io.quorate.cli.Main;
import io.quorate.cli.command.ExitCode;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.util.stream.Stream;

/** Runs {@code quorate bench} from an application's test, on a workload of the test's class path. */
public final class Bench {

    private Bench() {}

    /**
     * Measures, and returns the result as the command prints it.
     *
     * @param out gets the progress, and then that result
     * @param options those of {@code quorate bench}
     * @throws AssertionError if an option is wrong, an operation or a cluster has failed, or the replicas do not agree
     */
    public static String run(Class<? extends BenchmarkWorkload<?>> workload, PrintStream out, String... options) {
        String[] words = Stream.concat(Stream.of("bench", "--workload-class=" + workload.getName()), Stream.of(options))
                .toArray(String[]::new);
        StringWriter result = new StringWriter();
        PrintWriter progress = new PrintWriter(out, true, Charset.defaultCharset());
        int exit = Main.run(new PrintWriter(result), progress, words);
        progress.flush();
        out.print(result);
        if (exit != ExitCode.DONE) {
            throw new AssertionError("quorate bench has ended with " + exit + "; its output says why\n" + result);
        }
        return result.toString();
    }
}
