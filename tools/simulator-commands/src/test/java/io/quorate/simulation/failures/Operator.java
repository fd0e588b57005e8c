package io.quorate.simulation.failures;

import io.quorate.api.ConsensusError;
import io.quorate.api.FailedCommands;
import io.quorate.api.GroupAdmin;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.runtime.generation.Generation;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Fleet;
import io.quorate.testkit.sim.SimRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The operator of a world. It changes the members and the engine, deploys code, and starts a replica that has stopped
 * with mended code. It ends a wait only if a member stays down, or if restarts leave too much doubt; the group must end
 * all others by itself.
 *
 * <p>A step may begin to succeed at a node at any time. It begins to fail there only across a clean close, or when all
 * nodes are killed at once. No group can tell a minority that has succeeded, was killed and now fails from one that has
 * never tried.
 */
final class Operator {

    /** The one misfortune of a world, and how the operator deals with it. */
    enum Trouble {
        NONE,
        MEMBER_DOWN_AND_REMOVED,
        MEMBER_DOWN_AND_OVERRULED,
        DEPLOYMENT_ROLLED_BACK,
        DEPLOYMENT_OVERRULED,
        FLOOD
    }

    private static final long SECOND = 1_000_000_000;

    /** An operation that is repeated, at any member, until it has succeeded. */
    private record Task(String name, Function<GroupAdmin, CompletionStage<?>> call, Runnable whenDone) {}

    private final FailureWorld world;
    private final Fleet fleet;
    private final History history;
    private final SimRandom random;
    private final Trouble trouble;
    private final Deque<Task> tasks = new ArrayDeque<>();
    private final List<Step> brokenByDeployment = new ArrayList<>();

    private long troubleNanos = Long.MAX_VALUE;
    private long changeNanos = Long.MAX_VALUE;
    private long callNanos;
    private long rollBackNanos;
    private int engineChanges;

    /** The member that stays down. */
    private @Nullable Node down;

    private long waitPosition;
    private long waitNanos;

    /** After a flood, hundreds of steps may be in doubt, so the operator gets quicker. */
    private boolean hasOverruled;

    Operator(FailureWorld world, Trouble trouble) {
        this.world = world;
        this.fleet = world.fleet;
        this.history = world.history;
        this.random = fleet.random("operator");
        this.trouble = trouble;
    }

    void start() {
        troubleNanos = fleet.now() + random.between(SECOND, 3 * SECOND);
        changeNanos = fleet.now() + random.between(0, 3 * SECOND);
    }

    boolean isDone() {
        return tasks.isEmpty() && brokenByDeployment.isEmpty();
    }

    void act() {
        if (!fleet.haveFaultsStopped()) {
            if (tasks.isEmpty() && fleet.now() >= changeNanos) {
                changeNanos = fleet.now() + random.between(SECOND / 2, 3 * SECOND);
                planChange();
            }
            if (fleet.now() >= troubleNanos) {
                causeTrouble();
            }
            if (world.kind == FailureWorld.Kind.ON_DISK && random.chance(0.003)) {
                fillStores();
            }
        }
        if (!brokenByDeployment.isEmpty() && fleet.now() >= rollBackNanos) {
            rollBack();
        }
        endWait();
        if (!tasks.isEmpty() && fleet.now() >= callNanos) {
            world.anyRunning(random).ifPresent(process -> call(process, tasks.getFirst()));
        }
    }

    // ---- members and engines ----

    private void call(NodeProcess process, Task task) {
        callNanos = fleet.now() + 2 * SECOND;
        process.node().log("is asked for: " + task.name);
        process.run(() -> task.call.apply(process.admin()).whenComplete((result, failure) -> {
            fleet.log(task.name + " ends with " + failure);
            if (failure == null && tasks.remove(task)) {
                callNanos = 0;
                world.note(task.name);
                task.whenDone.run();
            }
        }));
    }

    private void planChange() {
        List<Node> members = world.members;
        Optional<Node> spare = world.nodes.stream()
                .filter(node -> node.boots() == 0 && !members.contains(node))
                .findFirst();
        if (random.chance(0.35) && down == null) {
            changeEngine();
        } else if (members.size() > FailureWorld.FOUNDERS && down == null && random.chance(0.6)) {
            remove(members.get(random.below(members.size())));
        } else {
            spare.ifPresent(this::add);
        }
    }

    /** Tried once, since a repetition that is still under way could undo the next change. */
    private void changeEngine() {
        String engine = world.engines.get(++engineChanges % 2).provider().name();
        world.anyRunning(random)
                .ifPresent(process -> process.run(() -> process.admin().changeEngine(engine, Map.of())));
    }

    /** The call adds a learner, which is all that a later removal may have to undo. */
    private void add(Node node) {
        List<Member> listed = new ArrayList<>();
        world.members.forEach(member -> listed.add(member.as(Member.Role.VOTER)));
        listed.add(node.as(Member.Role.LEARNER));
        node.listed = listed;
        node.start();
        world.members.add(node);
        Member member = node.as(random.chance(0.7) ? Member.Role.VOTER : Member.Role.LEARNER);
        tasks.add(new Task("member added", admin -> admin.add(member), () -> {}));
    }

    private void remove(Node node) {
        history.onRemoval(node.id());
        world.members.remove(node);
        // An addition may wait for the end of a wait that this removal brings about.
        tasks.addFirst(new Task("member removed", admin -> admin.remove(node.id()), node::keepDown));
    }

    // ---- trouble ----

    private boolean losesMember() {
        return trouble == Trouble.MEMBER_DOWN_AND_REMOVED || trouble == Trouble.MEMBER_DOWN_AND_OVERRULED;
    }

    private void causeTrouble() {
        if (trouble == Trouble.FLOOD) {
            if (fleet.now() < troubleNanos + 3 * SECOND) {
                world.anyRunning(random).ifPresent(at -> at.run(() -> world.clients.flood(at)));
            }
        } else if (losesMember()) {
            if (fleet.now() >= troubleNanos + 2 * SECOND) {
                lose(world.members.get(random.below(world.members.size())));
            }
        } else if (trouble != Trouble.NONE
                && world.running().size() == world.nodesInUse().size()) {
            deployBadCode();
        }
    }

    /** A full disk must not get a command rejected, even if all members have one. */
    private void fillStores() {
        boolean fillsAll = random.chance(0.6);
        for (Node node : world.nodes) {
            if (fillsAll || random.chance(0.3)) {
                node.files.isFull = true;
                fleet.after(random.between(SECOND / 4, SECOND / 2), () -> node.files.isFull = false);
            }
        }
        if (fillsAll) {
            world.note("all stores full");
        }
    }

    /** The worst time to lose a member is when it alone has succeeded, and has told a caller. */
    void onSuccess(NodeId node, Step step) {
        if (losesMember() && fleet.now() >= troubleNanos && step.failing.size() > 1) {
            fleet.after(random.exponential(100_000), () -> lose(world.node(node)));
        }
    }

    private void lose(Node node) {
        boolean keepsQuorum = tasks.isEmpty()
                && !world.running().isEmpty()
                && world.running().stream()
                        .allMatch(each -> each.status().membership().voters().size() > 2);
        if (down == null && keepsQuorum && troubleNanos != Long.MAX_VALUE) {
            troubleNanos = Long.MAX_VALUE;
            down = node;
            node.log("stays down");
            node.keepDown();
        }
    }

    /** The new code fails at some recent steps, which may have succeeded before. */
    private void deployBadCode() {
        troubleNanos = Long.MAX_VALUE;
        fleet.log("bad code is deployed");
        // Those that wait are sure to have tried nothing later, so only a minority may be in doubt.
        boolean isAnyWaiting = world.running().stream()
                .anyMatch(each -> each.failedCommands().pending().isPresent());
        List<Step> steps = history.steps();
        for (Step step : steps.subList(Math.max(0, steps.size() - 8), steps.size())) {
            if (step.isSound() && random.chance(0.4) && (!isAnyWaiting || step.succeededAt.isEmpty())) {
                brokenByDeployment.add(step);
                world.nodes.forEach(node -> step.failing.add(node.id()));
            }
        }
        long lasts = trouble == Trouble.DEPLOYMENT_ROLLED_BACK ? 2 * SECOND : 6 * SECOND;
        rollBackNanos = fleet.now() + lasts;
        world.nodes.forEach(Node::kill);
    }

    private void rollBack() {
        fleet.log("the deployment is rolled back");
        for (Step step : brokenByDeployment) {
            if (step.failedAt.size() > 1 && !step.succeededAt.isEmpty() && !step.isRejected()) {
                world.note("success kept through a bad deployment");
            }
            step.failing.clear();
        }
        brokenByDeployment.clear();
        world.running().forEach(NodeProcess::stop);
    }

    /** A node may get other code while it is closed. */
    void onClosed(NodeProcess process) {
        if (fleet.haveFaultsStopped() || fleet.has(Fault.DISK_ERROR)) {
            return;
        }
        Step last = process.application.state().step;
        if (last != null && last.isSound() && random.chance(0.3)) {
            last.failing.add(process.id());
            world.note("worse code after a clean close");
        }
    }

    /** Checks why a replica has stopped, and starts it again. */
    void onStopped(NodeProcess process, ConsensusError error) {
        Node node = process.node();
        node.log("has stopped: " + error.message());
        Optional<Step> failed = history.stepIn(error.message());
        if (error instanceof ConsensusError.ApplyFailed
                && failed.filter(step -> !step.succeededAt.isEmpty() && !step.isRejected())
                        .isPresent()) {
            world.note("replica stopped and mended");
            mend(node, failed.get());
        } else if (error.message().contains(SimStore.FULL + "; a peer has gone on")
                || (fleet.has(Fault.DISK_ERROR) && isOfDisk(error))) {
            node.kill();
            return;
        } else if (history.isLeftOut(node.id())) {
            world.note("member that was left out has stopped");
            node.keepDown();
            if (world.members.contains(node)) {
                remove(node);
            }
            return;
        } else {
            fleet.fail("node " + node.id() + " stops: " + error.message());
        }
        if (random.chance(0.5)) {
            process.stop();
        } else {
            node.kill();
        }
    }

    /** The sessions store markers while they apply, so a failed disk may show as ApplyFailed. */
    private static boolean isOfDisk(ConsensusError error) {
        return error instanceof ConsensusError.StorageFailed
                || error instanceof ConsensusError.DiskFull
                || error.message().contains("disk of node");
    }

    private void mend(Node node, Step failed) {
        boolean mendsAll = random.chance(0.3);
        for (Step step : history.steps()) {
            if (mendsAll || step.equals(failed)) {
                step.failing.remove(node.id());
            }
        }
    }

    // ---- waits ----

    private void endWait() {
        Optional<NodeProcess> waiting = world.running().stream()
                .filter(process -> world.members.contains(process.node()))
                .filter(process -> process.failedCommands().pending().isPresent())
                .findFirst();
        if (waiting.isEmpty()) {
            waitPosition = 0;
            return;
        }
        NodeProcess process = waiting.get();
        FailedCommands.Failure pending = process.failedCommands().pending().orElseThrow();
        if (pending.position() != waitPosition) {
            waitPosition = pending.position();
            waitNanos = fleet.now();
        }
        if (fleet.now() - waitNanos >= (hasOverruled ? SECOND / 5 : SECOND)) {
            waitNanos = fleet.now();
            history.stepIn(pending.message()).ifPresent(step -> endWait(process, step));
        }
    }

    private void endWait(NodeProcess process, Step step) {
        Membership members = process.status().membership();
        boolean isMemberDown = down != null && members.contains(down.id());
        if (isMemberDown && trouble == Trouble.MEMBER_DOWN_AND_REMOVED) {
            if (world.members.contains(down)) {
                world.note("wait ended by a removal");
                remove(down);
            }
        } else if (isMemberDown || mayBeInDoubt(process, members)) {
            overrule(process, step, isMemberDown);
        }
    }

    private boolean mayBeInDoubt(NodeProcess process, Membership members) {
        List<Member> restarted = members.members().stream()
                .filter(each -> world.node(each.id()).loggedBeforeRestart >= waitPosition)
                .toList();
        long offset = process.group()
                .generations()
                .generation()
                .map(Generation::versions)
                .orElse(0L);
        boolean isInDoubt = members.version() - offset > waitPosition
                ? !restarted.isEmpty()
                : 2 * restarted.stream().filter(Member::isVoter).count()
                        > members.voters().size();
        boolean awaitsRollBack = trouble == Trouble.DEPLOYMENT_ROLLED_BACK && !brokenByDeployment.isEmpty();
        return isInDoubt && !awaitsRollBack;
    }

    /**
     * Rejects a step once all members but the one that is down show that they wait at it. So it gives up exactly the
     * successes of that member, and those before restarts.
     */
    private void overrule(NodeProcess process, Step step, boolean isMemberDown) {
        long position = waitPosition;
        for (Member member : process.status().membership().members()) {
            Node node = world.node(member.id());
            if (!node.equals(down) && !node.running().filter(this::waitsToo).isPresent()) {
                return;
            }
        }
        step.overruled.addAll(step.failedAt);
        if (down != null) {
            step.overruled.add(down.id());
        }
        process.node().log("is asked to reject " + step + " at " + position);
        process.run(() -> process.admin().rejectCommand(position).thenRun(() -> onOverruled(step, isMemberDown)));
    }

    private boolean waitsToo(NodeProcess process) {
        return process.failedCommands()
                .pending()
                .filter(failure -> failure.position() == waitPosition)
                .isPresent();
    }

    private void onOverruled(Step step, boolean isMemberDown) {
        history.onRejected(step);
        hasOverruled = true;
        world.note(isMemberDown ? "rejectCommand without a member" : "rejectCommand in doubt");
        if (down != null && world.members.contains(down) && random.chance(0.5)) {
            world.note("member that was left out returns");
            down.start();
            down = null;
        }
    }
}
