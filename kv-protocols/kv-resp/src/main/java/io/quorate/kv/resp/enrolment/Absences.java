package io.quorate.kv.resp.enrolment;

import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Finds the enrolments whose front ends are gone. A node judges its own earlier ones, and the leader those of other
 * nodes. If the leader may have no front end, every node judges by its links. A wrong verdict is safe: that front end
 * enrols again.
 */
final class Absences {

    /** A link's number of connections, and the last id from before its latest one. */
    private record Connected(long connects, long earlierId) {}

    private final Map<Integer, Connected> links = new HashMap<>();
    private Set<Long> suspected = Set.of();
    private long lastId = Long.MAX_VALUE;

    /** The enrolments to drop. Those of other nodes must look absent in two calls in a row. */
    List<Long> find(RosterView others, Supplier<StatusReply> statusOfNode) {
        List<Long> absent = new ArrayList<>();
        Set<Long> before = suspected;
        suspected = new HashSet<>();
        if (!others.nodes().isEmpty()) {
            StatusReply status = statusOfNode.get();
            noteConnections(status, Math.min(lastId, others.lastId()));
            others.nodes().forEach((id, node) -> {
                boolean isSuspected = isJudge(status) && looksAbsent(status, id, node) && suspected.add(id);
                if (node == status.getNode() || (isSuspected && before.contains(id))) {
                    absent.add(id);
                }
            });
        }
        lastId = others.lastId();
        return absent;
    }

    private void noteConnections(StatusReply status, long earlierId) {
        for (LinkStatus link : status.getLinksList()) {
            links.merge(
                    link.getNode(),
                    new Connected(link.getConnects(), earlierId),
                    (old, now) -> old.connects() == now.connects() ? old : now);
        }
    }

    private static boolean isJudge(StatusReply status) {
        return leads(status)
                || member(status, status.getLeader())
                        .filter(leader -> leader.getClientAddress().isEmpty())
                        .isPresent();
    }

    private static boolean leads(StatusReply status) {
        return status.getLeader() == status.getNode();
    }

    private boolean looksAbsent(StatusReply status, long id, int node) {
        MemberStatus member = member(status, node).orElse(null);
        return member == null
                || (leads(status) && isSilent(member, status))
                || status.getLinksList().stream().anyMatch(link -> link.getNode() == node && link.hasLostMillis())
                || mayHaveRestartedWithoutFrontEnd(member, id);
    }

    private static boolean isSilent(MemberStatus member, StatusReply leader) {
        return !member.hasSinceContactMillis() || member.getSinceContactMillis() > leader.getDownAfterMillis() / 2;
    }

    /** A member that names no address may still have a front end, on its loopback interface. */
    private boolean mayHaveRestartedWithoutFrontEnd(MemberStatus member, long id) {
        Connected link = links.get(member.getNode());
        return member.getClientAddress().isEmpty() && link != null && id <= link.earlierId();
    }

    private static Optional<MemberStatus> member(StatusReply status, int node) {
        return status.getMembersList().stream()
                .filter(each -> each.getNode() == node)
                .findFirst();
    }
}
