package io.quorate.testkit.sim;

import io.quorate.api.EngineEvent;
import io.quorate.testkit.sim.Trace.What;
import java.util.ArrayList;
import java.util.List;

/** Injects faults into machines and their network until it is stopped. */
final class Nemesis {

    private static final int EFFECTS_MAX_LOG2 = 6;

    private final World world;
    private final List<? extends Computer> machines;
    private final SimNetwork network;
    private final DiskLoss diskLoss;
    private final Swarm swarm;
    private final SimRandom changes;
    private boolean stopped;

    /** The faults that destroy data. Only the world knows which machine may suffer them. */
    interface DiskLoss {
        DiskLoss NONE = new DiskLoss() {};

        default void flipBit() {}

        /** Puts an empty disk into a machine if {@code wipes}, and otherwise an old copy. */
        default void replaceDisk(boolean wipes) {}
    }

    Nemesis(World world, List<? extends Computer> machines, SimNetwork network, DiskLoss diskLoss) {
        this.world = world;
        this.machines = machines;
        this.network = network;
        this.diskLoss = diskLoss;
        this.swarm = world.swarm;
        this.changes = world.random.split("changes");
    }

    void start() {
        every("crash", Fault.CRASH, swarm.crashEveryNanos, this::crash);
        every("stop", Fault.CRASH, 8 * swarm.crashEveryNanos, this::stop);
        every("crashAll", Fault.CRASH, 6 * swarm.crashEveryNanos, this::crashAll);
        every("partition", Fault.PARTITION, swarm.partitionEveryNanos, this::partition);
        every("cutOneWay", Fault.ONE_WAY_CUT, swarm.partitionEveryNanos, this::cutOneWay);
        every("clog", Fault.CLOG, swarm.partitionEveryNanos, this::clog);
        every("amnesia", Fault.AMNESIA, 4 * swarm.crashEveryNanos, this::replaceDisk);
        every("pause", Fault.PAUSE, swarm.pauseEveryNanos, this::pause);
        every("troubleDisk", Fault.DISK_ERROR, swarm.diskErrorEveryNanos, this::injectDiskErrors);
        every("rot", Fault.BIT_ROT, 4 * swarm.crashEveryNanos, (node, random) -> diskLoss.flipBit());
    }

    /** Injects no more faults. */
    void stopFaults() {
        stopped = true;
    }

    /** May schedule a crash shortly after a change of role or leader, where crashes find the most bugs. */
    void onCoreEvent(ComputerProcess process, EngineEvent.Kind kind) {
        boolean change = kind == EngineEvent.Kind.ROLE_CHANGED || kind == EngineEvent.Kind.LEADER_CHANGED;
        boolean dies = changes.chance(swarm.crashAtChange);
        int effects = 1 + changes.below(8);
        if (change && dies && swarm.has(Fault.CRASH) && !stopped) {
            process.dieAtEffect(effects, false);
        }
    }

    /** May schedule a crash shortly after a step of an engine change. */
    void onEngineEvent(ComputerProcess process, EngineEvent event) {
        boolean isStep = event.kind() == EngineEvent.Kind.PROTOCOL;
        boolean dies = changes.chance(2 * swarm.crashAtChange);
        int effects = 1 + changes.below(1 << changes.below(EFFECTS_MAX_LOG2 + 1));
        if (isStep && dies && swarm.has(Fault.CRASH) && !stopped) {
            process.dieAtEffect(effects, false);
        }
    }

    private interface Harm {
        void to(Computer node, SimRandom random);
    }

    private void every(String name, Fault fault, long meanNanos, Harm harm) {
        SimRandom random = world.random.split("nemesis").split(name);
        if (swarm.has(fault)) {
            again(meanNanos, harm, random);
        }
    }

    private void again(long meanNanos, Harm harm, SimRandom random) {
        world.timeline.after(random.exponential(meanNanos), () -> {
            if (stopped) {
                return;
            }
            harm.to(machines.get(random.below(machines.size())), random);
            again(meanNanos, harm, random);
        });
    }

    private void crash(Computer node, SimRandom random) {
        boolean betweenEffects = random.chance(swarm.crashBetweenEffects);
        boolean atDisk = random.chance(0.5);
        int effects = 1 + random.below(1 << random.below(EFFECTS_MAX_LOG2 + 1));
        ComputerProcess process = node.process();
        if (process == null) {
            return;
        }
        world.trace.record(What.FAULT, node.index(), 2, effects);
        if (betweenEffects) {
            process.dieAtEffect(atDisk ? 1 + effects / 4 : effects, atDisk);
        } else {
            node.log("dies");
            process.die(node.drawCrashMode());
        }
    }

    private void stop(Computer node, SimRandom random) {
        ComputerProcess process = node.process();
        if (process != null && process.isStarted()) {
            world.trace.record(What.FAULT, node.index(), 3, 0);
            process.stop();
        }
    }

    private void crashAll(Computer unused, SimRandom random) {
        for (int i = 0; i < machines.size(); i++) {
            ComputerProcess process = machines.get(i).process();
            if (process != null) {
                world.trace.record(What.FAULT, i, 4, 0);
                process.die(machines.get(i).drawCrashMode());
            }
        }
    }

    private void pause(Computer node, SimRandom random) {
        node.pauseUntil(world.timeline.now() + random.exponential(swarm.pauseNanos));
    }

    private void injectDiskErrors(Computer node, SimRandom random) {
        node.disk().failAtRandom(swarm.diskFaults);
        world.timeline.after(
                random.exponential(swarm.diskErrorEveryNanos / 2),
                () -> node.disk().failAtRandom(DiskFaults.NONE));
    }

    private void partition(Computer node, SimRandom random) {
        world.stats.count(Metric.PARTITIONS);
        List<int[]> links = new ArrayList<>();
        int shape = random.below(5);
        boolean[] side = new boolean[machines.size()];
        for (int i = 0; i < side.length; i++) {
            side[i] = random.chance(0.5);
        }
        for (int a = 0; a < side.length; a++) {
            for (int b = 0; b < side.length; b++) {
                if (a != b && isApart(shape, node.index(), a, b, side)) {
                    links.add(new int[] {a, b});
                }
            }
        }
        cut(links, random);
    }

    private static boolean isApart(int shape, int chosen, int a, int b, boolean[] side) {
        return switch (shape) {
            // The chosen node is isolated.
            case 0 -> a == chosen || b == chosen;
            // The nodes form two groups.
            case 1 -> side[a] != side[b];
            // The nodes form two groups, both of which reach the chosen node.
            case 2 -> a != chosen && b != chosen && side[a] != side[b];
            // A chain: each node reaches only its neighbours.
            case 3 -> Math.abs(a - b) > 1;
            // A ring: each node reaches a different majority.
            default -> isFarInRing(Math.abs(a - b), side.length);
        };
    }

    private static boolean isFarInRing(int apart, int nodes) {
        int reach = Math.max(1, (nodes / 2 + 1) / 2);
        return Math.min(apart, nodes - apart) > reach;
    }

    /** Holds back the messages of some nodes, one node after the other, and releases them in another order. */
    private void clog(Computer unused, SimRandom random) {
        long spread = swarm.partitionEveryNanos / 2;
        for (int i = 0; i < machines.size(); i++) {
            int victim = i;
            boolean chosen = random.chance(0.5);
            long from = random.exponential(spread / 4);
            long until = spread + random.exponential(spread / 4);
            if (chosen) {
                world.timeline.after(from, () -> setClogged(victim, !stopped));
                world.timeline.after(from + until, () -> setClogged(victim, false));
            }
        }
    }

    private void setClogged(int victim, boolean clogged) {
        if (clogged) {
            world.stats.count(Metric.CLOGS);
        }
        world.trace.record(What.FAULT, victim, 6, clogged ? 1 : 0);
        world.trace.log(victim, clogged ? "is clogged" : "is not clogged any more");
        network.clog(victim, clogged);
    }

    private void replaceDisk(Computer unused, SimRandom random) {
        diskLoss.replaceDisk(random.chance(0.5));
    }

    private void cutOneWay(Computer node, SimRandom random) {
        world.stats.count(Metric.ONE_WAY_CUTS);
        List<int[]> links = new ArrayList<>();
        boolean deaf = random.chance(0.5);
        for (int other = 0; other < machines.size(); other++) {
            if (other != node.index() && random.chance(0.7)) {
                int[] link = {node.index(), other};
                links.add(deaf ? new int[] {link[1], link[0]} : link);
            }
        }
        cut(links, random);
    }

    private void cut(List<int[]> links, SimRandom random) {
        for (int[] link : links) {
            world.trace.record(What.FAULT, link[0], 5, link[1]);
            network.cut(link[0], link[1], true);
            if (world.trace.isEnabled()) {
                world.trace.log(link[0], "cannot reach n" + (link[1] + 1));
            }
        }
        world.timeline.after(random.exponential(swarm.partitionEveryNanos), () -> {
            for (int[] link : links) {
                network.cut(link[0], link[1], false);
            }
        });
    }
}
