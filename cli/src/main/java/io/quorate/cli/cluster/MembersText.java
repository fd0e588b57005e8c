package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.api.Member;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.Table;
import io.quorate.kv.client.ClusterMembers;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Formats the membership of a cluster as a table or as JSON. */
final class MembersText {

    private MembersText() {}

    static void print(PrintWriter out, ClusterMembers members) {
        // An application's members have none, even if their client ports are open.
        boolean hasClientAddresses = members.membership().members().stream()
                .anyMatch(member -> !member.clientAddress().isEmpty());
        Table table = hasClientAddresses
                ? new Table("node", "role", "address", "client address", "lag", "heard", "")
                : new Table("node", "role", "address", "lag", "heard", "");
        for (Member member : members.membership().members()) {
            List<Object> cells = new ArrayList<>(List.of(member.id(), role(member), member.address()));
            if (hasClientAddresses) {
                cells.add(member.clientAddress().isEmpty() ? "-" : member.clientAddress());
            }
            cells.addAll(List.of(
                    lag(members, member), sinceContact(members, member), isLeader(members, member) ? "leads" : ""));
            table.row(cells.toArray());
        }
        table.print(out);
        out.println("members at version " + members.membership().version());
    }

    static void warnOfTwoVoters(PrintWriter err, ClusterMembers members) {
        if (members.membership().voters().size() == 2) {
            err.println("warning: there are two voters: the loss of either stops both");
        }
    }

    private static String role(Member member) {
        return member.isVoter() ? "voter" : "learner";
    }

    private static boolean isLeader(ClusterMembers members, Member member) {
        return members.leader().filter(member.id()::equals).isPresent();
    }

    /** The lag of a member. It is unknown until the leader has had contact with the member. */
    private static String lag(ClusterMembers members, Member member) {
        ClusterMembers.Progress progress = members.progress().get(member.id());
        return progress == null || progress.sinceContactMillis() < 0
                ? "-"
                : members.lag(member.id()).map(String::valueOf).orElse("-");
    }

    private static String sinceContact(ClusterMembers members, Member member) {
        ClusterMembers.Progress progress = members.progress().get(member.id());
        if (progress == null) {
            return "-";
        }
        return progress.sinceContactMillis() < 0
                ? "not yet"
                : Amount.ago(Duration.ofMillis(progress.sinceContactMillis()));
    }

    static Json json(ClusterMembers members) {
        List<Json> rows = new ArrayList<>();
        for (Member member : members.membership().members()) {
            ClusterMembers.Progress progress = members.progress().get(member.id());
            rows.add(new Json()
                    .put("node", member.id().value())
                    .put("role", role(member))
                    .put("votes", member.isVoter())
                    .put("leads", isLeader(members, member))
                    .put("address", member.address())
                    .put("clientAddress", member.clientAddress())
                    .put("matched", known(progress == null ? -1 : progress.matched()))
                    .put("lag", members.lag(member.id()).orElse(null))
                    .put("sinceContactMillis", known(progress == null ? -1 : progress.sinceContactMillis())));
        }
        return new Json()
                .put("version", members.membership().version())
                .put("leader", members.leader().map(leader -> leader.value()).orElse(0))
                .put("epoch", members.epoch())
                .put("decided", members.decided())
                .put("members", rows);
    }

    private static @Nullable Long known(long value) {
        return value < 0 ? null : value;
    }
}
