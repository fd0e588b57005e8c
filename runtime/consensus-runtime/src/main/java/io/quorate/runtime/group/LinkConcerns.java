package io.quorate.runtime.group;

import io.quorate.api.Concern;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import java.util.List;

/** The concerns about links whose transport suspects a wrong MTU, and names it in their problem. */
final class LinkConcerns {

    private static final String REMEDY =
            "give both hosts' interfaces an MTU that the path between them carries, or let ICMP's"
                    + " 'packet too big' pass; 'ping -M do -s SIZE' finds the limit";

    private LinkConcerns() {}

    static List<Concern> of(NodeId self, List<PeerLink> links) {
        return links.stream()
                .flatMap(link -> link.problem().stream())
                .filter(problem -> problem.contains(PeerLink.WRONG_MTU))
                .map(problem -> new Concern(
                        "large-packets-lost",
                        "node " + self + " has no connection: " + problem,
                        REMEDY,
                        "quorate status --links"))
                .toList();
    }
}
