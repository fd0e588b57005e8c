package io.quorate.testkit.sim;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.NodeId;
import io.quorate.testkit.sim.Trace.What;
import org.jspecify.annotations.Nullable;

/** The machine of one node of a {@link SimCluster}, and what has happened to its disk. */
final class SimNode extends Computer {

    private final SimCluster cluster;
    private final NodeId id;
    private MachineState durable = MachineState.EMPTY;
    private SimDisk.@Nullable Image image;
    private MachineState imageState = MachineState.EMPTY;
    private boolean knownToAll;
    private boolean diskReplaced;
    private int boots;
    private boolean diskDamaged;
    private boolean lost;
    private boolean flushesState = true;
    private @Nullable SimProcess process;

    SimNode(SimCluster cluster, World world, NodeId id) {
        super(world, id.value() - 1);
        this.cluster = cluster;
        this.id = id;
    }

    NodeId id() {
        return id;
    }

    @Override
    public @Nullable SimProcess process() {
        return process;
    }

    /** The node's engine, if it has started and still runs. */
    @Nullable
    ConsensusEngine engine() {
        return process == null ? null : process.engineInUse();
    }

    /** How often the process has started. */
    int boots() {
        return boots;
    }

    boolean isUp() {
        return process != null;
    }

    /** Whether the node stays down for good, because its disk is damaged or was replaced. */
    boolean isLost() {
        return lost;
    }

    MachineState durable() {
        return durable;
    }

    void makeDurable(MachineState state) {
        if (state.position() > durable.position()) {
            durable = state;
        }
    }

    /**
     * From now on, the state machine does not flush its state to disk by itself; only a snapshot makes the state
     * durable.
     */
    void stopFlushingState() {
        flushesState = false;
    }

    boolean flushesState() {
        return flushesState;
    }

    /** Records that the disk was damaged, so that the node may report corruption from now on. */
    void markDamaged() {
        diskDamaged = true;
    }

    boolean isReplaced() {
        return diskReplaced;
    }

    boolean isDamaged() {
        return diskDamaged;
    }

    void setState(MachineState state) {
        durable = state;
    }

    /** Flips one bit on the disk. The node must be down. */
    void flipBit() {
        String file = disk().flipBit(random);
        if (file != null) {
            diskDamaged = true;
            log("a bit of '" + file + "' flips");
        }
    }

    /**
     * Replaces the disk by an empty one if {@code wipes}, and otherwise by an earlier copy of it. If a copy is needed
     * and none exists yet, this call only makes the copy. The disk is replaced only if all peers know the node's latest
     * boot, since they could not detect the loss otherwise.
     */
    void replaceDisk(boolean wipes) {
        SimDisk.Image copy = wipes ? SimDisk.Image.EMPTY : image;
        if (copy == null) {
            image = disk().image();
            imageState = durable;
            log("has its disk copied");
        } else if (knownToAll && !lost) {
            world.stats.count(wipes ? Metric.DISKS_WIPED : Metric.OLD_IMAGES_RESTORED);
            log(wipes ? "gets an empty disk" : "gets an old copy of its disk");
            disk().restore(copy);
            durable = wipes ? MachineState.EMPTY : imageState;
            diskReplaced = true;
        }
    }

    /**
     * Called when the engine reports that its data was lost. Fails the simulation unless the disk was in fact replaced.
     */
    void onDataLossDetected(String why) {
        if (!diskReplaced) {
            world.fail("node " + id + " reports lost data, but its disk was not replaced: " + why);
            return;
        }
        world.stats.count(Metric.AMNESIA_FOUND);
        lose(why);
    }

    void start() {
        if (process != null || lost || world.isBroken()) {
            return;
        }
        boots++;
        if (boots > 1) {
            world.stats.count(Metric.RESTARTS);
        }
        world.trace.record(What.START, index(), boots, durable.digest());
        log("starts (boot " + boots + ") with its state at position " + durable.position());
        SimProcess booted = new SimProcess(cluster, world, this, random.split(boots));
        process = booted;
        booted.boot();
    }

    /**
     * Called when the process has crashed, failed or stopped. Crashes the disk, which may lose data that was not
     * synced.
     */
    void ended(SimProcess ended, CrashMode mode) {
        if (process != ended) {
            return;
        }
        process = null;
        knownToAll = ended.isKnownToAll();
        world.trace.record(What.STOP, index(), boots, 0);
        goDown(mode);
        cluster.died(this, ended);
    }

    /** Called when the engine reports a corrupt disk. Fails the simulation unless the disk was in fact damaged. */
    void onCorruptionDetected(String why) {
        if (!diskDamaged) {
            world.fail("node " + id + " finds its disk corrupt, and it is not: " + why);
            return;
        }
        world.stats.count(Metric.BIT_FLIPS_REFUSED);
        cluster.repairs().onRefused(this, why);
    }

    /** Keeps the node down for the rest of the run. */
    void lose(String why) {
        log("is lost: " + why);
        lost = true;
    }
}
