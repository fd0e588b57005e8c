package io.quorate.kv.health;

import io.quorate.kv.v1.StatusReply;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A lasting problem that needs an operator's attention. A cluster with a concern may serve its clients, but it is not
 * healthy.
 *
 * @param kind a stable name, such as {@code certificate-expiry}
 * @param problem what is wrong, as a clause that names the node
 * @param remedy what to do about it, as an imperative clause
 * @param command the command line that helps, without the options that select the cluster; empty if none does
 */
public record Concern(String kind, String problem, String remedy, String command) {

    /** The concerns that a node reports in its status. */
    public static List<Concern> allOf(StatusReply status) {
        return status.getConcernsList().stream()
                .map(each -> new Concern(each.getKind(), each.getProblem(), each.getRemedy(), each.getCommand()))
                .toList();
    }

    /**
     * Whether this makes its cluster degraded. An open data folder and a command that has been rejected do not threaten
     * the service, so a rolling restart need not wait for them.
     */
    public boolean degrades() {
        return !kind.equals("open-folder") && !kind.equals("command-rejected");
    }

    /**
     * The remedy, followed by its command.
     *
     * @param complete adds the options that select the cluster to a command
     */
    public String advice(UnaryOperator<String> complete) {
        return command.isEmpty() ? remedy : remedy + ": " + complete.apply(command);
    }

    /** The problem, the remedy and the command in one line. */
    public String text() {
        return problem + "; " + advice(UnaryOperator.identity());
    }
}
