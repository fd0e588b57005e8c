package io.quorate.testkit.submit;

import io.quorate.api.Bytes;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Decision;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.session.ReplicaSessions;
import io.quorate.runtime.session.SubmittedCommands;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimServer;
import io.quorate.testkit.submit.Releases.Code;
import io.quorate.testkit.submit.Releases.Opened;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One simulated process that runs the old or the new code with the real {@link ReplicaSessions}, and has a client. */
final class UpgradeProcess implements SimServer.Instance {

    private static final long THINK_NANOS = 15_000_000;
    private static final int PENDING_MAX = 3;

    /** How often the client submits while the rollout waits for something else. Commands move the group's time. */
    private static final double WAITING_SHARE = 0.03;

    private final SimHost host;
    private final UpgradeWorld world;
    private final Rollout rollout;
    private final Opened opened;
    private final ReplicaSessions sessions;
    private final SimRandom random;
    private final StateMachine machine = new Compared();
    private int pending;

    UpgradeProcess(SimHost host, UpgradeWorld world, Opened opened) {
        this.host = host;
        this.world = world;
        this.rollout = world.rollout;
        this.opened = opened;
        this.sessions = new ReplicaSessions(
                host.context(opened.machine, SubmitWorld.ENGINE_LIMITS),
                SubmitWorld.LIMITS,
                host.lanes(),
                () -> SubmitWorld.START_MILLIS + host.worldMillis() + world.rollout.leaptMillis());
        this.random = host.random("client");
    }

    NodeId id() {
        return host.id();
    }

    Code code() {
        return opened.code;
    }

    /** Does nothing if the process has ended, since its node then boots anyway. */
    void restart() {
        host.restart();
    }

    @Override
    public StateMachine machine() {
        return machine;
    }

    @Override
    public void start(ConsensusEngine engine) {
        host.dropMessagesIf(_ -> rollout.isLagging(id()));
        sessions.start(engine);
        rollout.onStarted(this);
        actLater(engine);
    }

    private void actLater(ConsensusEngine engine) {
        host.after(random.exponential(THINK_NANOS), () -> {
            world.guard(host, () -> act(engine));
            if (rollout.pendingGoal().isPresent()) {
                actLater(engine);
            }
        });
    }

    private void act(ConsensusEngine engine) {
        checkMigrations();
        rollout.advance();
        if (engine.status().leading()) {
            if (rollout.takeSnapshotRequest()) {
                engine.snapshot();
            }
            rollout.takeSuccessorOf(this).ifPresent(engine::transferLeadership);
        }
        if (pending < PENDING_MAX && (rollout.needsCommands() || random.chance(WAITING_SHARE))) {
            submit();
        }
    }

    private void checkMigrations() {
        List<Concern> concerns = sessions.concerns();
        if (opened.pendingMigrations() > 0 && !concerns.isEmpty()) {
            throw new UpgradeFault(
                    "in " + opened.code + ", " + concerns.getFirst().problem(),
                    "Let the migration work on all data that the commands before it can leave");
        }
    }

    /** Faults and leaps of the clocks may fail any command, so only those in the log count. */
    private void submit() {
        Bytes command = rollout.hasNewCommands()
                ? world.commands.next(world.log.state().versionInUse(), random)
                : world.commands.nextBeforeNewVersion(opened.code, random);
        pending++;
        sessions.submit(null, command).whenComplete((result, failure) -> pending--);
    }

    /**
     * The replica's state, which has passed through restarts and the snapshots of both classes. Its results must be
     * those of {@link SideBySide}.
     */
    private final class Compared implements StateMachine {

        @Override
        public long lastApplied() {
            return sessions.stateMachine().lastApplied();
        }

        @Override
        public List<Bytes> apply(List<Decision> entries) {
            List<Bytes> results = new ArrayList<>();
            for (Decision entry : entries) {
                world.guard(host, () -> results.add(apply(entry)));
            }
            return results;
        }

        private Bytes apply(Decision entry) {
            Bytes expected = world.resultOf(entry);
            if (entry.command().equals(UpgradeWorld.IDLE)) {
                return expected;
            }
            Bytes actual = sessions.stateMachine().apply(List.of(entry)).getFirst();
            Optional<Bytes> command = SubmittedCommands.contentOf(entry.command());
            if (command.isPresent() && !areAlike(expected, actual)) {
                throw new UpgradeFault(
                        "a replica with %s answers %s with %s instead of %s, which the log alone gives"
                                .formatted(
                                        opened.code,
                                        world.commands.show(command.get()),
                                        Commands.showResult(opened.machine, actual),
                                        Commands.showResult(opened.machine, expected)),
                        "Let results depend only on the commands, and on what snapshots restore");
            }
            return expected;
        }

        private boolean areAlike(Bytes expected, Bytes actual) {
            return expected.equals(actual)
                    || SubmittedCommands.isResultWithheld(expected)
                    || SubmittedCommands.isResultWithheld(actual)
                    || (SideBySide.isRejection(expected) && SideBySide.isRejection(actual))
                    || world.log.areReadAlike(expected, actual);
        }

        @Override
        public StateSnapshot prepareSnapshot() {
            return sessions.stateMachine().prepareSnapshot();
        }

        @Override
        public void restore(long position, InputStream in) throws IOException {
            try {
                sessions.stateMachine().restore(position, in);
            } catch (ConsensusException e) {
                boolean isTooNew = opened.code == Code.OLD
                        && !world.commands.versions().canOldCodeLoadNewSnapshots()
                        && e.error() instanceof ConsensusError.Invalid;
                if (!isTooNew) {
                    throw e;
                }
                // The new code has declared that an old replica stops here, until it is upgraded.
                rollout.upgradeNow(id());
                throw host.crash();
            }
        }

        @Override
        public void close() {}
    }
}
