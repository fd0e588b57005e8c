package io.quorate.testkit.people;

import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.testkit.sim.SimRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A change of one node's membership, done as the manual says. Each step is tried until it works. */
final class Procedure {

    private static final long RETRY_NANOS = 100_000_000;

    /** How long the operator lets a node try with its old files. Its peers may not notice them. */
    private static final long OLD_FILES_NANOS = 6_000_000_000L;

    private final PeopleWorld world;
    private final Node node;
    private final Lineage lineage;
    private final String outcome;
    private final Deque<Step> steps = new ArrayDeque<>();
    private boolean isAbandoned;
    private long restartNanos;

    /** The leader that has yet to answer. */
    private @Nullable NodeReplica asked;

    /** A request to the leader; its result is what the operator does after it has succeeded. */
    private interface Step {
        CompletionStage<Runnable> tryAt(NodeReplica leader);
    }

    private Procedure(PeopleWorld world, Node node, Lineage lineage, String outcome) {
        this.world = world;
        this.node = node;
        this.lineage = lineage;
        this.outcome = outcome;
    }

    /**
     * Starts a node, and makes it a voter.
     *
     * @param listedAs its role in its own list, beside the current members
     */
    static Procedure add(PeopleWorld world, Node node, Lineage lineage, Member.Role listedAs) {
        Procedure adding = new Procedure(world, node, lineage, "nodes added as " + listedAs);
        adding.steps.add(leader -> adding.startBeside(leader, listedAs));
        adding.steps.add(adding.becomes(Member.Role.VOTER));
        return adding.begin();
    }

    static Procedure remove(PeopleWorld world, Node node, Lineage lineage) {
        Procedure removal = new Procedure(world, node, lineage, "nodes removed");
        removal.steps.add(leader -> removal.change(leader, members -> Lists.without(members, node.id())));
        return removal.begin();
    }

    /** Makes a node a learner, starts it on a folder that has lost data, and lets it vote again. */
    static Procedure replace(PeopleWorld world, Node node, Lineage lineage) {
        Procedure replacing = new Procedure(world, node, lineage, "nodes replaced");
        replacing.steps.add(replacing.becomes(Member.Role.LEARNER));
        replacing.steps.add(replacing::restartWithLoss);
        replacing.steps.add(replacing::awaitRejoin);
        replacing.steps.add(replacing.becomes(Member.Role.VOTER));
        return replacing.begin();
    }

    boolean isDone() {
        return steps.isEmpty();
    }

    void abandon() {
        isAbandoned = true;
    }

    private Procedure begin() {
        node.log("is to be one of the " + outcome);
        poll();
        return this;
    }

    private void poll() {
        if (isAbandoned || isDone()) {
            return;
        }
        if (asked == null || asked.isDead()) {
            node.site().leaderOf(lineage).ifPresent(this::ask);
        }
        world.fleet().after(RETRY_NANOS, this::poll);
    }

    private void ask(NodeReplica leader) {
        asked = leader;
        leader.run(() -> steps.getFirst()
                .tryAt(leader)
                .whenComplete((then, failure) -> world.fleet().after(0, () -> onAnswer(leader, then, failure))));
    }

    private void onAnswer(NodeReplica from, Runnable then, @Nullable Throwable failure) {
        if (from != asked || from.isDead() || isAbandoned) {
            return;
        }
        asked = null;
        if (failure != null) {
            from.node().log("answers the operator: " + failure);
            return;
        }
        then.run();
        steps.removeFirst();
        if (isDone()) {
            world.count(outcome);
        }
    }

    // ---- the steps ----

    private CompletionStage<Runnable> startBeside(NodeReplica leader, Member.Role listedAs) {
        List<Member> list = Lists.with(membersAt(leader).members(), node.as(listedAs));
        return CompletableFuture.completedFuture(() -> {
            node.configure(node.site().config(node.id(), list));
            node.start();
        });
    }

    private Step becomes(Member.Role role) {
        return leader -> change(leader, members -> Lists.with(members, node.as(role)));
    }

    private static Membership membersAt(NodeReplica leader) {
        return leader.engine().status().membership();
    }

    private CompletionStage<Runnable> change(NodeReplica leader, UnaryOperator<List<Member>> edit) {
        Membership current = membersAt(leader);
        List<Member> next = edit.apply(current.members());
        if (next.stream().noneMatch(Member::isVoter)) {
            return CompletableFuture.failedFuture(new IllegalStateException("no voter would remain"));
        }
        MembershipChange change = new MembershipChange(current.version(), next);
        leader.onAskedAsLeader();
        leader.lineage().onRequested(change);
        return leader.engine()
                .changeMembership(change)
                .thenApply(confirmed -> () -> leader.lineage().onChanged(confirmed));
    }

    private CompletionStage<Runnable> restartWithLoss(NodeReplica leader) {
        if (leader.node() == node) {
            return CompletableFuture.failedFuture(new IllegalStateException("the node still leads"));
        }
        List<Member> members = Lists.with(membersAt(leader).members(), node.id(), Member.Role.VOTER);
        return CompletableFuture.completedFuture(() -> {
            node.configure(node.site().config(node.id(), members));
            restartWith(lostFolder());
        });
    }

    /** The node's folder if that is outdated, or else an older copy or an empty one. */
    private Folder.Copy lostFolder() {
        node.stop();
        List<Folder.Copy> copies = new ArrayList<>(List.of(node.copyFolder()));
        if (node.isIntact()) {
            copies.addAll(world.shelfOf(node));
        }
        copies.removeIf(copy -> !isOutdated(copy.folder()));
        SimRandom random =
                world.fleet().random("replacements").split(world.fleet().now());
        return copies.isEmpty() || random.chance(0.4) ? Folder.Copy.empty() : Lists.any(copies, random);
    }

    private boolean isOutdated(Folder folder) {
        return folder.lineage() == lineage.current()
                && !folder.isOfAnother(node.id())
                && !folder.isCurrent(node.id(), lineage.current());
    }

    private void restartWith(Folder.Copy folder) {
        restartNanos = world.fleet().now();
        world.shelve(node, node.exchangeFolder(folder));
        node.start();
    }

    /** The node is promoted as soon as it runs, which is earlier than {@code replace} does it. */
    private CompletionStage<Runnable> awaitRejoin(NodeReplica leader) {
        if (node.running().isPresent() && node.isIntact() && node.folder().lineage() == leader.lineage()) {
            return CompletableFuture.completedFuture(() -> {});
        }
        if (world.fleet().now() - restartNanos > OLD_FILES_NANOS && !node.isRejoining()) {
            world.fleet().after(0, () -> restartWith(Folder.Copy.empty()));
        }
        return CompletableFuture.failedFuture(new IllegalStateException("it has not rejoined"));
    }
}
