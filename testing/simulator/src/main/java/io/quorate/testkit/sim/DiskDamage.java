package io.quorate.testkit.sim;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.api.LogFormat;
import io.quorate.api.NodeId;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Damages the disks of nodes that are set up to repair such damage, and checks the outcome of each repair.
 *
 * <p>Damage cannot be repaired if it hits both copies of a file, the end of a log after a crash, or every copy of a
 * command. The node must then refuse to start. So that the run can continue, the node gets its undamaged disk back,
 * which is safe because it has not run since the damage. A node that refuses to start after any other damage fails the
 * simulation.
 */
final class DiskDamage implements RepairExtension {

    private static final long REPAIR_TIMEOUT_NANOS = 3_000_000_000L;

    /**
     * A copy of a node's disk and state, taken before they were damaged.
     *
     * @param isRepairable whether the node must be able to repair the damage: the simulation then fails if the node
     *     refuses to start
     * @param epoch the newest epoch that is certainly on the disk, and that a repair must not forget
     */
    private record Before(SimDisk.Image image, MachineState state, boolean isRepairable, long epoch) {}

    private final World world;
    private final SimCluster cluster;
    private final LogFormat format;
    private final SimRandom random;

    /** For each node, the {@link SimRepair} that repairs the storage of its most recently started process. */
    private final Map<NodeId, SimRepair> repairs = new TreeMap<>();

    private final Map<NodeId, Before> damaged = new TreeMap<>();

    /** The nodes whose disks may have damage that nothing has found yet. */
    private final Set<NodeId> silentlyDamaged = new TreeSet<>();

    private long faultsStoppedNanos;
    private boolean areAllDamaged;

    DiskDamage(SimCluster cluster, LogFormat format) {
        this.world = cluster.world();
        this.format = format;
        this.cluster = cluster;
        this.random = world.random.split("decay");
    }

    private boolean isOn() {
        return world.swarm.has(Fault.BIT_ROT) && cluster.size() > 2;
    }

    @Override
    public void start() {
        if (isOn() && !cluster.haveFaultsStopped()) {
            world.timeline.after(random.exponential(world.swarm.crashEveryNanos), () -> {
                if (!cluster.haveFaultsStopped()) {
                    damageOne(cluster.node(random.below(cluster.size())));
                }
                start();
            });
        }
    }

    @Override
    public void onFaultsStopped() {
        faultsStoppedNanos = world.timeline.now();
    }

    private boolean isLast(SimNode node) {
        return node.index() == cluster.size() - 1;
    }

    /**
     * Damages one node's disk. Only the node with the highest ID gets damage that may go unnoticed and cannot be
     * undone, since only that node is allowed to stay down for good.
     */
    private void damageOne(SimNode node) {
        SimProcess process = node.process();
        boolean runs = node.engine() != null;
        if (node.isLost()) {
            return;
        }
        if (isLast(node) && runs && random.chance(0.5)) {
            silentlyDamaged.add(node.id());
            harm(node, name -> !name.matches(".*[.]tmp|reception.*|copy-of-note.*"), Harm.FLIP, Harm.LOSS);
        } else if (runs && random.chance(0.7)) {
            stopAndHarm(node, true);
        } else if (process == null || runs) {
            crashAndHarm(node);
        }
    }

    /**
     * Stops a node cleanly and damages its files, but spares the redundant copies that a repair needs.
     *
     * @param losesData whether the node's log is damaged too, and its state may be lost
     */
    private void stopAndHarm(SimNode node, boolean losesData) {
        SimProcess process = Objects.requireNonNull(node.process());
        long epoch = Objects.requireNonNull(process.engineInUse()).status().epoch();
        node.stopFaults();
        process.stop();
        process.flushState();
        boolean isRepairable = !silentlyDamaged.contains(node.id()) && (!cluster.disksFail() || areAllDamaged);
        damaged.put(
                node.id(),
                new Before(
                        node.disk().image(),
                        node.durable(),
                        isRepairable,
                        isRepairable && !cluster.engines().isChanging() ? epoch : 0));
        if (losesData) {
            harm(node, name -> name.endsWith(".wal"), Harm.values());
            harm(node, name -> name.endsWith(".wal"), Harm.values());
        }
        harm(
                node,
                name -> name.matches("manifest|note-[0-9]+|snapshot-[0-9a-f-]+")
                        && (!name.startsWith("snapshot") || (isRepairable && !hasLostHeaderCopy(node, name))),
                Harm.values());
        if (losesData && random.chance(0.3)) {
            world.stats.count(Metric.STATES_LOST);
            node.log("loses its state");
            node.setState(MachineState.EMPTY);
        }
    }

    /**
     * Whether the copy of a snapshot's header is missing after a failed write. Without the copy, a damaged snapshot
     * cannot be repaired.
     */
    private boolean hasLostHeaderCopy(SimNode node, String snapshot) {
        String group = snapshot.substring(snapshot.indexOf('-') + 1, snapshot.lastIndexOf('-'));
        return cluster.disksFail() && !node.disk().names().contains("copy-of-header-" + group);
    }

    /**
     * Crashes a node and deletes some of its files, which the node always notices. The node with the highest ID, which
     * alone may be lost for good, also gets a flipped bit. No other node gets one, since a flip at the end of the log
     * looks like a torn write and goes unnoticed.
     */
    private void crashAndHarm(SimNode node) {
        SimProcess process = node.process();
        if (process != null) {
            process.die(node.drawCrashMode());
        }
        Before first = damaged.getOrDefault(node.id(), new Before(node.disk().image(), node.durable(), false, 0));
        damaged.put(node.id(), new Before(first.image, first.state, false, first.epoch));
        harm(node, name -> name.endsWith(".wal") || name.equals("synced"), Harm.LOSS);
        if (random.chance(0.3)) {
            harm(node, name -> name.startsWith("outline"), Harm.values());
        }
        if (isLast(node)) {
            silentlyDamaged.add(node.id());
            harm(node, name -> true, Harm.FLIP);
        }
    }

    private enum Harm {
        FLIP,
        WIPE,
        LOSS
    }

    private void harm(SimNode node, Predicate<String> which, Harm... kinds) {
        List<String> names = node.disk().names().stream().filter(which).toList();
        if (names.isEmpty()) {
            return;
        }
        String name = names.get(random.below(names.size()));
        Harm kind = kinds[random.below(kinds.length)];
        node.markDamaged();
        node.log("suffers " + kind + " of '" + name + "'");
        if (kind == Harm.LOSS) {
            node.disk().lose(name);
        } else {
            node.disk().damage(name, random, kind == Harm.WIPE);
        }
    }

    /**
     * Damages the disks of all nodes after they have converged. One node keeps its log and its state.
     *
     * @return false if this simulated run has no such damage
     */
    @Override
    public boolean damageAll() {
        if (!isOn()) {
            return false;
        }
        world.stats.count(Metric.MAJORITIES_DAMAGED);
        areAllDamaged = true;
        onFaultsStopped();
        int intact = random.below(cluster.size() - 1);

        for (int i = 0; i < cluster.size(); i++) {
            if (!cluster.node(i).isLost()) {
                stopAndHarm(cluster.node(i), i != intact);
            }
        }
        return true;
    }

    /** Does nothing: this class chooses the damage itself. */
    @Override
    public void flipBit(SimNode node) {}

    @Override
    public boolean covers(SimNode node) {
        return node.isDamaged();
    }

    @Override
    public Storage open(SimProcess process, StorageContext context, SimLanes lanes, UUID opening) {
        SimRepair repair = new SimRepair(cluster, process, format);
        repairs.put(process.id(), repair);
        return repair.open(context, lanes, opening);
    }

    private SimRepair repairOf(NodeId node) {
        return Objects.requireNonNull(repairs.get(node));
    }

    @Override
    public void onStopping(SimProcess process) {
        repairOf(process.id()).close();
    }

    @Override
    public long awaitedPosition(SimProcess process) {
        return repairOf(process.id()).awaitedPosition();
    }

    /** Begins the repair. If this simulated run injects crashes, the process may die at any write of the repair. */
    @Override
    public void repair(SimProcess process, ConsensusError.Corrupt damage) {
        if (world.swarm.has(Fault.CRASH) && random.chance(0.4)) {
            process.dieAtEffect(1 + random.below(48), true);
        }
        repairOf(process.id()).begin(damage);
        cluster.network().replayRepairMessages(process.node().index());
    }

    @Override
    public void onEngineStarted(SimProcess process, ConsensusEngine engine) {
        Before before = damaged.remove(process.id());
        if (before != null && engine.status().epoch() < before.epoch) {
            world.fail("node " + process.id() + " has forgotten epoch " + before.epoch + " in its repair");
        }
        repairOf(process.id()).startScrubbing(engine);
    }

    @Override
    public void onRefused(SimNode node, String why) {
        Before before = damaged.get(node.id());
        if (before != null && before.isRepairable) {
            world.fail("node " + node.id() + " refuses damage that it can repair: " + why);
        }
        abortRepair(node, why);
    }

    private void abortRepair(SimNode node, String why) {
        SimProcess process = node.process();
        if (process != null) {
            process.end(CrashMode.KEEP_ALL);
        }
        if (damaged.containsKey(node.id())) {
            undoDamage(node);
        } else if (silentlyDamaged.contains(node.id())) {
            node.lose(why);
        } else {
            world.fail("node " + node.id() + " refuses to start without new damage: " + why);
        }
    }

    /** Restores the undamaged disk of a node that is down, if it has not run since the damage. */
    @Override
    public void undoDamage(SimNode node) {
        Before before = damaged.remove(node.id());
        if (before != null) {
            node.log("gets its undamaged disk back");
            node.disk().restore(before.image);
            node.setState(before.state);
        }
    }

    /** Aborts the repair of a node that waits for data that no peer can serve. */
    @Override
    public void whileConverging() {
        if (!isOn() || world.timeline.now() - faultsStoppedNanos < REPAIR_TIMEOUT_NANOS) {
            return;
        }
        for (SimNode node : cluster.nodes()) {
            SimProcess process = node.process();
            long awaited = process == null ? 0 : awaitedPosition(process);
            if (awaited > 0 && !canPeerServe(node, awaited)) {
                abortRepair(node, "no peer has position " + awaited);
                onFaultsStopped();
                return;
            }
        }
    }

    /**
     * Whether a peer can supply the position that the repair of {@code node} waits for. The peer must hold the logs of
     * the same engine generations as the node, and must lead or have applied the position.
     */
    private boolean canPeerServe(SimNode node, long awaited) {
        for (SimNode peer : cluster.nodes()) {
            ConsensusEngine engine = peer.engine();
            if (engine != null
                    && repairOf(peer.id()).logs().equals(repairOf(node.id()).logs())) {
                EngineStatus status = engine.status();
                if (status.membership().contains(node.id())
                        && (status.leading()
                                || (status.applied() >= awaited
                                        && !cluster.engines().isChanging()))) {
                    return true;
                }
            }
        }
        return false;
    }
}
