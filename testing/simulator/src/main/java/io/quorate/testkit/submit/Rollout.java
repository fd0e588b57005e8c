package io.quorate.testkit.submit;

import io.quorate.api.NodeId;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.submit.Releases.Code;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The operator of a rolling upgrade, who restarts one replica at a time under load:
 *
 * <ol>
 *   <li>The group runs the old code.
 *   <li>The replicas are upgraded, and rolled back. The last one is left out if the complete upgrade cannot be undone,
 *       and all are if the old code cannot load the new snapshots.
 *   <li>The replicas are upgraded in the same order, and the migrations run.
 *   <li>Clients use the new commands too, and the replicas restart once more.
 * </ol>
 *
 * <p>Halfway through each step, the leadership passes to a replica of the other code. In some steps, the clocks leap
 * past the timers. The first replica that changes its code in each direction lags behind for a while, so that it needs
 * a snapshot of the other code.
 */
final class Rollout {

    private static final int COMMANDS_PER_STEP = 20;
    private static final int STEPS_PER_LEAP = 3;

    /** The commands between the leader's snapshot and the end of a lag, during which that snapshot is written. */
    private static final int SNAPSHOT_LEAD = 4;

    private enum Mode {
        PLAIN,
        /** The node hears nothing for a step's worth of commands. */
        LAGGING,
        WITH_NEW_COMMANDS
    }

    /** Restarts a node with this code. */
    private record Step(NodeId node, Code code, Mode mode) {}

    private final SideBySide log;
    private final UpgradeCommands commands;
    private final List<NodeId> order = new ArrayList<>();
    private final Deque<Step> steps = new ArrayDeque<>();
    private final Map<NodeId, Code> installed = new HashMap<>();
    private final Map<NodeId, UpgradeProcess> processes = new TreeMap<>();

    /** Null before the first restart. */
    private @Nullable Step step;

    /** The process that this step ends; null once its successor has started. */
    private @Nullable UpgradeProcess replaced;

    private int stepsBegun;
    private int commandGoal = COMMANDS_PER_STEP;
    private int lagEnd;
    private boolean isSnapshotDue;
    private boolean isTransferDue;
    private Instant timeGoal = Instant.EPOCH;
    private long leaptMillis;
    private boolean isDone;

    Rollout(SideBySide log, UpgradeCommands commands, int nodes, SimRandom random) {
        this.log = log;
        this.commands = commands;
        for (int node = 1; node <= nodes; node++) {
            order.add(NodeId.of(node));
        }
        Collections.shuffle(order, new Random(random.nextLong()));
    }

    /** The code that a node boots with. */
    Code codeOf(NodeId node) {
        return installed.getOrDefault(node, Code.OLD);
    }

    void onStarted(UpgradeProcess process) {
        processes.put(process.id(), process);
    }

    /** Installs the new code ahead of the plan, at a node that has stopped for lack of it. */
    void upgradeNow(NodeId node) {
        installed.put(node, Code.NEW);
    }

    /** Goes on as far as the group allows. Call it often. */
    void advance() {
        if (replaced != null) {
            if (replaced.equals(processes.get(replaced.id()))) {
                return;
            }
            replaced = null;
            isSnapshotDue = isIn(Mode.LAGGING);
            lagEnd = log.commandCount() + (isSnapshotDue ? COMMANDS_PER_STEP : 0);
            commandGoal = lagEnd + COMMANDS_PER_STEP;
            isTransferDue = true;
        }
        if (isDone || !isStepComplete()) {
            return;
        }
        if (step == null) {
            log.onUpgrade();
            plan();
        }
        isDone = steps.isEmpty();
        if (!isDone) {
            begin(steps.removeFirst());
        }
    }

    private boolean isStepComplete() {
        boolean haveAllOneCode = order.stream().map(this::codeOf).distinct().count() == 1;
        boolean awaitsMigrations = haveAllOneCode && (step == null || step.code == Code.NEW);
        return processes.size() == order.size()
                && log.commandCount() >= commandGoal
                && !log.state().now().isBefore(timeGoal)
                && !(awaitsMigrations && log.pendingMigrations() > 0)
                && !(hasNewCommands() && log.state().versionInUse() < commands.highestVersion());
    }

    private void plan() {
        Versions versions = commands.versions();
        if (versions.canOldCodeLoadNewSnapshots()) {
            // Version 1 comes into use by itself, and a migration runs, as soon as all members have it.
            boolean isFinal = versions.hasRisen() && (versions.older() == 0 || log.pendingMigrations() > 0);
            List<NodeId> tried = isFinal ? order.subList(0, order.size() - 1) : order;
            for (Code code : List.of(Code.NEW, Code.OLD)) {
                addSteps(tried.subList(0, 1), code, Mode.LAGGING);
                addSteps(tried.subList(1, tried.size()), code, Mode.PLAIN);
            }
            addSteps(order, Code.NEW, Mode.PLAIN);
        } else {
            addSteps(order.subList(0, 1), Code.NEW, Mode.LAGGING);
            addSteps(order.subList(1, order.size() - 1), Code.NEW, Mode.PLAIN);
            // This replica stops at the snapshot, and must go on once it is upgraded.
            steps.add(new Step(order.getLast(), Code.OLD, Mode.LAGGING));
            steps.add(new Step(order.getLast(), Code.NEW, Mode.PLAIN));
        }
        addSteps(order, Code.NEW, Mode.WITH_NEW_COMMANDS);
    }

    private void addSteps(List<NodeId> nodes, Code code, Mode mode) {
        for (NodeId node : nodes) {
            steps.add(new Step(node, code, mode));
        }
    }

    private void begin(Step next) {
        step = next;
        commandGoal = log.commandCount() + COMMANDS_PER_STEP / 4;
        lagEnd = Integer.MAX_VALUE;
        isSnapshotDue = false;
        isTransferDue = false;
        if (++stepsBegun % STEPS_PER_LEAP == 2) {
            leapPastTimers();
        }
        installed.put(next.node, next.code);
        replaced = processes.get(next.node);
        if (replaced != null) {
            replaced.restart();
        }
    }

    private void leapPastTimers() {
        Instant now = log.state().now();
        Optional<Instant> last = log.state().timers().values().stream()
                .filter(due -> due.isAfter(now) && due.isBefore(now.plus(Executions.TIMER_MAX)))
                .max(Comparator.naturalOrder());
        if (last.isPresent()) {
            timeGoal = last.get();
            leaptMillis += now.until(timeGoal).toMillis();
        }
    }

    /** How far all clocks have leapt. */
    long leaptMillis() {
        return leaptMillis;
    }

    /** Whether a node is to hear nothing at present. */
    boolean isLagging(NodeId node) {
        return step != null && step.mode == Mode.LAGGING && step.node.equals(node) && log.commandCount() < lagEnd;
    }

    /** Whether the leader is to take a snapshot now, which drops the log that a lagging node needs. */
    boolean takeSnapshotRequest() {
        boolean isNow = isSnapshotDue && log.commandCount() >= lagEnd - SNAPSHOT_LEAD;
        isSnapshotDue &= !isNow;
        return isNow;
    }

    /** The replica that the leader is to hand over to now; empty if it keeps its role. */
    Optional<NodeId> takeSuccessorOf(UpgradeProcess leader) {
        if (!isTransferDue || log.commandCount() < commandGoal - COMMANDS_PER_STEP / 2) {
            return Optional.empty();
        }
        isTransferDue = false;
        return order.stream().filter(node -> codeOf(node) != leader.code()).findFirst();
    }

    /** Whether this step lacks commands. It may also wait for something else. */
    boolean needsCommands() {
        return log.commandCount() < commandGoal;
    }

    /** Whether clients may use the commands of the new version. */
    boolean hasNewCommands() {
        return isIn(Mode.WITH_NEW_COMMANDS);
    }

    private boolean isIn(Mode mode) {
        return step != null && step.mode == mode;
    }

    /** What is left to do; empty once the upgrade is complete. */
    Optional<String> pendingGoal() {
        if (isDone) {
            return Optional.empty();
        }
        return Optional.of(
                step == null
                        ? "the old code applies its migrations and some commands"
                        : "the upgrade goes on after node " + step.node + " has restarted with " + step.code);
    }
}
