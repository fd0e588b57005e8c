package io.quorate.simulation.groups;

import io.quorate.runtime.host.LaneSource;
import io.quorate.runtime.platform.Lanes;
import io.quorate.support.Burst;
import io.quorate.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * The lanes of a simulated node, which run its groups in passes as a real node's threads do. A batch runs on the spot
 * if its mailbox asks for that. The timers of one slot share a {@link Burst}, and so do the waiting tasks of the loop
 * lanes.
 */
final class PassLanes implements LaneSource {
    private static final long SLOT_NANOS = 2_000_000;

    /** The share of tasks that run outside the passes, like those of a slow lane. */
    private static final double ALONE_CHANCE = 0.1;

    private final Supplier<Lanes> simulated;
    private final BooleanSupplier isDead;
    private final SimRandom random;
    private final Consumer<String> counts;
    private final Lanes thread;
    private final Map<Long, List<Runnable>> timers = new HashMap<>();
    private final Set<Lanes> inPass = new HashSet<>();
    private final Runnable countPass = this::countPass;
    private List<Runnable> waiting = new ArrayList<>();
    private String cause = "a task";
    private Runnable sequel = () -> {};

    /**
     * @param simulated creates lanes of the process
     * @param counts gets a name for each pass that runs the batches of several replicas
     */
    PassLanes(Supplier<Lanes> simulated, BooleanSupplier isDead, SimRandom random, Consumer<String> counts) {
        this.simulated = simulated;
        this.isDead = isDead;
        this.random = random;
        this.counts = counts;
        this.thread = simulated.get();
    }

    /** Runs a task, and counts the passes within it under this name. */
    void runAs(String name, Runnable task) {
        String outer = cause;
        cause = name;
        try {
            task.run();
        } finally {
            cause = outer;
        }
    }

    /** Delivers a message, and runs {@code onHandled} right after the node's own loop has handled it. */
    void deliver(Runnable delivery, Runnable onHandled) {
        Runnable outer = sequel;
        sequel = onHandled;
        try {
            delivery.run();
        } finally {
            sequel = outer;
        }
    }

    private void countPass() {
        if (inPass.size() > 1) {
            counts.accept("passes after " + cause);
        }
        inPass.clear();
    }

    private void runWaiting() {
        List<Runnable> pass = waiting;
        waiting = new ArrayList<>();
        Burst.run(() -> pass.forEach(Runnable::run));
    }

    private void fire(long slot) {
        runAs("a timer", () -> Burst.run(() -> timers.remove(slot).forEach(Runnable::run)));
    }

    @Override
    public Lanes lanes() {
        return new GroupLanes(simulated.get());
    }

    @Override
    public Lanes blockingLanes() {
        return simulated.get();
    }

    @Override
    public Lanes ownLanes(String purpose) {
        if (!purpose.equals("heartbeats")) {
            return simulated.get();
        }
        return new SeparateLanes(simulated.get()) {
            @Override
            public void loop(Runnable task) {
                Runnable then = sequel;
                own.loop(() -> {
                    task.run();
                    then.run();
                });
            }
        };
    }

    @Override
    public void close() {}

    /** Lanes that share nothing with others. */
    private static class SeparateLanes implements Lanes {
        final Lanes own;

        SeparateLanes(Lanes own) {
            this.own = own;
        }

        @Override
        public void loop(Runnable task) {
            own.loop(task);
        }

        @Override
        public void loopAfter(long delayNanos, Runnable task) {
            own.loopAfter(delayNanos, task);
        }

        @Override
        public void apply(Runnable task) {
            own.apply(task);
        }

        @Override
        public void applyBatch(int commands, LongConsumer task) {
            own.applyBatch(commands, task);
        }

        @Override
        public void storage(Runnable task) {
            own.storage(task);
        }

        @Override
        public void background(Runnable task) {
            own.background(task);
        }

        @Override
        public long nanoTime() {
            return own.nanoTime();
        }

        @Override
        public void close() {
            own.close();
        }
    }

    private final class GroupLanes extends SeparateLanes {
        /** The tasks that wait on the lane of its own, which later ones must not overtake. */
        private int alone;

        private int inPasses;
        private boolean isClosed;

        GroupLanes(Lanes own) {
            super(own);
        }

        @Override
        public void loop(Runnable task) {
            if (alone > 0 || (inPasses == 0 && random.chance(ALONE_CHANCE))) {
                alone++;
                own.loop(() -> {
                    alone--;
                    run(task);
                });
                return;
            }
            if (waiting.isEmpty()) {
                thread.loop(PassLanes.this::runWaiting);
            }
            inPasses++;
            waiting.add(() -> {
                inPasses--;
                run(task);
            });
        }

        @Override
        public void loopHere(Runnable task) {
            inPass.add(this);
            Burst.wake(countPass);
            run(task);
        }

        @Override
        public void loopAfter(long delayNanos, Runnable task) {
            long now = nanoTime();
            long slot = (now + delayNanos) / SLOT_NANOS + 1;
            if (!timers.containsKey(slot)) {
                timers.put(slot, new ArrayList<>());
                thread.loopAfter(slot * SLOT_NANOS - now, () -> fire(slot));
            }
            timers.get(slot).add(() -> runIfIdle(task));
        }

        private void runIfIdle(Runnable task) {
            if (alone + inPasses > 0) {
                loop(task);
            } else {
                run(task);
            }
        }

        /** A burst runs its remaining tasks even if its process has crashed in one. */
        private void run(Runnable task) {
            if (!isClosed && !isDead.getAsBoolean()) {
                task.run();
            }
        }

        @Override
        public void close() {
            isClosed = true;
            own.close();
        }
    }
}
