package io.quorate.cli.kv;

import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.Endpoints;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;

/**
 * The commonest forms of {@code kv get} and {@code kv put}, run without picocli: to build its model
 * of the commands takes almost as long as the rest of such a process. Words that are in any doubt
 * are left to picocli.
 */
public final class PlainCall {

    private static final String ENDPOINTS = "--endpoints";
    private static final String DIR = "--dir";

    private final List<String> words = new ArrayList<>();
    private final Map<String, String> options = new HashMap<>();
    private boolean json;

    private PlainCall() {}

    /** The call; empty if the arguments need the parser. */
    public static Optional<PlainCall> of(String... args) {
        PlainCall call = new PlainCall();
        return args.length > 0 && args[0].equals("kv") && call.takes(args) && call.isComplete()
                ? Optional.of(call)
                : Optional.empty();
    }

    private boolean takes(String... args) {
        for (int at = 1; at < args.length; at++) {
            String word = args[at];
            if (word.equals(ENDPOINTS) || word.equals(DIR)) {
                at++;
                if (at == args.length
                        || !isPlain(args[at])
                        || options.put(word, args[at]) != null) {
                    return false;
                }
            } else if (word.equals("--json") && !json) {
                json = true;
            } else if (word.startsWith("-")) {
                return false;
            } else {
                words.add(word);
            }
        }
        return true;
    }

    /** Whether the value of an option needs no conversion, and is a path in every locale. */
    private static boolean isPlain(String value) {
        for (int at = 0; at < value.length(); at++) {
            if (value.charAt(at) < ' ' || value.charAt(at) >= '~') {
                return false;
            }
        }
        return !value.isEmpty() && !value.startsWith("-");
    }

    private boolean isComplete() {
        return (words.size() > 1 && isGet()) || (words.size() == 3 && words.get(0).equals("put"));
    }

    private boolean isGet() {
        return words.get(0).equals("get");
    }

    /** Runs it, and returns the exit code. */
    public int run(PrintWriter out, PrintWriter err) {
        Endpoints endpoints = Endpoints.given(options.get(ENDPOINTS), options.get(DIR));
        KvCommandGroup kv = new KvCommandGroup(endpoints, json, out, err);
        try {
            return isGet()
                    ? new GetCommand(kv, words.subList(1, words.size())).call()
                    : new PutCommand(kv, words.get(1), words.get(2)).call();
        } catch (IOException | RuntimeException e) {
            return CommandRunner.failed(
                    e, CommandRunner.prepareToRun(new CommandLine(kv), out, err));
        }
    }
}
