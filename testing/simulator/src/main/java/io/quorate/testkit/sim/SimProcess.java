package io.quorate.testkit.sim;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Decision;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineLimits;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.api.Storage;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.host.BootTokens;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The process of a {@link SimNode}: its storage, engine and state machine. */
final class SimProcess extends ComputerProcess {

    private static final EngineLimits LIMITS = new EngineLimits(1 << 12, 256, 1 << 20, 256, Duration.ofSeconds(2));

    /** Ordered links may be long and thin, and their checks write large commands. */
    private static final EngineLimits LINK_LIMITS =
            new EngineLimits(LinkCheck.LARGE_BYTES, 16_384, 8 << 20, 256, Duration.ofSeconds(10));

    private final SimCluster cluster;
    private final RepairExtension repairs;
    private final SimNode node;
    private final SimLanes lanes;
    private final ApplicationCheck.@Nullable Replica application;
    private final SimMachine machine;

    private @Nullable Storage storage;
    private @Nullable Group group;
    private @Nullable SimDigests digests;
    private @Nullable ConsensusEngine engine;
    private boolean running;

    SimProcess(SimCluster cluster, World world, SimNode node, SimRandom random) {
        super(node, cluster.network(), random, cluster.members().members());
        this.cluster = cluster;
        this.repairs = cluster.repairs();
        this.node = node;
        this.lanes = new SimLanes(this, world, random.split("lanes"));
        this.application = world.application == null ? null : world.application.replica(this, cluster);
        this.machine = new SimMachine(this, random.split("machine"), world.swarm.flushShare, application);
    }

    @Override
    public NodeId id() {
        return node.id();
    }

    SimNode node() {
        return node;
    }

    MachineState durableState() {
        return node.durable();
    }

    void makeDurable(MachineState state) {
        node.makeDurable(state);
    }

    /** Makes the present state durable. Call it between batches. */
    void flushState() {
        node.makeDurable(machine.stateToKeep());
    }

    MachineState machineState() {
        return machine.state();
    }

    @Override
    protected UUID bootToken() {
        return BootTokens.of(cluster.openingId(node));
    }

    @Override
    protected SimNode machineOf(Member peer) {
        return cluster.node(peer.id().value() - 1);
    }

    /** Peers connect to a node once for each of its boots. */
    @Override
    protected long connectsTo(Member peer) {
        return machineOf(peer).boots();
    }

    @Override
    public boolean isStarted() {
        return engineInUse() != null;
    }

    /** Whether all peers have recorded this boot, so that they would detect a disk rolled back to before it. */
    boolean isKnownToAll() {
        ConsensusEngine used = engine;
        return used != null
                && used.counters().getOrDefault("introductions", 0L) == cluster.size() - 1
                && (application == null || application.isKnownToAll());
    }

    /** The engine, if it has started and still runs. */
    @Nullable
    ConsensusEngine engineInUse() {
        return running && !isDead() ? engine : null;
    }

    Group group() {
        return Objects.requireNonNull(group);
    }

    /** Only if the world {@linkplain World#comparesStates compares states}. */
    SimDigests digests() {
        return Objects.requireNonNull(digests);
    }

    void boot() {
        boot(this::open);
    }

    private void open() {
        try {
            UUID opening = cluster.openingId(node);
            storage = StoredGroup.open(
                            context -> repairs.open(this, context, lanes, opening), cluster.storageContext(node), 0)
                    .storage();
            EngineContext context = engineContext(storage);
            digests = world.comparesStates ? new SimDigests(this, context) : null;
            group = cluster.engines().create(this, digests == null ? context : digests.context(), lanes, random());
            engine = group.engine();
            engine.addListener(this::onEvent);
            group.start();
            if (digests != null) {
                digests.start();
            }
            transport().start();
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
                transport(),
                opened,
                machine,
                world.links == null ? LIMITS : LINK_LIMITS,
                Settings.defaults(SimCluster.PROVIDER),
                random().split("core").nextLong());
    }

    @Override
    public void stop() {
        Group used = group;
        Storage opened = storage;
        if (isDead() || used == null || opened == null) {
            return;
        }
        world.stats.count(Metric.CLEAN_STOPS);
        node.log("is stopped");
        run(() -> {
            repairs.onStopping(this);
            used.close();
            transport().close();
            opened.close();
        });
        lanes.close();
        end(CrashMode.KEEP_ALL);
    }

    @Override
    protected void onEnded(CrashMode mode) {
        running = false;
        cluster.engines().onStopped(id());
        node.ended(this, mode);
    }

    private void onEvent(EngineEvent event) {
        if (isDead()) {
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
        if (!isDead() && engine != null) {
            EngineStatus status = engine.status();
            ended(status.failure().orElse(new ConsensusError.Invalid("an engine failed without reason")));
        }
    }

    /**
     * Called when the engine has stopped with an error. Fails the simulation unless a disk fault explains the error.
     */
    void ended(ConsensusError error) {
        if (isDead()) {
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
        } else if (error instanceof ConsensusError.StorageFailed && (cluster.disksFail() || isDamaged)) {
            world.stats.count(Metric.STORAGE_FAILURES);
        } else {
            world.fail("node " + id() + " failed: " + error.message());
        }
        end(node.drawCrashMode());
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
        cluster.oracle().applied(node.index(), before, decision.position(), decision.command(), after.digest());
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
        return isDead() || engine == null ? "is down" : engine.explain();
    }
}
