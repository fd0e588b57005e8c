package io.quorate.cli.kv;

import io.quorate.admin.json.Json;
import io.quorate.api.Bytes;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Failure;
import io.quorate.kv.client.Committed;
import io.quorate.kv.client.KvClientException;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Commits a transaction and prints the outcome. */
record CommitPrinter(boolean json, PrintWriter out, PrintWriter err) {

    /**
     * Commits, prints the outcome, and returns the exit code: {@code DONE} or {@code CONFLICT}. Throws any failure
     * other than a conflict.
     */
    int run(Supplier<Committed<Boolean>> commit) {
        try {
            print(commit.get());
            return ExitCode.DONE;
        } catch (CompletionException e) {
            if (e.getCause() instanceof KvClientException failure && failure.isConflict()) {
                printConflict(failure);
                return ExitCode.CONFLICT;
            }
            throw e;
        }
    }

    private void print(Committed<Boolean> done) {
        // Generated keys and values contain binary versionstamps, so print them in hexadecimal.
        List<String> keys = done.generatedKeys().stream().map(Bytes::toHex).toList();
        List<String> values = done.generatedValues().stream().map(Bytes::toHex).toList();
        if (json) {
            out.println(new Json()
                    .put("committed", true)
                    .put("version", done.version())
                    .put("generatedKeys", keys)
                    .put("generatedValues", values));
        } else {
            out.println("OK, version " + done.version());
            keys.forEach(key -> out.println("generated key " + key));
            values.forEach(value -> out.println("generated value " + value));
        }
    }

    private void printConflict(KvClientException conflict) {
        if (json) {
            out.println(new Json()
                    .put("committed", false)
                    .put("code", conflict.code())
                    .put("message", conflict.getMessage())
                    .put("error", Failure.of(conflict).json()));
        } else {
            err.println("quorate: conflict: " + conflict.getMessage());
        }
    }
}
