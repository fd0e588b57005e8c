package io.quorate.runtime.session;

import io.quorate.api.Concern;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import io.quorate.runtime.forward.ForwardLink;
import io.quorate.runtime.forward.Run;
import io.quorate.runtime.host.HostedEngine;
import io.quorate.runtime.peer.Founder;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Sends session commands to the leader, be it this node or a peer. Thread-safe. */
final class Route {

    /** How long a {@link View} with a timestamp is reused. */
    private static final long VIEW_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /**
     * What this node knows about the group at one moment.
     *
     * @param leader the leader; this node if none is known, so that the local engine refuses the commands with a reason
     * @param timestamp see {@link PeerClocks#timestamp}
     * @param possibleJumpMillis see {@link PeerClocks#possibleJumpMillis}
     * @param failure why the engine has stopped
     */
    record View(
            long atNanos,
            NodeId leader,
            OptionalLong timestamp,
            long possibleJumpMillis,
            Optional<ConsensusError> failure) {}

    private final NodeId self;
    private final Transport transport;
    private final ConsensusEngine engine;
    private final ForwardLink link;
    private final PeerClocks clocks;
    private final SessionProposer proposer;
    private final IntSupplier keysMax;
    private final TracedCommands traces;
    private volatile @Nullable View view;
    private volatile boolean appliesFirst;

    Route(
            EngineContext context,
            ConsensusEngine engine,
            ForwardLink link,
            PeerClocks clocks,
            SessionProposer proposer,
            IntSupplier keysMax,
            TracedCommands traces) {
        this.traces = traces;
        this.keysMax = keysMax;
        this.self = context.self();
        this.transport = context.transport();
        this.engine = engine;
        this.link = link;
        this.clocks = clocks;
        this.proposer = proposer;
    }

    View view(long nowNanos) {
        View known = view;
        if (known != null
                && known.timestamp.isPresent()
                && nowNanos - known.atNanos < VIEW_NANOS
                && !clocks.hasSteppedSince(known.timestamp.getAsLong())) {
            return known;
        }
        EngineStatus status = engine instanceof HostedEngine hosted ? hosted.lastStatus() : engine.status();
        clocks.poll(status.membership(), nowNanos);
        Optional<ConsensusError> failure = status.health() == EngineStatus.Health.CLOSED
                ? Optional.of(new ConsensusError.Closed())
                : status.failure();
        OptionalLong timestamp = clocks.timestamp(status, nowNanos);
        long jump = timestamp.isEmpty() ? 0 : clocks.possibleJumpMillis(status.membership(), timestamp.getAsLong());
        if (status.leading()) {
            appliesFirst = false;
        }
        View fresh = new View(nowNanos, status.leader().orElse(self), timestamp, jump, failure);
        view = fresh;
        return fresh;
    }

    /** The limit of idempotency keys for a command that is sent now. */
    int keysMax() {
        return keysMax.getAsInt();
    }

    /** As {@link PeerClocks#sessionTimeoutMillis}. */
    long sessionTimeoutMillis(long wantedMillis) {
        return clocks.sessionTimeoutMillis(wantedMillis);
    }

    boolean isLocal(NodeId leader) {
        return leader.equals(self);
    }

    /** Whether the outcome of a request is late enough to ask after it. The local engine always answers. */
    boolean isLate(RetryTimer retry, View now) {
        return !isLocal(now.leader)
                && retry.wasLate(now.leader, now.atNanos)
                && retry.wasLate(now.leader, now.atNanos - 2 * link.roundTripNanos(now.leader));
    }

    /**
     * Sends commands to {@code leader}. If that is this node, {@code callback} gets their outcomes; otherwise the
     * outcomes arrive later, in a message over the {@link ForwardLink}.
     */
    void send(NodeId leader, Run commands, Consumer<Run> callback) {
        if (isLocal(leader)) {
            proposer.relay(commands, callback);
        } else {
            onForwarding();
            link.send(leader, ForwardLink.Kind.COMMAND, commands);
        }
    }

    /** As {@link #send(NodeId, Run, Consumer)}, for commands of which some may be traced. */
    void send(NodeId leader, Run commands, List<TracedCommands.Sent> traced, Consumer<Run> callback) {
        if (traced.isEmpty()) {
            send(leader, commands, callback);
        } else if (isLocal(leader)) {
            traces.onProposed(commands.session(), traced);
            proposer.relay(commands, outcomes -> {
                traces.onOutcomes(outcomes);
                callback.accept(outcomes);
            });
        } else {
            onForwarding();
            link.sendTraced(leader, commands, traces.onForwarded(commands.session(), traced, leader));
        }
    }

    private void onForwarding() {
        boolean isFirst = engine instanceof HostedEngine hosted && hosted.awaitForwarded();
        if (isFirst != appliesFirst) {
            appliesFirst = isFirst;
        }
    }

    /** Whether this replica may apply the commands that it forwards well before the leader's outcomes arrive. */
    boolean appliesFirst() {
        return appliesFirst;
    }

    /**
     * Explains why a command timed out: says so if this node waits to bootstrap its group, or is not a member of it.
     * Otherwise returns {@code refusal}, or a description of the engine's state if that is empty. The refusal is
     * usually the latest one that the {@link Submitter} got, for any of its commands.
     */
    String explain(String refusal) {
        Optional<Concern> waiting = transport instanceof Founder founder ? founder.whyNotFounded() : Optional.empty();
        if (waiting.isPresent()) {
            return waiting.get().message();
        }
        if (!engine.status().membership().contains(self)) {
            return "node " + self + " is not a member of the group";
        }
        return refusal.isEmpty() ? engine.explain() : refusal;
    }
}
