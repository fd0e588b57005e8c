package io.quorate.testkit.sim;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.testkit.sim.Trace.What;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A simulated machine, as faults see it: a disk, a clock, and the process that currently runs on it, if any. Internal.
 *
 * @hidden
 */
public abstract class Computer {

    final World world;
    final SimRandom random;
    private final int index;
    private final SimDisk disk;
    private final double clockRate;
    private long pausedUntil;
    private long syncDelayNanos;
    private long fileDelayNanos;
    private long installNanos;
    private long hangsUntil;

    Computer(World world, int index) {
        this.world = world;
        this.index = index;
        this.random = world.random.split("node").split(index + 1L);
        this.disk = new SimDisk("disk of node " + (index + 1), random.split("disk"), world.stats);
        this.clockRate = 1 + world.swarm.clockError * (2 * random.nextDouble() - 1);
    }

    /** The machine of a fleet with this index. */
    protected Computer(Fleet fleet, int index) {
        this(fleet.world(), index);
    }

    /** The process that runs on this machine; null if it is down. */
    public abstract @Nullable ComputerProcess process();

    /** The machine's place in the network, and its column in the trace. */
    public final int index() {
        return index;
    }

    public final SimDisk disk() {
        return disk;
    }

    final double clockRate() {
        return clockRate;
    }

    /** Makes every sync of the log take {@code nanos} longer. */
    final void slowDownSyncs(long nanos) {
        syncDelayNanos = nanos;
    }

    /** Makes every use of the disk take {@code nanos} longer: the log, notes and snapshots. */
    final void slowDownDisk(long nanos) {
        syncDelayNanos = nanos;
        fileDelayNanos = nanos;
    }

    final long fileDelayNanos() {
        return fileDelayNanos;
    }

    final long syncDelayNanos() {
        return syncDelayNanos;
    }

    /** Makes every install of a peer's snapshot take {@code nanos} longer. */
    final void slowDownInstalls(long nanos) {
        installNanos = nanos;
    }

    final long installNanos() {
        return installNanos;
    }

    /** Lets no task of a state machine that is submitted from now on end before {@code time}. */
    final void hangUntil(long time) {
        hangsUntil = time;
    }

    final long hangNanos() {
        return Math.max(0, hangsUntil - world.timeline.now());
    }

    final long pausedUntil() {
        return pausedUntil;
    }

    final void pauseUntil(long time) {
        world.stats.count(Metric.PAUSES);
        world.trace.record(What.FAULT, index, 1, time);
        log("pauses");
        pausedUntil = time;
    }

    /** Stops all faults of this machine. */
    final void stopFaults() {
        pausedUntil = 0;
        disk.failAtRandom(DiskFaults.NONE);
        disk.freeSpace();
        ComputerProcess process = process();
        if (process != null) {
            process.dieAtEffect(0, false);
        }
    }

    /** Draws which unsynced changes survive a crash. */
    public final CrashMode drawCrashMode() {
        return world.swarm.crashMode(random);
    }

    /** Crashes the disk after the end of a process, which may lose data that was not synced. */
    protected final void goDown(CrashMode mode) {
        world.trace.up(index, false);
        log("is down, and its disk will " + mode.label());
        disk.guardBy(DiskGuard.NONE);
        disk.crash(mode);
    }

    /** Adds a line to the world's trace. */
    public void log(String text) {
        if (world.trace.isEnabled()) {
            world.trace.log(index, text);
        }
    }

    final SimNetwork.Receiver asReceiver() {
        return new SimNetwork.Receiver() {
            @Override
            public long reachableFrom() {
                return pausedUntil;
            }

            @Override
            public boolean receive(Channel channel, Envelope envelope, UUID presented) {
                ComputerProcess process = process();
                return process != null && process.receive(channel, envelope, presented);
            }

            @Override
            public void onPeerDown(int peer) {
                ComputerProcess process = process();
                if (process != null) {
                    process.onPeerDown(peer);
                }
            }
        };
    }
}
