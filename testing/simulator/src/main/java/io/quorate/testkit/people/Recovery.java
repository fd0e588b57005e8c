package io.quorate.testkit.people;

import io.quorate.api.FoundingRule;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.testkit.sim.Fleet;
import io.quorate.testkit.sim.SimRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The rules of liveness for one site, once the faults have stopped and all addresses are right. A history with an
 * intact majority must serve, and take new and replaced nodes, also at the address of a former member. A site without
 * one must be able to begin again.
 */
record Recovery(PeopleWorld world, Site site) {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    void check() {
        Optional<Lineage> survivor = site.survivor();
        if (survivor.isEmpty()) {
            beginAgain();
            return;
        }
        Lineage lineage = survivor.get();
        List<Member> members = site.members();
        for (Node node : site.nodesInUse()) {
            node.configure(site.config(node.id(), members));
            if (node.folder().lineage().isCloneOf(lineage)) {
                // A new node could join either; see BlindSpots.
                node.stop();
            } else {
                node.start();
            }
        }
        awaitService(lineage);
        world.count("histories that served again");
        replaceLostNode(lineage);
        if (canEstablishNewNode(lineage)) {
            mayReuseAnAddress(lineage);
            addNode(lineage);
        }
        awaitService(lineage);
    }

    private void beginAgain() {
        site.nodes().forEach(Node::stop);
        // A connection carries no message of a process that has ended before it was made.
        world.fleet().runUntil(() -> false, Duration.ofSeconds(6));
        for (Node node : site.founderNodes()) {
            node.configure(site.config(node.id(), site.founders()));
            if (!isUnused(node)) {
                node.exchangeFolder(Folder.Copy.empty());
            }
            node.start();
        }
        await("its nodes start", () -> site.running().size() == site.founders().size());
        // A lone voter that a group has called does not begin by itself.
        if (site.rule() == FoundingRule.MANUAL || site.founders().size() == 1) {
            site.running().forEach(NodeReplica::requestFounding);
        }
        await("it is founded again", () -> site.survivor().isPresent());
        site.survivor().ifPresent(this::awaitService);
    }

    /** Whether a node has only waited so far, perhaps with a wrong list. That leaves no harm. */
    private boolean isUnused(Node node) {
        Folder folder = node.folder();
        return node.isIntact()
                && folder.lineage().isUnused()
                && !folder.isReplacement()
                && !folder.isRejoining()
                && !folder.isBeingCleared()
                && !folder.isCopyOfRunningNode()
                && !world.software().hasHistory(node);
    }

    /** Waits until a new write is acknowledged, and every intact member has applied it. */
    private void awaitService(Lineage lineage) {
        int before = lineage.current().acknowledged();
        await(
                "its intact members apply a new write",
                () -> lineage.current().acknowledged() > before
                        && site.leaderOf(lineage)
                                .filter(leader -> haveMoreThan(before, leader))
                                .isPresent());
    }

    private boolean haveMoreThan(int commands, NodeReplica leader) {
        Membership members = leader.engine().status().membership();
        return site.nodesOf(leader.lineage()).stream()
                .filter(node -> members.contains(node.id()))
                .allMatch(node -> node.running()
                        .filter(process -> process.tally().count() > commands)
                        .isPresent());
    }

    private void replaceLostNode(Lineage lineage) {
        List<Node> intact = site.nodesOf(lineage);
        site.members().stream()
                .map(member -> site.node(member.id()))
                .filter(node -> !intact.contains(node))
                .findFirst()
                .ifPresent(node -> await(node + " is replaced", Procedure.replace(world, node, lineage)::isDone));
    }

    /** A new storage waits for a majority of its list, in which learners count too. */
    private boolean canEstablishNewNode(Lineage lineage) {
        List<NodeId> intact = site.nodesOf(lineage).stream().map(Node::id).toList();
        List<Member> members = site.members();
        return 2 * members.stream().map(Member::id).filter(intact::contains).count() >= members.size();
    }

    /** In half of the healthy groups, removes a member so that the new node takes its address. */
    private void mayReuseAnAddress(Lineage lineage) {
        SimRandom random = world.fleet().random("addresses").split(site.toString());
        List<Node> members =
                site.members().stream().map(member -> site.node(member.id())).toList();
        // A replacement that was left unfinished may have made one of the listed voters a learner.
        List<NodeId> voting = site.leaderOf(lineage)
                .map(leader -> leader.engine().status().membership().voters())
                .orElse(List.of());
        long voters = site.members().stream()
                .filter(member -> member.isVoter() && voting.contains(member.id()))
                .count();
        if (voters > 1 && site.nodesOf(lineage).containsAll(members) && random.chance(0.5)) {
            Node former = Lists.any(members, random);
            await(former + " is removed", Procedure.remove(world, former, lineage)::isDone);
            awaitService(lineage);
            site.reuseAddressOf(former);
            world.count("reused addresses");
        }
    }

    private void addNode(Lineage lineage) {
        boolean votes = world.fleet().random("recovery").split(site.toString()).chance(0.5);
        Member.Role listedAs = votes ? Member.Role.VOTER : Member.Role.LEARNER;
        await(site.reserve() + " is added", Procedure.add(world, site.reserve(), lineage, listedAs)::isDone);
    }

    private void await(String goal, BooleanSupplier isReached) {
        Fleet fleet = world.fleet();
        fleet.log(site + " waits until " + goal);
        if (!fleet.runUntil(isReached, LIMIT) && !fleet.isBroken()) {
            fleet.fail("%s waits in vain until %s; %s".formatted(site, goal, site.explain()));
        }
    }
}
