package io.quorate.runtime.node;

import io.quorate.api.ReplacementStatus;
import io.quorate.api.ReplacementStatus.Failure;
import io.quorate.api.ReplacementStatus.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Puts this node in the place of a lost one, with a {@link GroupTakeover} for each group, and a bounded number of them
 * at a time. For one thread, which may block.
 */
public final class NodeReplacement implements AutoCloseable {
    private static final int WORKING_MAX = 32;

    /** Groups whose leader is silent cost little, and must not hold up the others. */
    private static final int RUNNING_MAX = 256;

    private final GroupNode node;
    private final LostNode lost;
    private final ReplacementPlan plan;
    private final InheritedRoles roles;
    private final Queue<Integer> waiting;
    private final List<GroupTakeover> running = new ArrayList<>();
    private final SortedMap<Integer, Failure> failed = new TreeMap<>();
    private int done;
    private long lastDoneNanos;

    NodeReplacement(GroupNode node, ReplacementPlan plan) {
        this.node = node;
        this.lost = new LostNode(plan.lost(), node.parts());
        this.plan = plan;
        this.lastDoneNanos = node.parts().control().nanoTime();
        this.roles = new InheritedRoles(node.parts().storage().storage());
        this.waiting = new ArrayDeque<>(new TreeSet<>(plan.groups()));
    }

    /** Takes the steps that are due. It blocks for the disk. */
    public ReplacementStatus poll() {
        node.requireRunning();
        running.removeIf(this::advance);
        long working = running.stream().filter(group -> !group.isSilent()).count();
        while (working++ < WORKING_MAX && running.size() < RUNNING_MAX && !waiting.isEmpty()) {
            running.add(new GroupTakeover(waiting.remove(), node, plan, roles, lost));
        }
        roles.store();
        SortedMap<Integer, Step> steps = new TreeMap<>();
        running.forEach(group -> steps.put(group.number(), group.step()));
        return new ReplacementStatus(waiting.size(), steps, done, failed);
    }

    /** Returns whether the group has ended. */
    private boolean advance(GroupTakeover group) {
        try {
            boolean isDone = group.advance(lastDoneNanos);
            if (isDone) {
                done++;
                lastDoneNanos = node.parts().control().nanoTime();
            }
            return isDone;
        } catch (RuntimeException e) {
            group.cancel();
            node.requireRunning();
            failed.put(group.number(), GroupTakeover.failureOf(e));
            return true;
        }
    }

    @Override
    public void close() {
        running.forEach(GroupTakeover::cancel);
        lost.close();
    }
}
