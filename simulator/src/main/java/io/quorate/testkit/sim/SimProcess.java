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
import io.quorate.runtime.host.BootTokens;
import io.quorate.testkit.sim.Trace.What;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One run of a node's process, from its boot until it stops or crashes. All its effects on the
 * world pass through {@link #effect}, where it may crash.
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
    private final ApplicationCheck.@Nullable Replica application;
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
        this.transport = new SimTransport(this, cluster.network(), cluster.members().members());
        this.application =
                world.application == null ? null : world.application.replica(this, cluster);
        this.machine =
                new SimMachine(this, random.split("machine"), world.swarm.flushShare, application);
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

    /** What this process would present in a transport's handshake. */
    UUID bootToken() {
        return BootTokens.of(cluster.openingId(node));
    }

    /** How often a node has booted, which is how often its peers have connected to it. */
    int bootsOf(NodeId id) {
        return cluster.node(id.value() - 1).boots();
    }

    /** Whether the node {@code id} is up, with a running engine. */
    boolean isRunning(NodeId id) {
        for (int i = 0; i < cluster.size(); i++) {
            SimProcess process = cluster.node(i).process();
            if (process != null && process.id().equals(id)) {
                return process.engineInUse() != null;
            }
        }
        return false;
    }

    /**
     * Whether all peers have recorded this boot, so that they would detect a disk rolled back to
     * before it.
     */
    boolean isKnownToAll() {
        ConsensusEngine used = engine;
        return used != null
                && used.counters().getOrDefault("introductions", 0L) == cluster.size() - 1
                && (application == null || application.isKnownToAll());
    }

    /** The engine, if it has started and still runs. */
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
            engine.addListener(this::onEvent);
            engine.start();
            transport.start();
            running = true;
            repairs.onEngineStarted(this, engine);
            if (application != null) {
                application.onEngineStarted(engine, cluster.workload());
            }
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

    /**
     * Runs a task of this process. A simulated crash aborts the task; any other exception is a bug.
     */
    void run(Runnable task) {
        if (dead) {
            return;
        }
        world.trace.record(What.TASK, node.index(), 0, 0);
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

    boolean receive(Channel channel, Envelope envelope, UUID presented) {
        return !dead && transport.receive(channel, envelope, presented);
    }

    /**
     * Schedules a crash just before the {@code number}-th call of {@link #effect} from now,
     * counting only disk calls if {@code onDisk}. A {@code number} of 0 cancels the crash.
     */
    void dieAtEffect(int number, boolean onDisk) {
        effectsLeft = number;
        onlyDisk = onDisk;
    }

    /** Crashes the process at once. */
    void die(CrashMode mode) {
        if (!dead) {
            world.stats.count(Metric.CRASHES);
            if (mode != CrashMode.KEEP_ALL) {
                world.stats.count(Metric.POWER_LOSSES);
            }
            end(mode);
        }
    }

    /** Shuts the process down cleanly. */
    void stop() {
        ConsensusEngine used = engine;
        Storage opened = storage;
        if (dead || used == null || opened == null) {
            return;
        }
        world.stats.count(Metric.CLEAN_STOPS);
        node.log("is stopped");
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
     * Called before every effect of this process on the world.
     *
     * @throws SimulatedCrash if this process is dead, or dies here
     */
    void effect(What what, long detail) {
        if (dead) {
            throw new SimulatedCrash();
        }
        world.trace.record(what, node.index(), detail, 0);
        boolean counts = effectsLeft > 0 && (what == What.DISK || !onlyDisk);
        if (counts && --effectsLeft == 0) {
            world.stats.count(Metric.CRASHES_BETWEEN_EFFECTS);
            node.log("dies before " + what);
            die(node.drawCrashMode());
            throw new SimulatedCrash();
        }
    }

    private void diskCall(DiskGuard.Call call, String name) throws IOException {
        boolean changes = call.compareTo(DiskGuard.Call.WRITE) >= 0;
        if (!changes) {
            return;
        }
        if (world.trace.isEnabled()) {
            node.log("disk " + call + " " + name);
        }
        effect(What.DISK, name.length());
    }

    void end(CrashMode mode) {
        dead = true;
        running = false;
        cluster.engines().onStopped(id());
        node.ended(this, mode);
    }

    private void onEvent(EngineEvent event) {
        if (dead) {
            return;
        }

        switch (event.kind()) {
            case FAILED -> world.timeline.after(1, this::failed);
            case SNAPSHOT_TAKEN -> world.stats.count(Metric.SNAPSHOTS_TAKEN);
            case SNAPSHOT_INSTALLED -> world.stats.count(Metric.SNAPSHOTS_INSTALLED);
            default -> {
                // Other kinds of event are not counted.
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

    /**
     * Called when the engine has stopped with an error. Fails the simulation unless a disk fault
     * explains the error.
     */
    void ended(ConsensusError error) {
        if (dead) {
            return;
        }
        node.log("fails: " + error.message());
        boolean isDamaged = repairs.covers(node);
        if (isDamaged && running && error instanceof ConsensusError.Corrupt) {
            stop();
            return;
        }
        if (error instanceof ConsensusError.Corrupt) {
            node.onCorruptionDetected(error.message());
        } else if (error instanceof ConsensusError.Amnesia) {
            node.onDataLossDetected(error.message());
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
        log("applies ", decision.position());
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

    void log(String what, long number) {
        if (world.trace.isEnabled()) {
            node.log(what + number);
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
