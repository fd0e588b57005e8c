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
 * Damages the disks of nodes that repair them, and judges the repairs.
 *
 * <p>Some damage cannot be repaired: that to both copies of a file, to the end of a log after a
 * crash, or to every copy of a command. The node must then stay out. So that the world can go on,
 * it gets its undamaged disk back, which is safe while it has not run. Any other node that stays
 * out breaks a rule.
 */
final class DiskDamage implements RepairExtension {

    private static final long LOOK_NANOS = 3_000_000_000L;

    /**
     * A disk before its damage.
     *
     * @param isRepairable whether the node can know all that it has lost
     * @param epoch the newest epoch that is certainly on the disk
     */
    private record Before(
            SimDisk.Image image, MachineState state, boolean isRepairable, long epoch) {}

    private final World world;
    private final SimCluster cluster;
    private final LogFormat format;
    private final SimRandom random;

    /** The repair of the newest process of each node. */
    private final Map<NodeId, SimRepair> repairs = new TreeMap<>();

    private final Map<NodeId, Before> damaged = new TreeMap<>();

    /** The nodes whose disks may have damage that nothing has found yet. */
    private final Set<NodeId> worn = new TreeSet<>();

    private long calmNanos;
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
        if (isOn() && !cluster.isCalm()) {
            world.timeline.after(
                    random.exponential(world.swarm.crashEveryNanos),
                    () -> {
                        if (!cluster.isCalm()) {
                            strike(cluster.node(random.below(cluster.size())));
                        }
                        start();
                    });
        }
    }

    @Override
    public void onCalm() {
        calmNanos = world.timeline.now();
    }

    private boolean isLast(SimNode node) {
        return node.index() == cluster.size() - 1;
    }

    /** Only the last node may be lost, so only it gets damage that cannot be undone or noticed. */
    private void strike(SimNode node) {
        SimProcess life = node.life();
        boolean runs = node.engine() != null;
        if (node.isLost()) {
            return;
        }
        if (isLast(node) && runs && random.chance(0.5)) {
            worn.add(node.id());
            harm(
                    node,
                    name -> !name.matches(".*[.]tmp|reception.*|copy-of-note.*"),
                    Harm.FLIP,
                    Harm.LOSS);
        } else if (runs && random.chance(0.7)) {
            stopAndHarm(node, true);
        } else if (life == null || runs) {
            crashAndHarm(node);
        }
    }

    /** After a regular stop, damage to anything but the redundancy itself is repairable. */
    private void stopAndHarm(SimNode node, boolean losesData) {
        SimProcess life = Objects.requireNonNull(node.life());
        long epoch = Objects.requireNonNull(life.engineInUse()).status().epoch();
        node.calm();
        life.stop();
        node.makeDurable(life.machineState());
        boolean isSound = !worn.contains(node.id()) && (!cluster.disksFail() || areAllDamaged);
        damaged.put(
                node.id(),
                new Before(
                        node.disk().image(),
                        node.durable(),
                        isSound,
                        isSound && !cluster.engines().isChanging() ? epoch : 0));
        if (losesData) {
            harm(node, name -> name.endsWith(".wal"), Harm.values());
            harm(node, name -> name.endsWith(".wal"), Harm.values());
        }
        harm(
                node,
                name ->
                        name.matches("manifest|note-[0-9]+|snapshot-[0-9a-f-]+")
                                && (!name.startsWith("snapshot")
                                        || (isSound && !hasLostHeaderCopy(node, name))),
                Harm.values());
        if (losesData && random.chance(0.3)) {
            world.stats.count(Metric.STATES_LOST);
            node.say("loses its state");
            node.setState(MachineState.EMPTY);
        }
    }

    /** A failed write may have left a snapshot without the copy that its repair needs. */
    private boolean hasLostHeaderCopy(SimNode node, String snapshot) {
        String group = snapshot.substring(snapshot.indexOf('-') + 1, snapshot.lastIndexOf('-'));
        return cluster.disksFail() && !node.disk().names().contains("copy-of-header-" + group);
    }

    /**
     * A lost file is always noticed. A flipped bit in the last batch may look like a torn write.
     */
    private void crashAndHarm(SimNode node) {
        SimProcess life = node.life();
        if (life != null) {
            life.die(node.drawCrashMode());
        }
        Before first =
                damaged.getOrDefault(
                        node.id(), new Before(node.disk().image(), node.durable(), false, 0));
        damaged.put(node.id(), new Before(first.image, first.state, false, first.epoch));
        harm(node, name -> name.endsWith(".wal") || name.equals("synced"), Harm.LOSS);
        if (random.chance(0.3)) {
            harm(node, name -> name.startsWith("outline"), Harm.values());
        }
        if (isLast(node)) {
            worn.add(node.id());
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
        node.damaged();
        node.say("suffers " + kind + " of '" + name + "'");
        if (kind == Harm.LOSS) {
            node.disk().lose(name);
        } else {
            node.disk().damage(name, random, kind == Harm.WIPE);
        }
    }

    /**
     * Damages all nodes of a cluster that agrees. One of them keeps its log and its state.
     *
     * @return false if this world has no such damage
     */
    @Override
    public boolean damageAll() {
        if (!isOn()) {
            return false;
        }
        world.stats.count(Metric.MAJORITIES_DAMAGED);
        areAllDamaged = true;
        onCalm();
        int keeper = random.below(cluster.size() - 1);

        for (int i = 0; i < cluster.size(); i++) {
            if (!cluster.node(i).isLost()) {
                stopAndHarm(cluster.node(i), i != keeper);
            }
        }
        return true;
    }

    /** This class damages the disks itself. */
    @Override
    public void flipBit(SimNode node) {}

    @Override
    public boolean covers(SimNode node) {
        return node.isRotten();
    }

    @Override
    public Storage open(SimProcess life, StorageContext context, SimLanes lanes, UUID opening) {
        SimRepair repair = new SimRepair(cluster, life, format);
        repairs.put(life.id(), repair);
        return repair.open(context, lanes, opening);
    }

    private SimRepair repairOf(NodeId node) {
        return Objects.requireNonNull(repairs.get(node));
    }

    @Override
    public void onStopping(SimProcess life) {
        repairOf(life.id()).close();
    }

    @Override
    public long awaitedPosition(SimProcess life) {
        return repairOf(life.id()).awaitedPosition();
    }

    /** In worlds with crashes, the process may die at any write of the repair. */
    @Override
    public void repair(SimProcess life, ConsensusError.Corrupt damage) {
        if (world.swarm.has(Fault.CRASH) && random.chance(0.4)) {
            life.dieAtEffect(1 + random.below(48), true);
        }
        repairOf(life.id()).begin(damage);
    }

    @Override
    public void onEngineStarted(SimProcess life, ConsensusEngine engine) {
        Before before = damaged.remove(life.id());
        if (before != null && engine.status().epoch() < before.epoch) {
            world.fail(
                    "node "
                            + life.id()
                            + " has forgotten epoch "
                            + before.epoch
                            + " in its repair");
        }
        repairOf(life.id()).startScrubbing(engine);
    }

    @Override
    public void onRefused(SimNode node, String why) {
        Before before = damaged.get(node.id());
        if (before != null && before.isRepairable) {
            world.fail("node " + node.id() + " refuses damage that it can repair: " + why);
        }
        giveUp(node, why);
    }

    private void giveUp(SimNode node, String why) {
        SimProcess life = node.life();
        if (life != null) {
            life.end(CrashMode.KEEP_ALL);
        }
        if (damaged.containsKey(node.id())) {
            undoDamage(node);
        } else if (worn.contains(node.id())) {
            node.lose(why);
        } else {
            world.fail("node " + node.id() + " stays out without new damage: " + why);
        }
    }

    /** Gives a node that is down its disk back, if it has not run since the damage. */
    @Override
    public void undoDamage(SimNode node) {
        Before before = damaged.remove(node.id());
        if (before != null) {
            node.say("gets its undamaged disk back");
            node.disk().restore(before.image);
            node.setState(before.state);
        }
    }

    /** Ends the wait of a node for data that no peer can give. Called while the world is calm. */
    @Override
    public void whileConverging() {
        if (!isOn() || world.timeline.now() - calmNanos < LOOK_NANOS) {
            return;
        }
        for (SimNode node : cluster.nodes()) {
            SimProcess life = node.life();
            long awaited = life == null ? 0 : awaitedPosition(life);
            if (awaited > 0 && !canBeHelped(node, awaited)) {
                giveUp(node, "no peer has position " + awaited);
                onCalm();
                return;
            }
        }
    }

    /** A peer can help if it runs the same generation, and leads or has applied the position. */
    private boolean canBeHelped(SimNode node, long awaited) {
        for (SimNode peer : cluster.nodes()) {
            ConsensusEngine engine = peer.engine();
            if (engine != null && repairOf(peer.id()).logs().equals(repairOf(node.id()).logs())) {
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
