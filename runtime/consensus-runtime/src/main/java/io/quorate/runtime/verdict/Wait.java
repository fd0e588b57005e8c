package io.quorate.runtime.verdict;

import io.quorate.api.Concern;
import io.quorate.api.NodeId;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Why a replica applies nothing beyond a failed step.
 *
 * @param nodes the members that the reason is about
 */
record Wait(Verdict failed, Reason reason, List<NodeId> nodes) {

    enum Reason {
        /** The nodes have neither failed nor succeeded yet. */
        MEMBERS,

        /** The nodes may have had the command before a restart; see {@link Hearing#outweighsDoubt}. */
        DOUBT,

        /** The nodes run a release without verdicts. */
        OLDER,

        /** This machine lacks disk space or file descriptors. */
        SHORTAGE
    }

    Concern concernOf(NodeId self) {
        long position = failed.step().position();
        String named = (nodes.size() == 1 ? "node " : "nodes ")
                + nodes.stream().map(NodeId::toString).collect(Collectors.joining(", "));
        String problem = "node %s applies nothing, since the command at position %s has failed with %s"
                .formatted(self, position, quoted(failed));
        String reject = "quorate cluster reject " + position;
        return switch (reason) {
            case MEMBERS ->
                new Concern(
                        "command-failed",
                        problem + (nodes.isEmpty() ? "" : ", and it waits for " + named + " to try it too"),
                        "start each member that is down, or remove it; or reject the command without it, although it may have succeeded there",
                        reject);
            case DOUBT ->
                new Concern(
                        "command-failed",
                        problem + ", and may have succeeded at " + named + " before a restart",
                        "start the members with the code and the settings that they had before; or, if no caller can have got its result, reject the command",
                        reject);
            case OLDER ->
                new Concern(
                        "command-failed",
                        problem + ", and the release at " + named + " cannot reject it",
                        "upgrade Quorate there",
                        "");
            case SHORTAGE ->
                new Concern(
                        "command-failed",
                        problem,
                        "free disk space or file descriptors, and the replica tries the command again by itself; or, if the command needs more than any disk has, reject it",
                        reject);
        };
    }

    /** The exception, as one line of a log or a status. Its message may have a caller's text. */
    static String quoted(Verdict verdict) {
        return verdict.exception().replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", " ");
    }
}
