package io.quorate.simulation.groups;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.api.Positioned;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.group.OpenGroup;
import io.quorate.runtime.position.ReplicaPositions;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.submit.FeedReaders;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Uses one open replica, with pauses in which the group may sleep. Group 1 is busy, to fill the log. */
final class ReplicaClient {
    private static final int BUSY_GROUP = 1;
    private static final long STALE_MILLIS = 200;

    /** The bound of a stale read, by the slowest clock, and the ticks that a core may postpone. */
    private static final long STALE_MILLIS_MAX = 2 * STALE_MILLIS;

    private final GroupWorld world;
    private final SimHost host;
    private final GroupPlan plan;
    private final OpenGroup group;
    private final Ledger.State state;
    private final NodeTransport transport;
    private final SimRandom random;
    private FeedReaders<Integer>.Reader reader;
    private int pending;
    private boolean hasLastWrite;

    ReplicaClient(
            GroupWorld world,
            SimHost host,
            GroupPlan plan,
            OpenGroup group,
            Ledger.State state,
            NodeTransport transport,
            SimRandom random) {
        this.world = world;
        this.host = host;
        this.plan = plan;
        this.group = group;
        this.state = state;
        this.transport = transport;
        this.random = random;
    }

    int number() {
        return plan.number;
    }

    OpenGroup group() {
        return group;
    }

    /** Throws the error of a replica that has failed. */
    void act() {
        group.engine().status().failure().ifPresent(error -> {
            // This state machine fails only if the log cannot store a marker of the
            // sessions.
            throw (error instanceof ConsensusError.ApplyFailed
                            ? new ConsensusError.StorageFailed(error.message())
                            : error)
                    .asException();
        });
        if (!state.isCertain()) {
            return;
        }
        follow();
        hasLastWrite &= world.isAsking();
        if (world.isAsking() && !hasLastWrite && pending == 0) {
            write();
        } else if (!host.haveFaultsStopped() && random.chance(plan.number == BUSY_GROUP ? 0.5 : 0.04)) {
            if (group.isAsleep()) {
                world.count("wake-ups");
            }
            request(random.below(40));
        }
    }

    private void follow() {
        if (reader == null || reader.hasFailed() || (!host.haveFaultsStopped() && random.chance(0.02))) {
            if (reader != null) {
                reader.cancel();
            }
            reader = plan.positions.readers().follow(host, group.sessions(), state::count, random);
        }
    }

    private void request(int drawn) {
        if (drawn < 20) {
            write();
        } else if (drawn < 23) {
            readAt(plan.positions);
            readAt(world.anyPositions(random));
        } else if (drawn < 28) {
            read(ReadMode.LEASE);
        } else if (drawn < 32) {
            read(ReadMode.LINEARIZABLE);
        } else if (drawn < 37) {
            readStale();
        } else if (drawn < 39) {
            group.engine().snapshot();
        } else if (plan.number != 0) {
            Group.of(group)
                    .switchable()
                    .changeEngine(EngineChange.to(GroupWorld.ENGINES.get(random.below(GroupWorld.ENGINES.size()))))
                    .thenRun(() -> world.count("engine changes"));
        }
    }

    private void write() {
        Bytes command = plan.ledger.newCommand(plan.number == BUSY_GROUP ? random.below(1_900) : 0);
        pending++;
        (random.chance(0.3) ? submitWithPosition(command) : group.sessions().submit(null, command))
                .whenComplete((result, failure) -> {
                    pending--;
                    if (failure == null && !host.isDead()) {
                        world.count("writes");
                        plan.ledger.onResult(command, state.decodeResult(result));
                        hasLastWrite = world.isAsking();
                    }
                });
    }

    private CompletionStage<Bytes> submitWithPosition(Bytes command) {
        return group.sessions().submitWithPosition(null, command).thenApply(result -> {
            plan.positions.onWritten(state.decodeResult(result.value()).intValue(), result.position());
            return result.value();
        });
    }

    /** Reads at the latest position of a life, which only a replica of that life may accept. */
    private void readAt(LedgerPositions life) {
        Positioned<Integer> latest = life.latest();
        if (latest.value() == 0) {
            return;
        }
        boolean isOwn = life.equals(plan.positions);
        ReplicaPositions positions = group.sessions().positions();
        pending++;
        positions.await(latest.position()).thenAccept(result -> {
            pending--;
            boolean isReady = result instanceof ReadResult.Ready;
            boolean isForeign =
                    result instanceof ReadResult.Refused refused && refused.error() instanceof ConsensusError.Mismatch;
            if (isOwn ? isForeign : isReady) {
                host.fail("node " + host.id() + " mistakes the life of a position, in group " + plan.number);
            } else if (isReady) {
                world.count("reads at positions");
                plan.ledger.onRead(host.id(), latest.value(), state.count());
            } else if (isForeign) {
                world.count("foreign positions");
            }
        });
    }

    private void read(ReadMode mode) {
        int floor = plan.ledger.observed();
        pending++;
        group.sessions().read(mode).thenAccept(result -> {
            pending--;
            if (result instanceof ReadResult.Ready ready && ready.stillValid().getAsBoolean()) {
                plan.ledger.onRead(host.id(), floor, state.count());
            }
        });
    }

    private void readStale() {
        long begun = host.worldMillis();
        group.sessions()
                .read(new ReadMode.Stale(Duration.ofMillis(STALE_MILLIS)))
                .thenAccept(result -> {
                    long silence = begun - transport.receivedMillis(plan.number);
                    // A core does not count the time of a pause.
                    if (result instanceof ReadResult.Ready && silence > STALE_MILLIS_MAX && !host.has(Fault.PAUSE)) {
                        host.fail("node "
                                + host.id()
                                + " serves a stale read of group "
                                + plan.number
                                + " after "
                                + silence
                                + " ms without a message");
                    }
                });
    }

    Optional<String> pendingGoal() {
        EngineStatus status = group.engine().status();
        boolean isLed = status.leader()
                .filter(leader -> plan.isVoter(leader) && world.leads(leader, plan.number))
                .isPresent();
        if (pending > 0 || (world.isAsking() && !hasLastWrite)) {
            return Optional.of("serves a write: " + group.engine().explain());
        }
        if (reader != null && !reader.hasPassed(plan.positions.latest().position())) {
            return Optional.of("has the latest command in its feed");
        }
        return isLed && group.isAsleep() && state.count() == plan.ledger.size()
                ? Optional.empty()
                : Optional.of("sleeps with a leader and "
                        + plan.ledger.size()
                        + " commands, not "
                        + state.count()
                        + ": "
                        + group.engine().explain());
    }
}
