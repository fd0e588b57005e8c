package io.quorate.testkit.submit;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimServer;
import io.quorate.testkit.submit.Releases.Code;
import io.quorate.testkit.submit.Releases.Opened;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** One simulated world in which a {@link Rollout} upgrades a group, while clients submit commands at all nodes. */
final class UpgradeWorld implements SimServer {

    static final int NODES = 3;

    /**
     * The command of the simulator's own clients. They propose at the engine, past the runtime with its time and
     * versions, so no state machine gets it.
     */
    static final Bytes IDLE = Bytes.utf8("idle");

    final UpgradeCommands commands;
    final SideBySide log;
    final Rollout rollout;

    private final boolean isOnDisk;
    private final Releases releases;
    private final Map<NodeId, Opened> running = new HashMap<>();
    private @Nullable UpgradeFault fault;

    /** @throws UpgradeFault if the commands alone show one */
    UpgradeWorld(Upgrade<?, ?> upgrade, Releases releases, UpgradeCoverage coverage, long seed) {
        SimRandom random = new SimRandom(seed).split("upgrade");
        try (Opened older = releases.open(Code.OLD);
                Opened newer = releases.open(Code.NEW)) {
            this.commands = new UpgradeCommands(older.machine, newer.machine);
            commands.draw(upgrade, new Random(random.nextLong()));
        }
        coverage.onDrawn(commands);
        this.isOnDisk = upgrade.isOnDisk();
        this.releases = releases;
        this.log = new SideBySide(upgrade, releases, commands, coverage, new Random(random.nextLong()));
        this.rollout = new Rollout(log, commands, NODES, random);
    }

    @Override
    public Instance boot(SimHost host) {
        Opened previous = running.remove(host.id());
        if (previous != null) {
            previous.close();
        }
        Opened opened = releases.open(rollout.codeOf(host.id()));
        running.put(host.id(), opened);
        return new UpgradeProcess(host, this, opened);
    }

    /** Runs code of a process, and ends the world if that finds a fault, which the engine would only log. */
    void guard(SimHost host, Runnable code) {
        try {
            code.run();
        } catch (UpgradeFault e) {
            fault = fault == null ? e : fault;
            host.fail(e.toString());
            throw e;
        }
    }

    /** The fault that has ended the world. */
    Optional<UpgradeFault> fault() {
        return Optional.ofNullable(fault);
    }

    Bytes resultOf(Decision entry) {
        return entry.command().equals(IDLE) ? Bytes.EMPTY : log.resultOf(entry);
    }

    /** The simulator asks its reference only for results, which {@link SideBySide} already has. */
    @Override
    public StateMachine newMachine() {
        return new StateMachine() {
            @Override
            public long lastApplied() {
                return log.state().withSessions().lastApplied();
            }

            @Override
            public List<Bytes> apply(List<Decision> entries) {
                return entries.stream().map(UpgradeWorld.this::resultOf).toList();
            }

            @Override
            public StateSnapshot prepareSnapshot() {
                throw new UnsupportedOperationException("the reference takes no snapshot");
            }

            @Override
            public void restore(long position, InputStream in) {
                throw new UnsupportedOperationException("the reference loads no snapshot");
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public boolean hasCanonicalSnapshots() {
        return false;
    }

    @Override
    public boolean isOnDisk() {
        return isOnDisk;
    }

    @Override
    public Bytes command(SimRandom random, long nowMillis) {
        return IDLE;
    }

    @Override
    public Optional<String> decided(Bytes command, Bytes result) {
        return Optional.empty();
    }

    @Override
    public Optional<String> pendingGoal() {
        return rollout.pendingGoal();
    }
}
