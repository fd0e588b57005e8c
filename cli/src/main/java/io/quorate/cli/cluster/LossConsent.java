package io.quorate.cli.cluster;

import io.quorate.cli.command.Confirmation;
import io.quorate.cli.command.UsageException;
import io.quorate.runtime.backup.RestorePoint;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Option;

/** The option {@code --yes}, and the confirmation that is required before a step that may lose acknowledged writes. */
final class LossConsent {

    @Option(names = "--yes", description = "Accepts that writes may be lost, without asking.")
    private boolean yes;

    /**
     * Prints what will happen and what may be lost, and asks unless {@code --yes} was given.
     *
     * @throws UsageException if there is no terminal to ask at
     * @throws IllegalStateException if the operator declines
     */
    void require(String plan, PrintWriter err) throws IOException {
        require(plan, risks("versions", "the old config"), err);
    }

    /** As {@link #require(String, PrintWriter)}, for an application's group. */
    void requireForApplication(String plan, PrintWriter err) throws IOException {
        require(plan, risks("positions", "their old files"), err);
    }

    /** As {@link #require(String, PrintWriter)}, for a state that is older than the files' newest. */
    void requireToGoBack(String plan, RestorePoint point, PrintWriter err) throws IOException {
        String risks = """
                It goes back to %s:
                - All later writes are left out, so a lock may be granted twice.
                - Once you restore it, never start the old nodes on their old files again.\
                """.formatted(point);
        require(plan, risks, err);
    }

    private static String risks(String numbers, String oldStart) {
        return """
        Without a quorum, nobody can tell which of the last writes were committed:
        - Acknowledged writes that reached only the lost nodes are lost. Their
          %s are not used again, but a lock may be granted twice.
        - Writes that were never acknowledged may take effect.
        - Nodes that return cannot join the new cluster. A quorum of them would
          continue the old one, so never start them with %s.
        If the lost nodes can still be started, do that instead: it loses nothing.\
        """.formatted(numbers, oldStart);
    }

    /** As {@link #require(String, PrintWriter)}, with other risks than those of a lost quorum. */
    void require(String plan, String risks, PrintWriter err) throws IOException {
        err.println(plan);
        err.println(risks);
        if (!yes) {
            Confirmation.require(err);
        }
    }
}
