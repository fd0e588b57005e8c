package io.quorate.testkit.sim;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.runtime.host.HostedEngine;
import io.quorate.testkit.history.RegisterHistory;
import io.quorate.testkit.sim.Trace.What;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The simulated clients. Each runs one operation after the other, at the node that it believes to lead or at any other,
 * and reports the outcome to the oracle. If its node dies, the outcome is unknown.
 */
final class SimWorkload {

    private static final long READ_NANOS = 2_000_000;
    private static final double READ_SHARE_MIN = 0.5;

    private final World world;
    private final SimCluster cluster;
    private final Oracle oracle;
    private final SimRandom random;
    private final long thinkNanos;
    private final boolean readsUnderLeases;
    private final boolean isFar;
    private final double readShare;
    private final List<Client> clients = new ArrayList<>();
    private final RegisterHistory history = new RegisterHistory();
    private boolean closing;
    private long decidedSinceClosing;

    SimWorkload(World world, SimCluster cluster, Oracle oracle, SimOptions options) {
        this.world = world;
        this.cluster = cluster;
        this.oracle = oracle;
        this.random = world.random.split("clients");
        this.thinkNanos = world.swarm.clients * 1_000_000_000L / options.operationsPerSecond();
        this.readsUnderLeases = options.leases();
        this.isFar = world.swarm.reportedRoundTripNanos > 0;
        this.readShare =
                readsUnderLeases || isFar ? Math.max(READ_SHARE_MIN, world.swarm.readShare) : world.swarm.readShare;
        for (int i = 0; i < world.swarm.clients; i++) {
            clients.add(new Client());
        }
    }

    /** All operations of the clients, with the values that they read. */
    RegisterHistory history() {
        return history;
    }

    void start() {
        for (Client client : clients) {
            client.think();
        }
    }

    /** Lets the clients stop as soon as one more command is decided. */
    void close() {
        closing = true;
        decidedSinceClosing = 0;
    }

    /** Whether a command was decided since the last {@link #close}, and no client waits. */
    boolean isDone() {
        for (Client client : clients) {
            if (client.process != null) {
                return false;
            }
        }
        return decidedSinceClosing > 0;
    }

    /**
     * Like {@link #close}, but also restarts the clients that have already stopped, so that they get one more command
     * decided after a second round of faults.
     */
    void closeAgain() {
        close();
        for (Client client : clients) {
            if (client.stopped) {
                client.stopped = false;
                client.think();
            }
        }
    }

    /** Proposes a command whose outcome no client waits for. */
    void proposeUnwatched(SimProcess at) {
        ConsensusEngine engine = at.engineInUse();
        if (engine != null) {
            engine.propose(command(beginUnwatched(), Integer.BYTES));
        }
    }

    /** Registers a write whose outcome no simulated client waits for, and returns its operation number. */
    int beginUnwatched() {
        int operation = oracle.invoke();
        history.write(Registers.of(operation), Registers.value(operation));
        oracle.leaveOpen(operation);
        return operation;
    }

    Bytes command(int operation, int bytes) {
        ApplicationCheck application = world.application;
        return application == null ? Oracle.command(operation, bytes) : application.command(operation);
    }

    void died(SimProcess process) {
        for (Client client : clients) {
            if (client.process == process) {
                client.lose();
            }
        }
    }

    private final class Client {

        private int target;
        private int operation;
        private int inHistory;
        private @Nullable SimProcess process;
        private boolean stopped;

        void think() {
            if (closing && decidedSinceClosing > 0) {
                stopped = true;
                return;
            }
            world.timeline.after(random.exponential(thinkNanos), this::act);
        }

        private void act() {
            boolean elsewhere = random.chance(0.2);
            int other = random.below(cluster.size());
            boolean reads = random.chance(readShare) && !closing;
            boolean snapshots = random.chance(world.swarm.snapshotShare) && !closing;
            int bytes = (int) random.between(4, world.swarm.commandBytesMax);
            if (elsewhere || cluster.node(target).process() == null) {
                target = other;
            }
            SimProcess at = cluster.node(target).process();
            ConsensusEngine engine = at == null ? null : at.engineInUse();
            if (at == null || engine == null || at.isPaused()) {
                think();
            } else {
                process = at;
                at.run(() -> request(engine, at, reads, bytes));
                if (snapshots && !at.isDead()) {
                    at.run(() -> at.takeSnapshot());
                }
            }
        }

        private void request(ConsensusEngine engine, SimProcess at, boolean reads, int bytes) {
            if (reads) {
                read(engine, at);
            } else {
                propose(engine, at, bytes);
            }
        }

        private void propose(ConsensusEngine engine, SimProcess at, int bytes) {
            int number = oracle.invoke();
            operation = number;
            inHistory = history.write(Registers.of(number), Registers.value(number));
            world.trace.record(What.CLIENT, target, number, bytes);
            at.log("is asked for operation ", number);
            if (isFar && engine instanceof HostedEngine hosted) {
                // As if some peer had forwarded the command.
                hosted.onForwardedBy(cluster.node(random.below(cluster.size())).id());
            }
            engine.propose(command(number, bytes)).whenComplete((result, failure) -> {
                if (at.isDead()) {
                    return;
                }
                if (failure != null || result == null) {
                    world.fail("a proposal completed exceptionally", failure);
                } else if (process != at || operation != number) {
                    world.fail("operation " + number + " was answered twice");
                } else {
                    proposed(at, number, result);
                }
            });
        }

        private void proposed(SimProcess at, int number, ProposalResult result) {
            int node = at.id().value() - 1;
            if (result instanceof ProposalResult.Decided decided) {
                at.log("acknowledges operation ", number);
                world.trace.record(What.CLIENT, node, number, decided.position());
                history.wrote(inHistory);
                oracle.acknowledge(node, number, decided.position(), decided.result());
                decidedSinceClosing++;
            } else if (result instanceof ProposalResult.Refused refused) {
                at.log("refuses operation ", number);
                world.trace.record(What.CLIENT, node, number, -1);
                history.refused(inHistory);
                oracle.refuse(node, number);
                follow(refused);
            } else {
                at.log("does not know the outcome of operation ", number);
                world.trace.record(What.CLIENT, node, number, -2);
                oracle.leaveOpen(number);
            }
            process = null;
            think();
        }

        private void read(ConsensusEngine engine, SimProcess at) {
            // A replica may answer its caller as soon as it has decided a command.
            long floor = oracle.lastCommand();
            boolean leased = readsUnderLeases && random.chance(0.7);
            operation = -1;
            int register = Registers.of(history.size());
            int number = history.read(register);
            engine.read(leased ? ReadMode.LEASE : ReadMode.LINEARIZABLE).whenComplete((result, failure) -> {
                if (at.isDead()) {
                    return;
                }
                if (failure != null || result == null) {
                    world.fail("a read completed exceptionally", failure);
                } else {
                    onReadResult(at, floor, register, number, result);
                }
            });
        }

        private void onReadResult(SimProcess at, long floor, int register, int number, ReadResult result) {
            if (result instanceof ReadResult.Ready ready) {
                MachineState state = at.machineState();
                if (readsUnderLeases) {
                    long duration = random.exponential(READ_NANOS);
                    world.timeline.after(duration, () -> completeRead(at, floor, ready, state, register, number));
                    return;
                }
                completeRead(at, floor, ready, state, register, number);
                return;
            }
            world.stats.count(Metric.READS_REFUSED);
            process = null;
            think();
        }

        /**
         * Completes a read. The value read is checked for correctness only if {@code ready} is still valid; otherwise
         * the lease has ended, and the read counts as refused.
         */
        private void completeRead(
                SimProcess at, long floor, ReadResult.Ready ready, MachineState state, int register, int number) {
            if (process != at) {
                return;
            }
            if (at.isPaused()) {
                world.timeline.at(
                        at.node().pausedUntil(), () -> completeRead(at, floor, ready, state, register, number));
                return;
            }
            if (ready.stillValid().getAsBoolean()) {
                history.saw(number, state.registers().get(register));
                oracle.read(at.id().value() - 1, floor, ready.position(), state);
            } else {
                world.stats.count(Metric.READS_REFUSED);
            }
            process = null;
            think();
        }

        private void follow(ProposalResult.Refused refused) {
            if (refused.error() instanceof ConsensusError.NotLeader notLeader) {
                NodeId hint = notLeader.leader().map(Member::id).orElse(null);
                target = hint == null ? random.below(cluster.size()) : hint.value() - 1;
            }
        }

        private void lose() {
            if (operation >= 0) {
                oracle.leaveOpen(operation);
            }
            process = null;
            think();
        }
    }
}
