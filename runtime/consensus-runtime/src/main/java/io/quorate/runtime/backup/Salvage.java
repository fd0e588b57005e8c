package io.quorate.runtime.backup;

import io.quorate.api.NodeId;
import java.util.List;
import java.util.OptionalLong;

/**
 * A backup that was written from the files of stopped nodes.
 *
 * @param applied the position up to which its commands are known to be decided
 * @param reachedMillis the time of its last command that has one
 * @param nodes the nodes whose files were read
 */
public record Salvage(BackupInfo info, long applied, OptionalLong reachedMillis, List<NodeId> nodes) {

    public Salvage {
        nodes = List.copyOf(nodes);
    }

    /** What was saved, as a sentence for the operator. */
    public String summary() {
        String from = nodes.size() == 1 ? "node " + nodes.get(0) : "nodes " + nodes;
        String certainty = applied >= info.position()
                ? "all its commands are known to be committed"
                : "this includes the logged commands after position %d, some of which may never have been acknowledged"
                        .formatted(applied);
        return "saved cluster %s as of %s from %s; %s"
                .formatted(info.cluster(), new StateUpTo.Moment(info.position(), reachedMillis), from, certainty);
    }
}
