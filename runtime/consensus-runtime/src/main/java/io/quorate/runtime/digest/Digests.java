package io.quorate.runtime.digest;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.CanonicalState;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.OperationProgress;
import io.quorate.api.Progress;
import io.quorate.api.StateComparison;
import io.quorate.api.StateComparison.Result;
import io.quorate.api.StateComparison.Verdict;
import io.quorate.api.StateMachine;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.api.VersionedStateMachine;
import io.quorate.api.internal.SpoolFolder;
import io.quorate.runtime.digest.DigestMessages.Answer;
import io.quorate.runtime.digest.DigestMessages.Report;
import io.quorate.runtime.digest.DigestMessages.Request;
import io.quorate.runtime.digest.DigestMessages.Stage;
import io.quorate.runtime.host.ApplyLane;
import io.quorate.runtime.host.NodeBudget;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.support.OpenResults;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of a group that compares an application's replicas. Any replica can collect the members' samples at one
 * position, judge them ({@link Verdicts}), and report to all. A replica that has diverged stops, and leaves a
 * {@link DivergenceMark}. Nothing is written to the log, and no engine is woken.
 */
public final class Digests implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Digests.class);

    /**
     * The other parts of the group.
     *
     * @param context with the application's own state machine
     * @param state that state machine with its sessions
     * @param applyLane the engine's, if it offers one; is not called before {@link #start}
     * @param interval as {@link io.quorate.api.ReplicaBuilder#digestInterval}
     * @param status is not called before {@link #start}
     * @param snapshot of the snapshot that the engine is taking; is not called before {@link #start}
     * @param stop stops the replica
     */
    public record Parts(
            EngineContext context,
            StateMachine state,
            SpoolFolder spools,
            Lanes lanes,
            PeerCalls calls,
            Supplier<Optional<ApplyLane>> applyLane,
            Duration interval,
            Supplier<EngineStatus> status,
            Supplier<Optional<OperationProgress>> snapshot,
            Consumer<ConsensusError> stop) {}

    private final Parts group;
    private final NodeId self;
    private final DivergenceMark mark;
    private final StateReader reader;
    private final Samples samples;
    private final Rounds rounds;
    private final Findings findings;
    private final DigestSchedule schedule;
    private final ObservedStateMachine machine;
    private final SharedRun<StateComparison> comparisons = new SharedRun<>(this::compareNow);
    private final OpenResults results = new OpenResults();
    private volatile ConsensusError.@Nullable Diverged divergence;

    /**
     * Creates the part, without starting it.
     *
     * @param row a row of the library that the state's digest may include, and that replicas need not have alike; empty
     *     bytes for none
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Diverged} if this replica has diverged
     *     before
     */
    public Digests(Parts group, Supplier<Bytes> row) {
        EngineContext context = group.context;
        this.mark = DivergenceMark.in(context.storage(), context.group());
        Optional<ConsensusError.Diverged> earlier = mark.read();
        if (earlier.isPresent()) {
            throw earlier.get().asException();
        }
        boolean isHosted = context.host().isPresent();
        this.group = group;
        this.self = context.self();
        this.reader = new StateReader(
                context.stateMachine(),
                group.lanes,
                group.spools,
                NodeBudget.of(context).newProgress(OperationProgress.Kind.DIGEST));
        int version =
                context.stateMachine() instanceof VersionedStateMachine versioned ? versioned.stateMachineVersion() : 0;
        this.samples = new Samples(
                () -> Sample.versionOf(version, row.get()),
                group.state.lastApplied(),
                context.stateMachine() instanceof AbstractTypedStateMachine,
                reader,
                group.lanes::nanoTime);
        this.rounds = new Rounds(
                group.calls,
                group.lanes,
                samples,
                () -> group.status.get().decided(),
                context.seed() + ((long) self.value() << Integer.SIZE));
        this.findings = new Findings(
                "node " + self + (isHosted ? ", group " + context.group() : ""),
                !isHosted,
                context.stateMachine() instanceof CanonicalState);
        this.schedule = new DigestSchedule(
                new Comparisons(), samples, reader, group.lanes, NodeBudget.of(context), group.interval, isHosted);
        this.machine = new ObservedStateMachine(group.state, samples, reader, schedule, group.spools);
    }

    /** The SHA-256 of a state's canonical form. The caller has exclusive use of the state. */
    public static Bytes hashOf(CanonicalState state) throws IOException {
        return new StateHash(true).of(out -> CanonicalState.write(state, out)).digest();
    }

    /** The state machine for the engine. */
    public StateMachine stateMachine() {
        return machine;
    }

    /**
     * Starts to answer peers, and to compare.
     *
     * @param snapshotBytes the size of the stored snapshot, or 0
     */
    public void start(long snapshotBytes) {
        reader.expectAtLeast(snapshotBytes);
        group.calls.serve(DigestMessages.SAMPLE, (from, request) -> answer(request));
        group.calls.serve(DigestMessages.REPORT, (from, report) -> accept(Report.decode(report)));
        group.calls.serve(
                DigestMessages.PROGRESS,
                (from, request) -> CompletableFuture.completedStage(DigestMessages.encode(ownWork())));
        new DifferingTables(group.calls).serve(reader::checksums);
        schedule.start();
    }

    /** Compares all members, at a position that is not before that of any of their states now. */
    public CompletionStage<StateComparison> compare() {
        return onLoop(() -> comparisons.isRunning()
                ? rounds.furthest(members()).thenCompose(this::join)
                : comparisons.request(earlier -> false));
    }

    /**
     * Compares some members of an idle group at this replica's position. Nobody is told the result, and no replica
     * stops for it.
     *
     * @return completes with an empty value if one of them has given no sample of that position. Fails with an
     *     {@link IllegalStateException} if a state machine has thrown while it wrote its state
     */
    public CompletionStage<Optional<StateComparison>> compareIdle(Set<NodeId> members) {
        return onLoop(() -> rounds.ofIdleStates(members).thenCompose(outcome -> {
            for (NodeId member : members) {
                Optional<Sample> sample = outcome.sampleOf(member);
                if (sample.isEmpty()) {
                    return CompletableFuture.completedStage(Optional.empty());
                }
                if (sample.get().isUnreadable()) {
                    throw new IllegalStateException(
                            "node " + member + ": " + sample.get().problem());
                }
            }
            return withTables(verdicts(outcome).comparison()).thenApply(Optional::of);
        }));
    }

    /** What has kept a member out of the running comparison may be over, so only a yes is shared. */
    private CompletionStage<StateComparison> join(long position) {
        return comparisons.request(running -> running.isEqual() && running.position() >= position);
    }

    private CompletionStage<StateComparison> compareNow() {
        return rounds.ofStates(members()).thenCompose(this::report);
    }

    /** Of this replica's comparison, or else of its digest for another's. Never blocks. */
    public Optional<OperationProgress> progress() {
        return rounds.progress().or(reader::progress);
    }

    /** What a request for the state waits for. */
    private OperationProgress ownWork() {
        Optional<OperationProgress> snapshot = group.snapshot.get();
        return reader.progress()
                .map(own -> Progress.behind(own, Progress.WAITS_FOR_THREAD, ticksOf(snapshot)))
                .or(() -> snapshot)
                .orElseGet(() -> new OperationProgress(OperationProgress.Kind.DIGEST, Progress.WAITS_FOR_STATE, 0, 0));
    }

    /** Lets a snapshot that waits for a lane advance with the hashing of this replica's state. */
    public OperationProgress behindHashing(OperationProgress snapshot) {
        long ticks = ticksOf(reader.progress());
        return Progress.behind(
                Progress.behind(snapshot, Progress.WAITS_FOR_STATE, ticks), Progress.WAITS_FOR_THREAD, ticks);
    }

    private static long ticksOf(Optional<OperationProgress> work) {
        return work.map(OperationProgress::ticks).orElse(0L);
    }

    /** The position of the state. It moves before a command's result is known. */
    public long position() {
        return samples.position();
    }

    /** Never blocks. */
    public List<Concern> concerns() {
        return findings.concerns(group.status.get().membership());
    }

    /** Begins work on the loop lane. Its result fails if the group is closed first. */
    private <T> CompletionStage<T> onLoop(Supplier<CompletionStage<T>> work) {
        CompletableFuture<T> result = results.add(new CompletableFuture<>());
        CompletableFuture.completedFuture(work)
                .thenComposeAsync(Supplier::get, group.lanes::loop)
                .whenComplete((value, failure) -> {
                    if (failure == null) {
                        result.complete(value);
                    } else {
                        result.completeExceptionally(failure);
                    }
                });
        return result;
    }

    private List<NodeId> members() {
        // A replica that is not a member answers too, so that its timers end.
        return Stream.concat(
                        Stream.of(self),
                        group.status.get().membership().members().stream().map(Member::id))
                .distinct()
                .toList();
    }

    private Verdicts verdicts(Round.Outcome outcome) {
        return new Verdicts(outcome, group.status.get().membership());
    }

    /** Judges a round, and completes once the members that have answered know the result. */
    private CompletionStage<StateComparison> report(Round.Outcome outcome) {
        StateComparison comparison = findings.withStopped(
                verdicts(outcome).comparison(), outcome.answers().keySet());
        rounds.onCompared(comparison.position());
        return withTables(comparison).thenCompose(named -> report(outcome, named));
    }

    private CompletionStage<StateComparison> withTables(StateComparison comparison) {
        return group.context.stateMachine() instanceof TransactionalStateMachine
                ? new DifferingTables(group.calls).addTo(comparison)
                : CompletableFuture.completedStage(comparison);
    }

    private CompletionStage<StateComparison> report(Round.Outcome outcome, StateComparison comparison) {
        Set<NodeId> answering = outcome.answers().keySet();
        Bytes report = new Report(outcome.request().round(), comparison).encode();
        return CompletableFuture.allOf(answering.stream()
                        .map(member -> group.calls.call(member, DigestMessages.REPORT, report, Round.CALL_TIMEOUT))
                        .toArray(CompletableFuture<?>[]::new))
                .handle((done, lost) -> Verdicts.forCaller(comparison));
    }

    private CompletionStage<Bytes> answer(Bytes request) {
        Optional<ConsensusError> failure =
                Optional.<ConsensusError>ofNullable(divergence).or(group.status.get()::failure);
        if (failure.isPresent()) {
            throw failure.get().asException();
        }
        Answer answer = samples.answer(Request.decode(request));
        if (answer.stage() == Stage.WORKING && samples.isWaiting() && reader.isFree()) {
            group.applyLane
                    .get()
                    .ifPresentOrElse(
                            lane -> lane.runIfIdle(machine::sample),
                            () -> samples.decline("its engine cannot read a state that gets no commands"));
        }
        return CompletableFuture.completedStage(answer.encode());
    }

    private CompletionStage<Bytes> accept(Report report) {
        StateComparison comparison = report.comparison();
        findings.add(comparison, group.status.get().membership());
        for (Result result : comparison.members()) {
            if (result.node().equals(self)
                    && result.verdict() == Verdict.DIVERGED
                    && divergence == null
                    && samples.gave(report.round(), result.digest())) {
                ConsensusError.Diverged found =
                        new ConsensusError.Diverged(comparison.position(), result.digest(), majorityOf(comparison));
                divergence = found;
                schedule.stop();
                return CompletableFuture.supplyAsync(() -> stopFor(found), group.lanes::storage);
            }
        }
        return CompletableFuture.completedStage(Bytes.EMPTY);
    }

    private static Bytes majorityOf(StateComparison comparison) {
        return comparison.members().stream()
                .filter(result -> result.verdict() == Verdict.EQUAL)
                .map(Result::digest)
                .findFirst()
                .orElse(Bytes.EMPTY);
    }

    private Bytes stopFor(ConsensusError.Diverged found) {
        try {
            mark.set(found);
        } catch (IOException | RuntimeException e) {
            LOG.error("node {} cannot record that it has diverged", self, e);
        }
        group.stop.accept(found);
        return Bytes.EMPTY;
    }

    /** Stops reading the state. The group's lanes are closed afterwards. */
    @Override
    public void close() {

        schedule.stop();
        reader.close();
        results.failAll(new ConsensusError.Closed());
    }

    private final class Comparisons implements DigestSchedule.Comparisons {
        @Override
        public EngineStatus status() {
            return group.status.get();
        }

        @Override
        public CompletionStage<Boolean> compareRejections() {
            return rounds.ofRejections(members()).thenApply(outcome -> {
                boolean differ = verdicts(outcome).doRejectionsDiffer();
                if (!differ) {
                    rounds.onCompared(outcome.request().position());
                }
                return differ;
            });
        }

        @Override
        public CompletionStage<?> compareStates() {
            return compare();
        }
    }
}
