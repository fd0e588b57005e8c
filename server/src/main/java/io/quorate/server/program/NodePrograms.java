package io.quorate.server.program;

import io.quorate.api.Channel;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.api.Envelope;
import io.quorate.api.HostPort;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.ProgramId;
import io.quorate.kv.ProgramMissingException;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.state.ProgramState;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.server.clock.Clocks;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.Replicas;
import io.quorate.server.thread.DaemonThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The programs of a running node.
 *
 * <p>Invariant: a call or a tick is proposed only if every member has told that it can apply it.
 */
public final class NodePrograms implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NodePrograms.class);
    private static final long ROUND_MILLIS = 250;

    /** The time between two rounds once all peers have answered. */
    private static final long SETTLED_ROUND_MILLIS = 1_000;

    /** A call waits so long for members and clocks that this node has not heard yet. */
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private static final long STATUS_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final NodeConfig config;
    private final ProgramState state;
    private final Clocks clocks;
    private final Optional<ConsensusEngine> engine;
    private final ProgramList own;
    private final MemberPrograms members;
    private final Ticker ticker;
    private volatile @Nullable StateUpgrade upgrade;
    private volatile BooleanSupplier peersHaveAnswered = () -> true;
    private Optional<String> logged = Optional.empty();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("programs"));

    /**
     * Owns none of its parts.
     *
     * @param engine absent for a node that runs alone
     */
    public NodePrograms(
            NodeConfig config,
            ProgramState state,
            KvDatabase database,
            Clocks clocks,
            Optional<ConsensusEngine> engine) {
        this.config = config;
        this.state = state;
        this.clocks = clocks;
        this.engine = engine;
        this.own = ProgramList.of(state.available(), !config.allowsDowngrade());
        this.members = new MemberPrograms(state::used);
        this.ticker = new Ticker(database, state::deadlines, clocks::comparedMillis, this::mayTick);
        members.told(config.self(), own);
    }

    /**
     * Begins to tell other nodes of this node's programs, and to ask for theirs.
     *
     * @param group the group of these messages, which is no engine's. Nodes that do not know it
     *     drop them
     */
    public void exchange(Transport transport, int group) {
        ProgramExchange.Sender sender =
                (to, kind, payload) ->
                        transport.send(
                                Channel.MESSAGES,
                                new Envelope(
                                        config.cluster(),
                                        group,
                                        0,
                                        config.self(),
                                        to,
                                        kind,
                                        payload));
        ProgramExchange exchange = new ProgramExchange(sender, own, members);
        peersHaveAnswered = () -> exchange.haveAllAnswered(transport.links());
        transport.listen(group, exchange);
        thread.execute(() -> round(exchange, transport));
    }

    private void round(ProgramExchange exchange, Transport transport) {
        boolean isSettled = exchange.ask(transport.links());
        logComplaint();
        thread.schedule(
                () -> round(exchange, transport),
                isSettled ? SETTLED_ROUND_MILLIS : ROUND_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    /** Begins to delete expired keys whenever this node leads. */
    public void startTicks() {
        ticker.start();
    }

    /** Begins to upgrade the state of {@code store} once this node leads and all members can. */
    public void startUpgrade(VersionedStore store, KvDatabase database) {
        StateUpgrade created = new StateUpgrade(store, database, this::upgradeCommand);
        upgrade = created;
        created.start();
    }

    /** A member that is down may come back with an older build, so all must be up. */
    private Optional<KvCommand.Run> upgradeCommand() {
        Optional<EngineStatus> status = engine.map(ConsensusEngine::status);
        List<NodeId> ids = memberIds(status);
        return status.map(EngineStatus::leading).orElse(true)
                        && members.allHave(VersionedStore.UPGRADE, ids)
                        && peersHaveAnswered.getAsBoolean()
                ? Optional.of(
                        new KvCommand.Run(
                                VersionedStore.UPGRADE, List.of(), config.kvLimits(), ids))
                : Optional.empty();
    }

    private boolean mayTick() {
        Optional<EngineStatus> status = engine.map(ConsensusEngine::status);
        return status.map(EngineStatus::leading).orElse(true)
                && members.allHave(TimeToLive.ID, memberIds(status));
    }

    private List<NodeId> memberIds(Optional<EngineStatus> status) {
        return status.map(known -> known.membership().members().stream().map(Member::id).toList())
                .orElseGet(() -> List.of(config.self()));
    }

    /**
     * The command for the call of a client.
     *
     * @return completes exceptionally with {@link ProgramMissingException} if a member may lack the
     *     program, or with a {@link io.quorate.api.ConsensusException} if the call should be
     *     repeated
     */
    public CompletionStage<KvCommand.Run> command(ProgramCall call) {
        return command(call, System.nanoTime());
    }

    private CompletionStage<KvCommand.Run> command(ProgramCall call, long begun) {
        Optional<EngineStatus> status = engine.map(ConsensusEngine::status);
        if (status.isPresent() && !status.get().leading()) {
            return CompletableFuture.failedStage(refusalOfFollower(call, status.get()));
        }
        List<NodeId> ids = memberIds(status);
        Optional<ProgramId> program = members.common(call.program(), ids);
        if (program.isPresent() && !clocks.awaitsComparison()) {
            return CompletableFuture.completedFuture(
                    new KvCommand.Run(program.get(), call.arguments(), config.kvLimits(), ids));
        }
        boolean mayChange = program.isPresent() || !members.hasHeard(ids);
        if (mayChange && System.nanoTime() - begun < PATIENCE_NANOS) {
            Executor later =
                    CompletableFuture.delayedExecutor(
                            ROUND_MILLIS / 5, TimeUnit.MILLISECONDS, Runnable::run);
            return CompletableFuture.completedFuture(call)
                    .thenComposeAsync(same -> command(same, begun), later);
        }
        return CompletableFuture.failedStage(
                program.isPresent()
                        ? new ConsensusError.Timeout(Duration.ofNanos(PATIENCE_NANOS)).asException()
                        : new ProgramMissingException(members.problem(call.program(), ids)));
    }

    /** A leader of an old build could not say why it refuses the call, so the follower does. */
    private RuntimeException refusalOfFollower(ProgramCall call, EngineStatus status) {
        Optional<NodeId> old = status.leader().filter(members::runsOldBuild);
        return old.isPresent()
                ? new ProgramMissingException(members.problem(call.program(), List.of(old.get())))
                : new ConsensusError.NotLeader(status.leader().flatMap(status.membership()::member))
                        .asException();
    }

    /**
     * Checks that a node that is to join has the programs in use. An older build would skip their
     * calls in the log. If it answers, it must also be able to read an upgraded state; one that is
     * started later stops at the upgrade, or at its first digest.
     *
     * @return completes exceptionally with {@link ProgramMissingException} if it lacks one, or if
     *     programs are in use and it does not answer
     */
    public CompletionStage<Void> checkNewcomer(Member member) {
        boolean mustAnswer = !state.used().isEmpty();
        boolean hasAddress = HostPort.problem(member.clientAddress()).isEmpty();
        if (!mustAnswer && !(hasAddress && isUpgraded())) {
            return CompletableFuture.completedFuture(null);
        }
        if (!hasAddress) {
            return CompletableFuture.failedStage(unheard(member, "give its --client-address"));
        }
        KvConnection connection =
                Replicas.connect(member.clientAddress(), config.clients().asClient());
        return connection
                .call(KvMethod.STATUS, StatusRequest.getDefaultInstance(), STATUS_NANOS)
                .handleAsync(
                        (status, failure) -> {
                            connection.close();
                            if (status != null && status.getNode() == member.id().value()) {
                                admit(member.id(), ProgramList.of(status));
                            } else if (mustAnswer) {
                                throw unheard(
                                        member,
                                        "start it first, as a learner that answers at "
                                                + member.clientAddress());
                            }
                            return null;
                        },
                        thread);
    }

    private boolean isUpgraded() {
        StateUpgrade started = upgrade;
        return started != null && started.isDone();
    }

    private static ProgramMissingException unheard(Member member, String cure) {
        return new ProgramMissingException(
                "the cluster uses programs or deadlines, and node "
                        + member.id()
                        + " must tell that it has them before it joins: "
                        + cure);
    }

    private void admit(NodeId member, ProgramList list) {
        if (isUpgraded() && !list.has(VersionedStore.UPGRADE)) {
            throw new ProgramMissingException(
                    "node "
                            + member
                            + " cannot take the upgraded state of this cluster: start it with this"
                            + " build, and without kv.allow_downgrade");
        }
        List<ProgramId> needed = new ArrayList<>(members.inUse());
        needed.add(TimeToLive.ID);
        for (ProgramId program : needed) {
            if (!list.has(program)) {
                throw new ProgramMissingException(
                        members.problem(member, Optional.of(list), program));
            }
        }
        members.told(member, list);
    }

    /**
     * What this node waits for, as the end of a sentence about it; empty unless it lacks a program
     * that was called.
     */
    public Optional<String> waiting() {
        return state.awaited()
                .map(
                        program ->
                                "waits for "
                                        + program
                                        + ", which the cluster has called: "
                                        + members.cure(program)
                                        + ", and it continues where it stopped");
    }

    /** Logs what this node waits for, and returns whether it waits. */
    public boolean reportWaiting() {
        Optional<String> waiting = waiting();
        waiting.ifPresent(what -> LOG.error("node {} {}", config.self(), what));
        return waiting.isPresent();
    }

    /** Why a program in use cannot be called, if this node lacks it or leads. */
    private Optional<String> complaint() {
        if (state.used().isEmpty()) {
            return Optional.empty();
        }
        List<NodeId> ids =
                memberIds(engine.map(ConsensusEngine::status).filter(EngineStatus::leading));
        String effect =
                members.allHave(TimeToLive.ID, ids)
                        ? "calls of a program are refused"
                        : "calls of programs are refused and keys do not expire";
        return members.inUse().stream()
                .map(ProgramId::name)
                .filter(name -> members.common(name, ids).isEmpty())
                .findFirst()
                .map(name -> effect + ", since " + members.problem(name, ids));
    }

    private void logComplaint() {
        Optional<String> complaint = complaint();
        if (!complaint.equals(logged)) {
            complaint.ifPresent(what -> LOG.warn("{}", what));
            logged = complaint;
        }
    }

    /** Adds to a status the programs of this node, and those that are missing. */
    public StatusReply.Builder addTo(StatusReply.Builder status) {
        complaint()
                .ifPresent(
                        what ->
                                status.setExplanation(status.getExplanation() + "; " + what)
                                        .setProgramProblem(what));
        waiting()
                .ifPresent(
                        what ->
                                status.setHealth("waiting")
                                        .setExplanation(what)
                                        .setProgramProblem("node " + config.self() + " " + what));
        return own.addTo(status);
    }

    @Override
    public void close() {
        ticker.close();
        Optional.ofNullable(upgrade).ifPresent(StateUpgrade::close);
        thread.shutdownNow();
    }
}
