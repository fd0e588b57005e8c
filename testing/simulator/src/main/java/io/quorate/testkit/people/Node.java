package io.quorate.testkit.people;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.testkit.sim.Computer;
import io.quorate.testkit.sim.CrashMode;
import io.quorate.testkit.sim.Fleet;
import io.quorate.testkit.sim.SimRandom;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A machine with a config and a data folder, whose process is started again whenever it ends. */
final class Node extends Computer {

    private static final long RESTART_NANOS = 5_000_000;
    private static final long REFUSED_RESTART_NANOS = 2_000_000_000;

    private final PeopleWorld world;
    private final Site site;
    private final NodeId id;
    private final SimRandom restarts;

    /** The hosts whose addresses lead this node to the other site. */
    private final Set<Integer> crossed = new TreeSet<>();

    private Folder folder = new Folder(Lineage.empty());
    private Config config;
    private boolean isWanted;
    private long startAt;
    private int processes;
    private @Nullable NodeProcess process;

    Node(PeopleWorld world, Site site, int index, NodeId id) {
        super(world.fleet(), index);
        this.world = world;
        this.site = site;
        this.id = id;
        this.restarts = world.fleet().random("restarts").split(index);
        this.config = site.config(id, site.founders());
    }

    NodeId id() {
        return id;
    }

    Site site() {
        return site;
    }

    /** The node with the same ID at the other site. */
    Node twin() {
        return world.otherThan(site).node(id);
    }

    Folder folder() {
        return folder;
    }

    Config config() {
        return config;
    }

    @Override
    public @Nullable NodeProcess process() {
        return process;
    }

    /** The replica, if its engine has started. */
    Optional<NodeReplica> running() {
        return Optional.ofNullable(process).flatMap(NodeProcess::running);
    }

    /** Whether the node's folder has all that it ever told its lineage. */
    boolean isIntact() {
        return !folder.isOfAnother(id) && folder.isCurrent(id, folder.lineage());
    }

    /** The node's metadata records, as they are on its disk. */
    Bytes records() {
        return disk().peek("note-");
    }

    /** The record of the boots that the node has met since the change of the engine. */
    Bytes bootsOfNextGeneration() {
        return disk().peek("note-" + (1 << 16));
    }

    // ---- addresses ----

    Node resolve(Member peer) {
        int host = Lists.hostOf(peer);
        Node own = site.nodeAt(host);
        return crossed.contains(host) ? own.twin() : own;
    }

    /** This node as a member, at its present address. */
    Member as(Member.Role role) {
        return Lists.member(id, site.hostOf(this), role);
    }

    /** Lets the address of a host lead to the other site, or back again. */
    void redirect(NodeId host) {
        if (!crossed.remove(host.value())) {
            crossed.add(host.value());
        }
    }

    void correctAddresses() {
        crossed.clear();
    }

    // ---- the folder and the config ----

    /** Copies the folder, while the node runs or not. */
    Folder.Copy copyFolder() {
        Folder copy = running().map(open -> folder.copyDuring(open.boot())).orElseGet(folder::copy);
        return new Folder.Copy(copy, disk().image());
    }

    /** Stops the process, gives the node another folder, and returns the one that it had. */
    Folder.Copy exchangeFolder(Folder.Copy next) {
        endProcess();
        Folder.Copy former = copyFolder();
        disk().restore(next.files());
        folder = next.folder().copy();
        return former;
    }

    /** Notes that a rejoin has deleted the folder's files. */
    void onCleared(Folder.Rejoining rejoin) {
        folder = Folder.takenBy(rejoin);
    }

    /** Finds out how far a rejoin has come with the folder. */
    void inspectFolder() {
        if (folder.isBeingCleared() && world.software().hasNoStorage(this)) {
            folder = Folder.Copy.empty().folder();
        } else if (folder.isRejoining() && world.software().isReplacement(this)) {
            folder = folder.rejoined();
        }
    }

    boolean isRejoining() {
        return process != null && process.rejoin().isRunning();
    }

    /** Restarts the node with another config. */
    void configure(Config next) {
        if (!next.equals(config)) {
            config = next;
            endProcess();
        }
    }

    // ---- the process ----

    boolean isWanted() {
        return isWanted;
    }

    /** Starts the node soon, and keeps it running. */
    void start() {
        isWanted = true;
        startSoon();
    }

    /** Stops the node until the next {@link #start}. */
    void stop() {
        isWanted = false;
        endProcess();
    }

    /** Stops the process, which starts again if the node is wanted. */
    void endProcess() {
        if (process == null) {
            startSoon();
        } else if (restarts.chance(0.5)) {
            process.stop();
        } else {
            process.die(drawCrashMode());
        }
    }

    void onEnded(CrashMode mode, boolean hasRefused) {
        process = null;
        goDown(mode);
        inspectFolder();
        if (hasRefused) {
            startAfter(REFUSED_RESTART_NANOS);
        } else {
            startSoon();
        }
    }

    private void startSoon() {
        Fleet fleet = world.fleet();
        startAfter(restarts.exponential(fleet.haveFaultsStopped() ? RESTART_NANOS : fleet.downNanos() / 2));
    }

    private void startAfter(long nanos) {
        startAt = world.fleet().now() + nanos;
        world.fleet().after(nanos, this::startIfDue);
    }

    private void startIfDue() {
        if (isWanted && process == null && world.fleet().now() >= startAt) {
            process = new NodeProcess(world, this, processes++);
            process.start();
        }
    }

    @Override
    public void log(String text) {
        super.log("(" + this + ") " + text);
    }

    @Override
    public String toString() {
        return site + " " + id;
    }
}
