package io.quorate.server.status;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.ServingState;
import io.quorate.server.thread.Scheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Decides whether this node reports itself as able to serve clients. All client protocols and health checks use this
 * decision; the checks also ask whether writes work. Thread-safe.
 */
public final class ServingCheck {

    private static final long ELECTION_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final long POLL_MILLIS = 20;

    private final ConsensusEngine engine;
    private final Supplier<Duration> downAfter;
    private final Transport transport;
    private final Scheduler scheduler;

    /** When a check last found this node serving; initially, the time of its start. */
    private volatile long servedNanos;

    /** Whether that check was of an idle namespace, whose next one may come long after it. */
    private volatile boolean wasIdle;

    private volatile boolean hasServed;
    private volatile boolean stopped;

    /** Completes with the state after the present election; complete while nobody waits for one. */
    private CompletableFuture<ServingState> settled = CompletableFuture.completedFuture(ServingState.ELECTING);

    /** @param downAfter how long a peer may be silent before it counts as down; not asked without peers */
    public ServingCheck(
            ConsensusEngine engine, Supplier<Duration> downAfter, Transport transport, Scheduler scheduler) {
        this.engine = engine;
        this.downAfter = downAfter;
        this.transport = transport;
        this.scheduler = scheduler;
        this.servedNanos = scheduler.nanoTime();
    }

    /** Reports {@link ServingState#STOPPED} from now on. */
    public void stop() {
        stopped = true;
    }

    public ServingState state() {
        EngineStatus status = engine.status();
        EngineStatus.Health health = status.health();
        if (stopped || health == EngineStatus.Health.FAILED || health == EngineStatus.Health.CLOSED) {
            return ServingState.STOPPED;
        }
        boolean runs = health == EngineStatus.Health.RUNNING;
        if (runs && !status.membership().contains(status.node())) {
            return ServingState.NOT_A_MEMBER;
        }
        long now = scheduler.nanoTime();
        if (runs
                && (status.leading()
                        || status.leader()
                                .filter(leader -> isInContact(status, leader))
                                .isPresent())) {
            servedNanos = now;
            hasServed = true;
            wasIdle = scheduler.isIdle();
            return status.membership().member(status.node()).orElseThrow().isVoter()
                    ? ServingState.SERVING
                    : ServingState.SERVING_AS_LEARNER;
        }
        if (wasIdle) {
            servedNanos = now;
            wasIdle = false;
        }
        return now - servedNanos < ELECTION_NANOS ? ServingState.ELECTING : ServingState.NO_LEADER;
    }

    /** See {@link KvNode#settledServingState}. */
    public CompletableFuture<ServingState> settledState() {
        ServingState state = state();
        return state == ServingState.ELECTING && hasServed
                ? awaitElection().copy()
                : CompletableFuture.completedFuture(state);
    }

    private synchronized CompletableFuture<ServingState> awaitElection() {
        if (settled.isDone()) {
            // The scheduler drops its tasks when the node stops.
            settled = new CompletableFuture<ServingState>()
                    .completeOnTimeout(ServingState.NO_LEADER, 2 * ELECTION_NANOS, TimeUnit.NANOSECONDS);
            poll(settled);
        }
        return settled;
    }

    private void poll(CompletableFuture<ServingState> outcome) {
        scheduler.after(POLL_MILLIS, () -> {
            ServingState state = state();
            if (state == ServingState.ELECTING) {
                poll(outcome);
            } else {
                outcome.complete(state);
            }
        });
    }

    /**
     * Whether this node is in contact with its leader. Knowing a leader is not enough: a node that starts no elections,
     * such as a learner, keeps naming a leader long after losing contact.
     */
    private boolean isInContact(EngineStatus status, NodeId leader) {
        return status.peers().stream().noneMatch(peer -> peer.id().equals(leader) && isSilent(peer))
                && transport.links().stream()
                        .noneMatch(link -> link.peer().equals(leader) && !link.connected() && link.lostMillis() >= 0);
    }

    private boolean isSilent(EngineStatus.Peer peer) {
        return peer.sinceContactMillis() >= downAfter.get().toMillis();
    }
}
