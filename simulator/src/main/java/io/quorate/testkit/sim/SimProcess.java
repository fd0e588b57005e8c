package io.quorate.testkit.sim;

import io.quorate.api.Channel;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Decision;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineLimits;
import io.quorate.api.EngineStatus;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.api.Storage;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.testkit.sim.Trace.What;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One life of a process, from its start to its death. All its effects on the world pass through
 * {@link #effect}, where it may die.
 */
final class SimProcess {

    private static final EngineLimits LIMITS =
            new EngineLimits(1 << 12, 256, 1 << 20, 256, Duration.ofSeconds(2));

    private final SimCluster cluster;
    private final RepairExtension repairs;
    private final World world;
    private final SimNode node;
    private final SimRandom random;
    private final SimLanes lanes;
    private final SimMachine machine;
    private final SimTransport transport;

    private @Nullable Storage storage;
    private @Nullable ConsensusEngine engine;
    private boolean running;
    private boolean dead;
    private int effectsLeft;
    private boolean onlyDisk;

    SimProcess(SimCluster cluster, World world, SimNode node, SimRandom random) {
        this.cluster = cluster;
        this.repairs = cluster.repairs();
        this.world = world;
        this.node = node;
        this.random = random;
        this.lanes = new SimLanes(this, world, random.split("lanes"));
        this.machine =
                new SimMachine(
                        this, random.split("machine"), world.swarm.flushShare, world.application);
        this.transport = new SimTransport(this, cluster.network(), cluster.members().members());
    }

    NodeId id() {
        return node.id();
    }

    SimNode node() {
        return node;
    }

    SimTransport transport() {
        return transport;
    }

    /** The random stream of this process, from which its parts split their own. */
    SimRandom random() {
        return random;
    }

    boolean isDead() {
        return dead;
    }

    double clockRate() {
        return node.clockRate();
    }

    long pausedUntil() {
        return node.pausedUntil();
    }

    MachineState durableState() {
        return node.durable();
    }

    void makeDurable(MachineState state) {
        node.makeDurable(state);
    }

    MachineState machineState() {
        return machine.state();
    }

    /** Whether an engine runs on a node. */
    boolean isRunning(NodeId id) {
        for (int i = 0; i < cluster.size(); i++) {
            SimProcess life = cluster.node(i).life();
            if (life != null && life.id().equals(id)) {
                return life.engineInUse() != null;
            }
        }
        return false;
    }

    /** Whether all others know this life, so that they can distinguish it from a later one. */
    boolean isKnownToAll() {
        ConsensusEngine used = engine;
        return used != null
                && used.counters().getOrDefault("introductions", 0L) == cluster.size() - 1;
    }

    /** The engine, if it has started and not ended. */
    @Nullable ConsensusEngine engineInUse() {
        return running && !dead ? engine : null;
    }

    void boot() {
        node.disk().guardBy(this::diskCall);
        run(this::open);
    }

    private void open() {
        try {
            UUID opening = cluster.openingId(node);
            storage =
                    StoredGroup.open(
                                    context -> repairs.open(this, context, lanes, opening),
                                    cluster.storageContext(node),
                                    0)
                            .storage();
            engine = cluster.engines().create(this, engineContext(storage), lanes, random);
            engine.addListener(this::heard);
            engine.start();
            transport.start();
            running = true;
            repairs.onEngineStarted(this, engine);
        } catch (ConsensusException e) {
            if (repairs.covers(node) && e.error() instanceof ConsensusError.Corrupt damage) {
                if (storage != null) {
                    storage.close();
                    storage = null;
                }
                lanes.close();
                repairs.repair(this, damage);
            } else {
                ended(e.error());
            }
        }
    }

    private EngineContext engineContext(Storage opened) {
        return new EngineContext(
                SimCluster.NAME,
                0,
                0,
                id(),
                cluster.members(),
                transport,
                opened,
                machine,
                LIMITS,
                Settings.defaults(SimCluster.PROVIDER),
                random.split("core").nextLong());
    }

    /** Runs an action of this process. A crash ends it; any other exception is a bug. */
    void run(Runnable task) {
        if (dead) {
            return;
        }
        world.trace.note(What.TASK, node.index(), 0, 0);
        try {
            task.run();
        } catch (SimulatedCrash e) {
            return;
        } catch (RuntimeException | Error e) {
            if (!dead) {
                world.fail("node " + id() + " threw out of a task: " + e, e);
            }
        }
    }

    boolean receive(Channel channel, Envelope envelope) {
        return !dead && transport.receive(channel, envelope);
    }

    /** Lets the process die before the n-th effect from now, or the n-th on its disk; 0: never. */
    void dieAtEffect(int number, boolean onDisk) {
        effectsLeft = number;
        onlyDisk = onDisk;
    }

    /** Lets the process die at once. */
    void die(CrashMode mode) {
        if (!dead) {
            world.stats.count(Metric.CRASHES);
            if (mode != CrashMode.KEEP_ALL) {
                world.stats.count(Metric.POWER_LOSSES);
            }
            end(mode);
        }
    }

    /** Stops the process in the regular way. */
    void stop() {
        ConsensusEngine used = engine;
        Storage opened = storage;
        if (dead || used == null || opened == null) {
            return;
        }
        world.stats.count(Metric.CLEAN_STOPS);
        node.say("is stopped");
        run(
                () -> {
                    repairs.onStopping(this);
                    used.close();
                    transport.close();
                    opened.close();
                });
        lanes.close();
        end(CrashMode.KEEP_ALL);
    }

    /**
     * Is called before every effect of this process on the world.
     *
     * @throws SimulatedCrash if this process is dead, or dies here
     */
    void effect(What what, long detail) {
        if (dead) {
            throw new SimulatedCrash();
        }
        world.trace.note(what, node.index(), detail, 0);
        boolean counts = effectsLeft > 0 && (what == What.DISK || !onlyDisk);
        if (counts && --effectsLeft == 0) {
            world.stats.count(Metric.CRASHES_BETWEEN_EFFECTS);
            node.say("dies before " + what);
            die(node.drawCrashMode());
            throw new SimulatedCrash();
        }
    }

    private void diskCall(DiskGuard.Call call, String name) throws IOException {
        boolean changes = call.compareTo(DiskGuard.Call.WRITE) >= 0;
        if (!changes) {
            return;
        }
        if (world.trace.isTold()) {
            node.say("disk " + call + " " + name);
        }
        effect(What.DISK, name.length());
    }

    void end(CrashMode mode) {
        dead = true;
        running = false;
        cluster.engines().onStopped(id());
        node.ended(this, mode);
    }

    private void heard(EngineEvent event) {
        if (dead) {
            return;
        }

        switch (event.kind()) {
            case FAILED -> world.timeline.after(1, this::failed);
            case SNAPSHOT_TAKEN -> world.stats.count(Metric.SNAPSHOTS_TAKEN);
            case SNAPSHOT_INSTALLED -> world.stats.count(Metric.SNAPSHOTS_INSTALLED);
            default -> {
                // Not counted.
            }
        }
    }

    private void failed() {
        if (!dead && engine != null) {
            EngineStatus status = engine.status();
            ended(
                    status.failure()
                            .orElse(new ConsensusError.Invalid("an engine failed without reason")));
        }
    }

    /** The engine gave up. That is only right if its disk failed. */
    void ended(ConsensusError error) {
        if (dead) {
            return;
        }
        node.say("fails: " + error.message());
        boolean isDamaged = repairs.covers(node);
        if (isDamaged && running && error instanceof ConsensusError.Corrupt) {
            stop();
            return;
        }
        if (error instanceof ConsensusError.Corrupt) {
            node.refusedItsDisk(error.message());
        } else if (error instanceof ConsensusError.Amnesia) {
            node.foundOut(error.message());
        } else if (error instanceof ConsensusError.StorageFailed
                && (cluster.disksFail() || isDamaged)) {
            world.stats.count(Metric.STORAGE_FAILURES);
        } else {
            world.fail("node " + id() + " failed: " + error.message());
        }
        end(node.drawCrashMode());
    }

    /** Whether the process is paused at present. */
    boolean isPaused() {
        return node.pausedUntil() > world.timeline.now();
    }

    void takeSnapshot() {
        if (engine != null) {
            engine.snapshot();
        }
    }

    void applied(long before, Decision decision, MachineState after) {
        say("applies ", decision.position());
        if (cluster.engines().isChanging()) {
            cluster.oracle().appliedFirst(node.index(), decision.position(), decision.command());
        }
        cluster.oracle()
                .applied(
                        node.index(),
                        before,
                        decision.position(),
                        decision.command(),
                        after.digest());
    }

    void restored(MachineState state) {
        if (cluster.engines().isChanging()) {
            cluster.oracle().reached(node.index(), state.position());
        }
        cluster.oracle().restored(node.index(), state);
    }

    void say(String what, long number) {
        if (world.trace.isTold()) {
            node.say(what + number);
        }
    }

    String explain() {
        long awaited = repairs.awaitedPosition(this);
        if (awaited > 0) {
            return "is being repaired, and waits for position " + awaited;
        }
        return dead || engine == null ? "is down" : engine.explain();
    }
}
