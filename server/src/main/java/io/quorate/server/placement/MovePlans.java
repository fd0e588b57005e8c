package io.quorate.server.placement;

import static io.quorate.server.placement.NamespaceChecks.invalid;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.quorate.admin.v1.MovePlan;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.admin.v1.NamespaceNode;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.admin.v1.PlanMovesRequest;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Plans the moves of replicas, and enters them into a catalog. Its functions are pure, and refuse with a
 * {@link KvFailure}.
 *
 * @param nodes the members of the cluster
 */
public record MovePlans(List<NamespaceNode> nodes) {

    /** Plans a rebalance. It refuses to drain a node unless all its replicas find another. */
    public MovePlan plan(NamespaceCatalog catalog, PlanMovesRequest request) {
        request.getDrainList().forEach(this::requireMember);
        request.getUndrainList().forEach(this::requireMember);
        if (catalog.getRevision() == 0) {
            // A write would begin the catalog, and so end downgrades.
            return MovePlan.getDefaultInstance();
        }
        SortedSet<Integer> drained = new TreeSet<>(catalog.getDrainedList());
        drained.removeIf(
                node -> member(node).isEmpty() || request.getUndrainList().contains(node));
        drained.addAll(request.getDrainList());
        Sites sites = new Sites(catalog, nodes, drained);
        Map<Integer, List<Integer>> moved = sites.rebalance();
        MovePlan.Builder plan =
                MovePlan.newBuilder().setRevision(catalog.getRevision()).addAllDrained(drained);
        for (Namespace namespace : catalog.getNamespacesList()) {
            List<Integer> after = moved.getOrDefault(namespace.getGroup(), namespace.getNodesList());
            List<Integer> staying = after.stream()
                    .filter(node -> member(node).isPresent() && !drained.contains(node))
                    .toList();
            if (!staying.equals(after)) {
                String why = namespace.getReady()
                        ? sites.lack(namespace, after.size(), staying)
                        : NamespaceEdits.notReady(namespace);
                if (!Collections.disjoint(after, request.getDrainList())) {
                    throw invalid(why);
                }
                plan.addWarnings(why);
            }
            if (moved.containsKey(namespace.getGroup())) {
                NamespaceChecks.requireSupport(namespace, after, nodes);
                addMove(plan, namespace, after);
            }
        }
        warnOfBlockedMoves(plan, catalog);
        warnOfSingleCopies(plan, catalog);
        nodes.stream()
                .filter(node -> !node.getUp() && !drained.contains(node.getNode()))
                .forEach(node -> plan.addWarnings(
                        "node %d is down, and keeps its replicas; if it is lost: quorate cluster drain %1$d"
                                .formatted(node.getNode())));
        return plan.build();
    }

    private void addMove(MovePlan.Builder plan, Namespace namespace, List<Integer> after) {
        List<Integer> before = namespace.getNodesList();
        plan.addMovesBuilder()
                .setName(namespace.getName())
                .addAllBefore(before)
                .addAllAfter(after)
                .setBytes(Sites.bytes(namespace, nodes));
        if (zones(after) < zones(before)) {
            plan.addWarnings("namespace %s will span %d zones instead of %d"
                    .formatted(namespace.getName(), zones(after), zones(before)));
        }
    }

    private void warnOfBlockedMoves(MovePlan.Builder plan, NamespaceCatalog catalog) {
        Set<String> moved =
                plan.getMovesList().stream().map(MovePlan.Move::getName).collect(Collectors.toSet());
        for (RunningQuorum quorum : RunningQuorum.allOf(Overviews.of(catalog, nodes))) {
            if (moved.contains(quorum.namespace()) && !quorum.holds()) {
                plan.addWarnings(
                        "namespace %s moves only once a majority runs: %s; if those are lost or removed, delete it, and restore a backup"
                                .formatted(quorum.namespace(), quorum.text()));
            }
        }
    }

    private void warnOfSingleCopies(MovePlan.Builder plan, NamespaceCatalog catalog) {
        for (NamespaceStatus status : Overviews.of(catalog, nodes).getNamespacesList()) {
            if (!status.getWhyOneCopy().isEmpty() && !status.getMoving()) {
                plan.addWarnings("namespace %s has only one copy: %s"
                        .formatted(status.getEntry().getName(), status.getWhyOneCopy()));
            }
        }
    }

    private long zones(List<Integer> of) {
        return of.stream()
                .flatMap(node -> member(node).stream())
                .filter(NamespaceNode::hasRoom)
                .map(node -> node.getRoom().getZone())
                .distinct()
                .count();
    }

    /**
     * Enters a plan, unless the catalog has it already.
     *
     * @param read the catalog as it was stored. Other edits of the same write keep its revision
     */
    public void start(NamespaceCatalog.Builder catalog, NamespaceCatalog read, MovePlan plan) {
        if (isEntered(catalog, plan)) {
            return;
        }
        if (plan.getRevision() != read.getRevision() || !catalog.build().equals(read)) {
            throw KvFailure.answer(
                    KvErrorCode.CONFLICT, "the namespaces have changed since this plan was made; plan again", false);
        }
        if (read.getRevision() == 0) {
            throw invalid("this cluster has no namespaces");
        }
        plan.getDrainedList().forEach(this::requireMember);
        catalog.clearDrained().addAllDrained(new TreeSet<>(plan.getDrainedList()));
        for (MovePlan.Move move : plan.getMovesList()) {
            Namespace.Builder namespace = catalog.getNamespacesBuilderList().stream()
                    .filter(each -> each.getName().equals(move.getName())
                            && each.getNodesList().equals(move.getBeforeList()))
                    .findFirst()
                    .orElseThrow(() -> invalid(
                            "there is no namespace " + move.getName() + " on the nodes " + move.getBeforeList()));
            SortedSet<Integer> after = new TreeSet<>(move.getAfterList());
            if (after.size() != move.getBeforeCount()) {
                throw invalid("a move keeps the number of replicas, and that of " + move.getName() + " does not");
            }
            after.stream().filter(node -> !move.getBeforeList().contains(node)).forEach(this::requireMember);
            NamespaceChecks.requireSupport(namespace, move.getAfterList(), nodes);
            NamespaceEdits.replan(namespace, List.copyOf(after));
        }
    }

    private static boolean isEntered(NamespaceCatalog.Builder catalog, MovePlan plan) {
        Map<String, Namespace> byName = Maps.uniqueIndex(catalog.getNamespacesList(), Namespace::getName);
        boolean hasMoves = plan.getMovesList().stream()
                .allMatch(move -> byName.getOrDefault(move.getName(), Namespace.getDefaultInstance())
                        .getNodesList()
                        .equals(move.getAfterList()));
        return hasMoves && catalog.getDrainedList().equals(plan.getDrainedList());
    }

    /** Refuses unless no namespace has, or is to have, a replica at a node. */
    public void requireUnused(NamespaceCatalog catalog, int node) {
        List<String> names = catalog.getNamespacesList().stream()
                .filter(namespace -> uses(namespace, node))
                .map(Namespace::getName)
                .toList();
        if (!names.isEmpty()) {
            throw invalid("node %d has replicas of %s%s; move them first: quorate cluster drain %1$d"
                    .formatted(node, names.get(0), names.size() == 1 ? "" : " and " + (names.size() - 1) + " more"));
        }
    }

    /**
     * Refuses if a node that could still be drained is needed for the majority of a namespace. Once it is no member,
     * its replica cannot be reached.
     *
     * @param staying the members after the change, which may remove several
     */
    void requireDispensable(NamespaceCatalog catalog, int node, Set<Integer> staying) {
        for (NamespaceStatus namespace : Overviews.of(catalog, nodes).getNamespacesList()) {
            RunningQuorum quorum = RunningQuorum.of(namespace);
            if (isUp(node)
                    && quorum.voters().contains(node)
                    && quorum.needs(Sets.difference(quorum.voters(), staying))) {
                throw invalid(
                        "namespace %s would lose its majority (%s), so not even --force removes node %d while it is up; first delete the namespace, or run: quorate cluster drain %3$d"
                                .formatted(quorum.namespace(), quorum.text(), node));
            }
        }
    }

    /** A node that is down cannot delete a replica that it has left, and need not. */
    private boolean uses(Namespace namespace, int node) {
        return namespace.getNodesList().contains(node)
                || namespace.getLeavingList().contains(node)
                || member(node)
                        .filter(NamespaceNode::getUp)
                        .filter(member -> member.containsReplicas(namespace.getGroup()))
                        .isPresent();
    }

    private boolean isUp(int node) {
        return member(node).filter(NamespaceNode::getUp).isPresent();
    }

    private void requireMember(int node) {
        if (member(node).isEmpty()) {
            throw invalid("node "
                    + node
                    + " is not a member; 'quorate cluster rebalance' replaces the replicas of removed nodes");
        }
    }

    private Optional<NamespaceNode> member(int node) {
        return nodes.stream().filter(each -> each.getNode() == node).findFirst();
    }
}
