package io.quorate.runtime.verdict;

import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.runtime.session.Step;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What follows from the members' latest answers. These are the rules; they change nothing. */
record Hearing(EngineStatus status, Peers peers) {

    private NodeId self() {
        return status.node();
    }

    List<NodeId> members() {
        return status.membership().members().stream().map(Member::id).toList();
    }

    /** The other members that meet a condition. */
    List<NodeId> others(Predicate<NodeId> condition) {
        return members().stream()
                .filter(id -> !id.equals(self()) && condition.test(id))
                .toList();
    }

    /** Whom to ask. A replica that catches up may not have its leader among the members yet. */
    List<NodeId> witnesses() {
        return Stream.concat(members().stream(), status.leader().stream())
                .filter(id -> !id.equals(self()))
                .distinct()
                .toList();
    }

    /** Adds the peers' verdicts and successes. Those of a member that is left out count no more. */
    Docket learn(Docket own) {
        Docket merged = own;
        for (NodeId id : witnesses()) {
            Testimony testimony = peers.testimony(id);
            boolean isLeftOut = own.report != null && own.report.leftOut().contains(id);
            if (testimony != null
                    && (!isLeftOut || own.newest().isBefore(testimony.docket().newest()))) {
                merged = merged.merge(testimony.docket());
            }
        }
        return merged;
    }

    private @Nullable Report reportOf(NodeId id, Step step) {
        Testimony testimony = peers.testimony(id);
        Report report = testimony == null ? null : testimony.docket().report;
        return report != null && report.step().equals(step) ? report : null;
    }

    /** The peers' reports of a step, merged; null if there is none. */
    @Nullable
    Report reportOfPeers(Step step) {
        return witnesses().stream()
                .map(id -> reportOf(id, step))
                .filter(Objects::nonNull)
                .reduce(Report::merge)
                .orElse(null);
    }

    /**
     * Whether no verdict is unknown to this replica, and none can be reached without it. The leader can tell, or else a
     * majority: each verdict has the reports of one.
     */
    boolean informs(Docket own) {
        Report pending = reportOfPeers(own.frontier);
        if (pending != null && !pending.counts(self())) {
            return false;
        }
        Predicate<NodeId> tells = id -> {
            Testimony testimony = peers.testimony(id);
            return testimony == null
                    ? peers.contact(id) == Peers.Contact.OLDER
                    : testimony.knowsAsker() && own.reaches(testimony.docket());
        };
        NodeId leader = status.leader().orElse(null);
        if (leader != null && !leader.equals(self()) && tells.test(leader)) {
            Testimony testimony = peers.testimony(leader);
            if (testimony == null || testimony.isInformed()) {
                return true;
            }
        }
        // The members of an old position may name this node as the only voter.
        return (status.leading() || !others(tells).isEmpty()) && isMajority(id -> id.equals(self()) || tells.test(id));
    }

    /** Whether the leader has forgotten verdicts that a docket lacks, about commands that are here. */
    boolean isBeyond(Docket own) {
        Testimony leader = status.leader().map(peers::testimony).orElse(null);
        return leader != null
                && !own.reaches(leader.docket())
                && status.decided() > leader.docket().horizon.position();
    }

    boolean isMajority(Predicate<NodeId> condition) {
        return 2 * countVoters(condition) > countVoters(any -> true);
    }

    private long countVoters(Predicate<NodeId> condition) {
        return status.membership().members().stream()
                .filter(member -> member.isVoter() && condition.test(member.id()))
                .count();
    }

    /** The members that may have applied a step before a restart, if this one may have. */
    List<NodeId> doubtful(Step step) {
        return members().stream().filter(id -> !isSure(id, step)).toList();
    }

    private boolean isSure(NodeId id, Step step) {
        Testimony testimony = id.equals(self()) ? null : peers.testimony(id);
        return testimony != null && reportOf(id, step) != null && testimony.docket().isSure;
    }

    /**
     * Whether a replica in doubt may report a step. A command that was acknowledged has been in the logs of a majority,
     * so if all of those have restarted with faulty code, most are in doubt.
     *
     * @param membersPosition where the members have last changed. That majority was of those at the step, so later ones
     *     prove nothing
     */
    boolean outweighsDoubt(Step step, long membersPosition) {
        return isForced(step)
                || (reportOfPeers(step) != null
                        && membersPosition <= step.position()
                        && !isMajority(id -> !isSure(id, step)));
    }

    /** Whether an operator has asked a peer to reject a step. */
    boolean isForced(Step step) {
        Report ofPeers = reportOfPeers(step);
        return ofPeers != null && ofPeers.isForced();
    }

    /** The members without which a report cannot become the verdict. */
    List<NodeId> awaited(Report own) {
        return others(id -> !own.leftOut().contains(id) && !agrees(id, own));
    }

    private boolean agrees(NodeId id, Report own) {
        return own.equals(reportOf(id, own.step()));
    }

    /** Whether a report is the verdict. The members must be decided, and known as well as by anyone. */
    boolean confirms(Report own) {
        return status.membership().contains(self())
                && status.membership().version() >= own.membersVersion()
                && awaited(own).isEmpty()
                && (!own.isForced() || isMajority(id -> id.equals(self()) || agrees(id, own)));
    }

    /** The members that an operator can give up on. */
    List<NodeId> silent() {
        return others(id -> {
            Testimony testimony = peers.testimony(id);
            return testimony == null ? peers.contact(id) == Peers.Contact.SILENT : testimony.hasStopped();
        });
    }
}
