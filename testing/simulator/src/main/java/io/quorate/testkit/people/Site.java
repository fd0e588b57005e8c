package io.quorate.testkit.people;

import io.quorate.api.FoundingRule;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The machines of one cluster: those of its founders, and spare ones. */
final class Site {

    private final PeopleWorld world;
    private final String name;
    private final List<Member> founders;
    private final FoundingCheck.Rule rule;
    private final List<Node> nodes = new ArrayList<>();

    /** The former member whose address the {@link #reserve} has taken over. */
    private @Nullable Node succeeded;

    Site(PeopleWorld world, String name, List<Member> founders, FoundingCheck.Rule rule) {
        this.world = world;
        this.name = name;
        this.founders = founders;
        this.rule = rule;
    }

    /** Adds the machine with the next node ID. */
    Node addNode(int index) {
        Node node = new Node(world, this, index, NodeId.of(nodes.size() + 1));
        nodes.add(node);
        return node;
    }

    List<Member> founders() {
        return founders;
    }

    FoundingRule rule() {
        return rule.given();
    }

    List<Node> nodes() {
        return nodes;
    }

    List<Node> founderNodes() {
        return nodes.subList(0, founders.size());
    }

    /** The node that stays unused until the faults have stopped. */
    Node reserve() {
        return nodes.get(nodes.size() - 1);
    }

    List<Node> nodesInUse() {
        return nodes.subList(0, nodes.size() - 1);
    }

    Node node(NodeId id) {
        return nodes.get(id.value() - 1);
    }

    /** Stops a former member for good, and gives its address to the {@link #reserve}. */
    void reuseAddressOf(Node former) {
        former.stop();
        succeeded = former;
    }

    /** The number of the host in a node's address. */
    int hostOf(Node node) {
        return (node == reserve() && succeeded != null ? succeeded : node).id().value();
    }

    Node nodeAt(int host) {
        return host == hostOf(reserve()) ? reserve() : node(NodeId.of(host));
    }

    /** The right config for a node of a group with these members. */
    Config config(NodeId node, List<Member> members) {
        return Config.right(world.software(), rule, node, members);
    }

    List<NodeReplica> running() {
        return nodes.stream().flatMap(node -> node.running().stream()).toList();
    }

    /** The processes that believe they lead, and can be called. */
    List<NodeReplica> leaders() {
        return running().stream()
                .filter(process ->
                        !process.isPaused() && process.engine().status().leading())
                .toList();
    }

    Optional<NodeReplica> leaderOf(Lineage lineage) {
        return leaders().stream()
                .filter(process -> process.lineage() == lineage.current())
                .max(Comparator.comparingLong(
                        process -> process.engine().status().epoch()));
    }

    /** The intact nodes of a lineage. */
    List<Node> nodesOf(Lineage lineage) {
        return nodes.stream()
                .filter(node -> node.folder().lineage() == lineage.current() && node.isIntact())
                .toList();
    }

    /** The lineage of which this site has an intact majority; of several, that of its first node. */
    Optional<Lineage> survivor() {
        return nodes.stream()
                .map(node -> node.folder().lineage())
                .filter(each ->
                        each.isMajority(nodesOf(each).stream().map(Node::id).toList()))
                .findFirst();
    }

    /** The members that the site's lists should have. */
    List<Member> members() {
        return survivor().flatMap(Lineage::members).map(Membership::members).orElse(founders);
    }

    String explain() {
        return nodes.stream()
                .filter(Node::isWanted)
                .map(node -> node
                        + (node.isIntact() ? ": " : ", outdated: ")
                        + node.running().map(NodeReplica::explain).orElse("down"))
                .collect(Collectors.joining("; "));
    }

    @Override
    public String toString() {
        return name;
    }
}
