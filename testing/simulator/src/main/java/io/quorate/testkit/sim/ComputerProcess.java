package io.quorate.testkit.sim;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import io.quorate.runtime.platform.Lanes;
import io.quorate.testkit.sim.Trace.What;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/**
 * One run of a process on a {@link Computer}, from its boot until it stops or crashes. All its effects on the world
 * pass through {@link #effect}, where it may crash. Internal.
 *
 * @hidden
 */
public abstract class ComputerProcess {

    final World world;
    private final Computer computer;
    private final SimRandom random;
    private final SimTransport transport;
    private int lanesCreated;
    private boolean dead;
    private int effectsLeft;
    private boolean onlyDisk;

    ComputerProcess(Computer computer, SimNetwork network, SimRandom random, List<Member> peers) {
        this.world = computer.world;
        this.computer = computer;
        this.random = random;
        this.transport = new SimTransport(this, network, peers);
    }

    /**
     * A process on a machine of a fleet.
     *
     * @param boot a number that no other process of the machine has
     */
    @SuppressWarnings("this-escape")
    protected ComputerProcess(Fleet fleet, Computer computer, int boot, List<Member> peers) {
        this(computer, fleet.network(), computer.random.split(boot), peers);
    }

    public abstract NodeId id();

    /** What this process would present in a transport's handshake. */
    protected abstract UUID bootToken();

    /** The address at which this process listens. */
    protected String address() {
        return "sim:" + id();
    }

    /** The machine that this process reaches at a peer's address. */
    protected abstract Computer machineOf(Member peer);

    /** How often this process has connected to a peer. */
    protected long connectsTo(Member peer) {
        return 0;
    }

    /** Why this process has no connection to a peer, if it knows. */
    protected Optional<String> problemOf(Member peer) {
        return Optional.empty();
    }

    /** Whether the process has started its engine, and still runs. */
    public abstract boolean isStarted();

    /** Shuts the process down cleanly. */
    public abstract void stop();

    /** Called once, when the process has crashed, failed or stopped. */
    protected abstract void onEnded(CrashMode mode);

    final Computer computer() {
        return computer;
    }

    public final Transport transport() {
        return transport;
    }

    final void dropMessagesIf(Predicate<Envelope> condition) {
        transport.dropIf(condition);
    }

    final void onPeerDown(int machine) {
        transport.onPeerDown(machine);
    }

    /** The random stream of this process, from which its parts split their own. */
    public final SimRandom random() {
        return random;
    }

    /** New lanes, which stop with the process. */
    public final Lanes newLanes() {
        return newSimLanes();
    }

    /** A new serial executor whose tasks take as long as a disk sync. */
    public final Executor newDiskLane() {
        return newSimLanes()::disk;
    }

    private SimLanes newSimLanes() {
        return new SimLanes(this, world, random.split("more lanes").split(lanesCreated++));
    }

    public final boolean isDead() {
        return dead;
    }

    /** Whether the process is paused at present. */
    public final boolean isPaused() {
        return computer.pausedUntil() > world.timeline.now();
    }

    /** Gives the machine's disk to this process, and runs its first task. */
    protected final void boot(Runnable first) {
        world.trace.up(computer.index(), true);
        computer.disk().guardBy(this::diskCall);
        run(first);
    }

    /** Runs a task of this process. A simulated crash aborts the task; any other exception is a bug. */
    public final void run(Runnable task) {
        if (dead) {
            return;
        }
        world.trace.record(What.TASK, computer.index(), 0, 0);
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

    /** Delivers a message, and returns false if nothing takes it. */
    protected boolean receive(Channel channel, Envelope envelope, UUID presented) {
        return !dead && transport.receive(channel, envelope, presented);
    }

    /** Called for each message that leaves this process. */
    protected void onSend(Envelope envelope) {}

    /**
     * Schedules a crash just before the {@code number}-th call of {@link #effect} from now, counting only disk calls if
     * {@code onDisk}. A {@code number} of 0 cancels the crash.
     */
    protected final void dieAtEffect(int number, boolean onDisk) {
        effectsLeft = number;
        onlyDisk = onDisk;
    }

    /** Crashes the process at once. */
    public final void die(CrashMode mode) {
        if (!dead) {
            world.stats.count(Metric.CRASHES);
            if (mode != CrashMode.KEEP_ALL) {
                world.stats.count(Metric.POWER_LOSSES);
            }
            end(mode);
        }
    }

    /** Ends the process, without counting that as a crash. */
    protected final void end(CrashMode mode) {
        dead = true;
        if (world.links != null) {
            world.links.onProcessEnded(computer.index());
        }
        onEnded(mode);
    }

    /**
     * Called before every effect of this process on the world.
     *
     * @throws SimulatedCrash if this process is dead, or dies here
     */
    final void effect(What what, long detail) {
        if (dead) {
            throw new SimulatedCrash();
        }
        world.trace.record(what, computer.index(), detail, 0);
        boolean counts = effectsLeft > 0 && (what == What.DISK || !onlyDisk);
        if (counts && --effectsLeft == 0) {
            world.stats.count(Metric.CRASHES_BETWEEN_EFFECTS);
            computer.log("dies before " + what);
            die(computer.drawCrashMode());
            throw new SimulatedCrash();
        }
    }

    private void diskCall(DiskGuard.Call call, String name) throws IOException {
        boolean changes = call.compareTo(DiskGuard.Call.WRITE) >= 0;
        if (!changes) {
            return;
        }
        if (world.trace.isEnabled()) {
            computer.log("disk " + call + " " + name);
        }
        effect(What.DISK, name.length());
    }
}
