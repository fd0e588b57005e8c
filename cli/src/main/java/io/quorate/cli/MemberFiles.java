package io.quorate.cli;

import io.quorate.api.NodeId;
import io.quorate.server.config.Mistake;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * What {@code quorate config check} says about the files of members when it is not told which of them runs here. A file
 * that a member could not use is then no mistake, since its own machine may have another.
 */
final class MemberFiles {

    private MemberFiles() {}

    /** Warns of each member's first unusable file; once, if members share it. */
    static List<String> warnings(List<NodeId> members, Function<NodeId, List<Mistake>> mistakesInFiles) {
        Map<Mistake, List<String>> byMistake = new LinkedHashMap<>();
        for (NodeId member : members) {
            List<Mistake> mistakes = mistakesInFiles.apply(member);
            if (!mistakes.isEmpty()) {
                byMistake
                        .computeIfAbsent(mistakes.getFirst(), _ -> new ArrayList<>())
                        .add(member.toString());
            }
        }
        return byMistake.entrySet().stream()
                .map(each -> warning(each.getValue(), each.getKey()))
                .toList();
    }

    private static String warning(List<String> members, Mistake mistake) {
        return "%s %s could not start on this machine: %s; check a node's files with --node where it runs"
                .formatted(members.size() == 1 ? "node" : "nodes", String.join(", ", members), mistake);
    }
}
