package io.quorate.cli.command;

import io.quorate.kv.client.LongOperations;
import io.quorate.kv.v1.RunningOperation;
import java.io.PrintWriter;
import java.util.Map;
import java.util.TreeMap;

/** Shows on standard error what nodes do for a snapshot, a digest or a backup. Thread-safe. */
public final class NodeProgress implements LongOperations.Listener, AutoCloseable {

    /** What the help of such a command says about its time. */
    public static final String HELP =
            "It shows its progress on standard error, and waits for as long as there is some. It gives up on a node after --timeout without any (default: 60 s).";

    /** As {@link #HELP}, for a backup. */
    public static final String BACKUP_HELP =
            "It shows its progress on standard error. It gives up on a node that is silent for --timeout (default: 60 s), or shows no progress for an hour.";

    private final Endpoints endpoints;
    private final ProgressLine line;
    private final Map<Integer, String> texts = new TreeMap<>();

    public NodeProgress(Endpoints endpoints, PrintWriter err) {
        this.endpoints = endpoints;
        this.line = new ProgressLine(err, "bytes").alsoInLogs();
    }

    /** Makes calls report here, and end as {@code --timeout} says. */
    public LongOperations.Patience patience() {
        return new LongOperations.Patience(endpoints.standstill(), this);
    }

    @Override
    public synchronized void onProgress(int node, RunningOperation operation) {
        String amount = operation.getBytes() == 0 ? "" : ": " + Amount.ofBytes(operation.getBytes());
        texts.put(node, "node " + node + " " + operation.getStep() + amount);
        line.update(() -> String.join("; ", texts.values()));
    }

    /** Stops showing a node, whose call has ended. */
    public synchronized void onDone(int node) {
        texts.remove(node);
    }

    /** Erases the line, until there is more progress. */
    public synchronized void clear() {
        texts.clear();
        line.clear();
    }

    @Override
    public void close() {
        clear();
    }
}
