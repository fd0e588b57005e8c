package io.quorate.testkit.submit;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusException;
import io.quorate.api.Membership;
import io.quorate.api.Position;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.StateMachine;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.session.ReplicaSessions;
import io.quorate.support.Burst;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimServer;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One simulated process that runs the real {@link ReplicaSessions}, with a client that submits and reads through them.
 * After the faults have stopped, the client continues until one command has succeeded.
 */
final class SubmittingProcess implements SimServer.Instance {

    private static final long THINK_NANOS = 40_000_000;
    private static final int SUBMITS_AT_ONCE_MAX = 4;
    private static final double BURST_SHARE = 0.5;
    private static final double READ_SHARE = 0.2;
    private static final double POSITION_SHARE = 0.2;

    private final SimHost host;
    private final ReplicaSessions sessions;
    private final Requests requests;
    private final PositionReader reader;
    private final SimRandom random;
    private final AtomicInteger highestApplied = new AtomicInteger();
    private @Nullable ConsensusEngine engine;
    private Predicate<Position> hasRead = latest -> true;
    private int pending;
    private boolean isSatisfied;

    SubmittingProcess(SimHost host, ReplicaSessions sessions, Requests requests, PositionReader reader) {
        this.host = host;
        this.sessions = sessions;
        this.requests = requests;
        this.reader = reader;
        this.random = host.random("client");
    }

    @Override
    public StateMachine machine() {
        return sessions.stateMachine();
    }

    @Override
    public void start(ConsensusEngine started) {
        engine = started;
        sessions.start(started);
        act();
    }

    /** Adds to its goal that another reader has passed the latest position. */
    void alsoAwait(Predicate<Position> hasPassed) {
        hasRead = hasPassed;
    }

    private void act() {
        if (isSatisfied) {
            return;
        }
        host.after(random.exponential(THINK_NANOS), this::act);
        reader.act();
        if (host.haveFaultsStopped()) {
            if (pending == 0 && !isExcused()) {
                submit();
            }
        } else if (random.chance(READ_SHARE)) {
            read();
        } else if (random.chance(BURST_SHARE)) {
            Burst.run(this::submitSeveral);
        } else {
            submitSeveral();
        }
    }

    private void submitSeveral() {
        for (long left = random.between(1, SUBMITS_AT_ONCE_MAX); left > 0; left--) {
            submit();
        }
    }

    private void submit() {
        Requests.Request request = requests.next(random);
        requests.requireOrder(request, highestApplied);
        boolean isLast = host.haveFaultsStopped();
        pending++;
        (isLast || random.chance(POSITION_SHARE)
                        ? submitWithPosition(request)
                        : sessions.submit(request.key(), request.command()))
                .whenComplete((result, failure) -> {
                    pending--;
                    if (failure == null) {
                        requests.onResult(request, result);
                        isSatisfied |= isLast;
                    } else if (FutureFailure.of(failure) instanceof ConsensusException known) {
                        requests.onError(request, known.error());
                    } else {
                        host.fail("request " + request.number() + " fails with " + failure);
                    }
                });
    }

    private CompletionStage<Bytes> submitWithPosition(Requests.Request request) {
        return sessions.submitWithPosition(request.key(), request.command()).thenApply(result -> {
            if (!requests.onPosition(request, result)) {
                host.fail("request " + request.number() + " has the early position " + result.position());
            }
            return result.value();
        });
    }

    private void read() {
        long floor = requests.acknowledged();
        pending++;
        sessions.read(ReadMode.LINEARIZABLE).thenAccept(result -> {
            pending--;
            if (result instanceof ReadResult.Ready && machine().lastApplied() < floor) {
                host.fail("node " + host.id() + " reads a state without the result at position " + floor);
            }
        });
    }

    /**
     * Whether this process cannot be expected to complete a submit: none has succeeded yet, and a node is down for
     * good. In a group that has already applied proposed commands, the first submit needs every member to be up, to
     * confirm that all of them can store sessions.
     */
    private boolean isExcused() {
        return host.isAnyNodeLost() && requests.acknowledged() == 0;
    }

    /** The members as this process knows them; empty unless it runs. */
    Optional<Membership> members() {
        return host.isDead()
                ? Optional.empty()
                : Optional.ofNullable(engine).map(running -> running.status().membership());
    }

    /**
     * Describes what this process must still achieve after the faults have stopped; empty if it is done, is dead, or is
     * not a member.
     */
    Optional<String> pendingGoal(Membership members) {
        boolean isDone = (isSatisfied || isExcused())
                && pending == 0
                && reader.isDone()
                && hasRead.test(requests.latestPosition());
        return host.isDead() || isDone || !members.contains(host.id())
                ? Optional.empty()
                : Optional.of("a submit succeeds at node "
                        + host.id()
                        + ", all its requests complete, and its feed catches up");
    }
}
