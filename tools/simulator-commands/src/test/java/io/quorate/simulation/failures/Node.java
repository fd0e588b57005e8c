package io.quorate.simulation.failures;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.testkit.sim.Computer;
import io.quorate.testkit.sim.CrashMode;
import io.quorate.testkit.sim.Fleet;
import io.quorate.testkit.sim.SimRandom;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A machine with one replica, whose process is started again whenever it ends. */
final class Node extends Computer {

    private static final long RESTART_NANOS = 5_000_000;

    final SimStore.Files files = new SimStore.Files();

    /** The members in its config. */
    List<Member> listed = List.of();

    /** How far the group may have filled its log when its last process ended. */
    long loggedBeforeRestart;

    private final FailureWorld world;
    private final SimRandom random;
    private boolean isWanted;
    private int boots;
    private @Nullable NodeProcess process;

    Node(FailureWorld world, int index) {
        super(world.fleet, index);
        this.world = world;
        this.random = world.fleet.random("restarts").split(index);
    }

    NodeId id() {
        return NodeId.of(index() + 1);
    }

    Member as(Member.Role role) {
        Member voter = Member.voter(id(), "sim:" + id());
        return new Member(id(), voter.address(), voter.clientAddress(), role);
    }

    int boots() {
        return boots;
    }

    boolean isWanted() {
        return isWanted;
    }

    @Override
    public @Nullable NodeProcess process() {
        return process;
    }

    Optional<NodeProcess> running() {
        return Optional.ofNullable(process).filter(NodeProcess::isStarted);
    }

    /** Starts the node soon, and keeps it running. */
    void start() {
        isWanted = true;
        startSoon();
    }

    /** Kills the process, and leaves the node down until the next {@link #start}. */
    void keepDown() {
        isWanted = false;
        kill();
    }

    void kill() {
        if (process != null) {
            process.die(drawCrashMode());
        }
    }

    void onEnded(CrashMode mode) {
        process = null;
        loggedBeforeRestart = world.loggedAtMost();
        goDown(mode);
        if (mode != CrashMode.KEEP_ALL && files.losePower(random)) {
            world.note("commits lost with the power");
        }
        startSoon();
    }

    private void startSoon() {
        Fleet fleet = world.fleet;
        fleet.after(random.exponential(fleet.haveFaultsStopped() ? RESTART_NANOS : fleet.downNanos() / 2), () -> {
            if (isWanted && process == null) {
                process = new NodeProcess(world, this, ++boots);
                process.start();
            }
        });
    }
}
