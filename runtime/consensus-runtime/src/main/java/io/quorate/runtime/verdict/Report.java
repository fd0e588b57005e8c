package io.quorate.runtime.verdict;

import io.quorate.api.NodeId;
import io.quorate.runtime.session.Step;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * A replica's durable promise not to apply a step at which it has failed, unless a peer has succeeded there. Reports of
 * one step only grow, by {@link #merge}, so members whose reports are equal cannot come to different verdicts.
 *
 * @param verdict what the group decides if all have failed
 * @param membersVersion the newest membership that a reporter has known
 * @param members those that the reporters have known, in order. A node that is added later adopts the report without
 *     trying the step, since a verdict may have been reached without it
 * @param leftOut those that an operator has given up on, in order
 * @param isForced whether an operator has asked for the verdict
 */
record Report(Verdict verdict, long membersVersion, List<NodeId> members, List<NodeId> leftOut, boolean isForced) {

    Report {
        members = members.stream().distinct().sorted().toList();
        leftOut = leftOut.stream().distinct().sorted().toList();
    }

    Step step() {
        return verdict.step();
    }

    /** Whether the verdict needs this node's own attempt. */
    boolean counts(NodeId node) {
        return members.contains(node) && !leftOut.contains(node);
    }

    Report merge(Report other) {
        return new Report(
                verdict.merge(other.verdict),
                Math.max(membersVersion, other.membersVersion),
                Stream.concat(members.stream(), other.members.stream()).toList(),
                Stream.concat(leftOut.stream(), other.leftOut.stream()).toList(),
                isForced || other.isForced);
    }

    Report forcedWithout(List<NodeId> silent) {
        return merge(new Report(verdict, membersVersion, members, silent, true));
    }

    void writeTo(DataOutputStream out) throws IOException {
        verdict.writeTo(out);
        out.writeLong(membersVersion);
        Fields.nodes(out, members);
        Fields.nodes(out, leftOut);
        out.writeBoolean(isForced);
    }

    static Report readFrom(DataInputStream in) throws IOException {
        return new Report(Verdict.readFrom(in), in.readLong(), Fields.nodes(in), Fields.nodes(in), in.readBoolean());
    }
}
