package io.quorate.runtime.verdict;

import io.quorate.api.Bytes;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.DurableStateMachine;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineStatus;
import io.quorate.api.FailedCommands;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.api.internal.SpoolFolder;
import io.quorate.runtime.digest.DivergenceMark;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.generation.HostedStorage;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.poll.Alarm;
import io.quorate.runtime.session.ReplicaSessions;
import io.quorate.runtime.session.Step;
import io.quorate.runtime.session.Undo;
import io.quorate.runtime.support.Attempt;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica's part in rejecting the steps that fail at every member. Whenever something has happened, it
 * {@linkplain #review reviews} its standing by the rules of a {@link Hearing}. It runs on the group's storage lane,
 * except where a method says otherwise. Internal.
 *
 * <p>Invariant: a report or a verdict is durable before a peer or the state sees it.
 *
 * @hidden
 */
public final class Verdicts implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Verdicts.class);

    /** Beyond twice as many, the older verdicts are forgotten once a snapshot covers them. */
    private static final int VERDICTS_KEPT = 64;

    /** With so many, since snapshots fail, a further failure stops the replica. */
    private static final int VERDICTS_MAX = 1_024;

    private static final long POLL_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long POLL_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    /** How long a report waits for a peer that has had this release when it was last heard. */
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long CONCERN_NANOS = TimeUnit.MINUTES.toNanos(10);

    /**
     * What the replica's group provides. Internal.
     *
     * @param engine is asked only once the replica starts
     * @param spools takes the copies of a state that is loaded
     * @hidden
     */
    public record Parts(
            EngineContext context,
            ReplicaSessions sessions,
            Undo undo,
            Supplier<SwitchableEngine> engine,
            Lanes lanes,
            PeerCalls calls,
            SpoolFolder spools,
            Consumer<ConsensusError> stop) {}

    /**
     * A failure of this run, until it has an outcome.
     *
     * @param members those that a report of it will count at least
     */
    private record Trial(Undo.Failure failure, Verdict proposed, boolean isSure, Membership members, long sinceNanos) {

        Trial among(Membership newer) {
            return new Trial(failure, proposed, isSure, newer, sinceNanos);
        }
    }

    private record Rejection(Verdict verdict, long count, long atNanos) {}

    private final Parts parts;
    private final NodeId self;
    private final Lanes lanes;
    private final Standing standing;
    private final Peers peers;
    private final Alarm alarm;
    private final UndoBudget budget = new UndoBudget();
    private final AtomicBoolean isReviewDue = new AtomicBoolean();

    /** A replica that has stopped at a sure report cannot have applied anything beyond it. */
    private final boolean hasStoppedSure;

    private volatile boolean isRunning;
    private volatile boolean lacksVerdicts;
    private volatile @Nullable Wait wait;
    private volatile @Nullable Rejection lastRejection;

    private volatile @Nullable Trial trial;

    private Step lastLogged = Step.NONE;

    /** The step that was tried once more after a shortage, since a peer had gone on. */
    private Step lastChance = Step.NONE;

    private boolean hasNews;
    private long pollNanos = POLL_NANOS_MIN;
    private long nextPollNanos;

    /** The newest verdict after which a snapshot has begun. */
    private Step compacted;

    /** Guarded by this, as the stored docket is. */
    private boolean isClosed;

    public Verdicts(Parts parts) {
        Docket stored = Docket.read(parts.context.storage(), parts.context.group());
        this.parts = parts;
        this.self = parts.context.self();
        this.lanes = parts.lanes;
        this.standing = new Standing(stored);
        this.hasStoppedSure = stored.isSure;
        this.compacted = stored.newest();
        this.alarm = new Alarm(lanes, this::reviewSoon);
        this.peers = new Peers(parts.calls, this::onLane, () -> standing.known().newest(), new Heard());
        peers.serve(this::testify);
        parts.undo.setHistory(
                (state, position) -> parts.spools.during(() -> {
                    engine().ownHistory()
                            .replay(state, position, standing.permit().docket()::mark);
                    return state;
                }),
                parts.spools);
    }

    /** The state machine for the engine. */
    public StateMachine guard(StateMachine state) {
        return new VerdictGate(state, parts.undo, standing, this::reviewSoon);
    }

    /** Call it once the engine and the calls have started. */
    public void start() {
        engine().addListener(this::onEvent);
        nextPollNanos = lanes.nanoTime();
        isRunning = true;
        dropUncoveredLog();
        if (standing.isHeld() || standing.known().report != null) {
            reviewSoon();
        }
    }

    private void onEvent(EngineEvent event) {
        if (event.kind() == EngineEvent.Kind.MEMBERSHIP_CHANGED) {
            dropUncoveredLog();
        }
        boolean matters =
                event.kind() == EngineEvent.Kind.LEADER_CHANGED || event.kind() == EngineEvent.Kind.MEMBERSHIP_CHANGED;
        if (matters
                && (standing.isHeld() || !standing.permit().docket().verdicts.isEmpty())) {
            onLane(this::onNews);
        }
    }

    private SwitchableEngine engine() {
        return parts.engine.get();
    }

    // ---- any thread ----

    private Testimony testify(NodeId asker, Step newest) {
        // In this order, so that a report which the answer lacks has at least these members.
        EngineStatus status = engine().lastStatus();
        Standing.Permit permit = standing.permit();
        Docket docket = standing.known().since(newest);
        Trial open = trial;
        boolean isCounted =
                permit.failure() == null || docket.report != null || (open != null && open.members.contains(asker));
        boolean runs = status.health() == EngineStatus.Health.RUNNING;
        return new Testimony(
                docket,
                permit.isInformed(),
                runs && isCounted && status.membership().contains(asker),
                status.failure().isPresent());
    }

    /** As {@link io.quorate.api.GroupAdmin#failedCommands}. */
    public FailedCommands failedCommands() {
        Optional<Rejection> last = Optional.ofNullable(lastRejection);
        Optional<Wait> waiting = Optional.ofNullable(currentWait());
        return new FailedCommands(
                last.map(Rejection::count).orElse(0L),
                last.map(each -> each.verdict.failure()),
                waiting.map(each -> each.failed().failure()),
                waiting.map(Wait::nodes).orElse(List.of()));
    }

    /** Whether this replica applies nothing until the group has a verdict. */
    public boolean isAwaited() {
        return standing.awaitsVerdict();
    }

    /** A retry that succeeds causes no review, so only the state's position shows the wait's end. */
    private @Nullable Wait currentWait() {
        Wait last = wait;
        return last != null
                        && last.reason() == Wait.Reason.SHORTAGE
                        && last.failed().step().position() <= standing.position()
                ? null
                : last;
    }

    public List<Concern> concerns() {
        Wait waiting = currentWait();
        Rejection last = lastRejection;
        if (waiting != null) {
            return List.of(waiting.concernOf(self));
        }
        if (lacksVerdicts) {
            return List.of(new Concern(
                    "command-failed",
                    "node "
                            + self
                            + " applies nothing, since its log has commands whose rejections the group has forgotten",
                    "unless it gets a snapshot soon, replace this member",
                    ""));
        }
        if (last == null || lanes.nanoTime() - last.atNanos > CONCERN_NANOS) {
            return List.of();
        }
        return List.of(new Concern(
                "command-rejected",
                "node " + self + " has skipped " + describe(last.verdict),
                "find its stack trace in the log, and mend the code or the caller",
                ""));
    }

    private static String describe(Verdict verdict) {
        return "the command at position %s, which the group has rejected after %s"
                .formatted(verdict.step().position(), Wait.quoted(verdict));
    }

    /**
     * Takes one step towards {@link io.quorate.api.GroupAdmin#rejectCommand}, and completes with whether the command is
     * rejected.
     */
    public CompletionStage<Boolean> force(long position) {
        return CompletableFuture.supplyAsync(() -> forceNow(position), lanes::storage);
    }

    private void reviewSoon() {
        if (isRunning && !isReviewDue.getAndSet(true)) {
            onLane(this::review);
        }
    }

    private void onLane(Runnable task) {
        lanes.storage(() -> Attempt.run(task::run, this::onTrouble));
    }

    // ---- the lane ----

    /** A full disk only postpones a report or a verdict. */
    private void onTrouble(Throwable trouble) {
        ConsensusError error = trouble instanceof ConsensusException known
                ? known.error()
                : new ConsensusError.InvariantBroken(trouble.toString());
        if (error instanceof ConsensusError.DiskFull) {
            alarm.ringWithin(RETRY_NANOS);
        } else if (!(error instanceof ConsensusError.Closed)) {
            stop(error, trouble);
        }
    }

    private void stop(ConsensusError error, @Nullable Throwable cause) {
        if (isRunning) {
            isRunning = false;
            wait = null;
            LOG.error("node {}, group {}: {}", self, parts.context.group(), error.message(), cause);
            parts.stop.accept(error);
        }
    }

    private final class Heard implements Peers.Listener {

        @Override
        public void onHeard() {
            review();
        }

        @Override
        public void onNews(NodeId peer, Step newest) {
            if (isRunning && (needsAnswers() || standing.known().newest().isBefore(newest))) {
                peers.ask(peer, false);
            }
        }
    }

    private void onNews() {
        hasNews = true;
        review();
    }

    private boolean needsAnswers() {
        Standing.Permit permit = standing.permit();
        return permit.failure() != null
                || standing.known().report != null
                || (!permit.isInformed() && standing.isHeld());
    }

    private void review() {
        isReviewDue.set(false);
        // The failure first; see testify.
        Undo.Failure failure = standing.permit().failure();
        EngineStatus status = engine().status();
        if (!isRunning || status.failure().isPresent()) {
            wait = null;
            return;
        }
        if (status.health() != EngineStatus.Health.RUNNING) {
            // Between two engines, the status has no members.
            alarm.ringWithin(POLL_NANOS_MIN);
            return;
        }

        Hearing hearing = new Hearing(status, peers);
        beginTrial(failure, status);
        learn(hearing);
        judge(hearing);
        Step missed = standing.missed();
        if (missed != null) {
            stopAsDiverged(missed);
        }
        if (isRunning) {
            wait = waitIn(hearing);
            lacksVerdicts = !standing.permit().isInformed() && hearing.isBeyond(standing.known());
            standing.setAwaitsVerdict(wait != null && !isBetweenTrials());
            compactIfDue();
            poll(hearing);
        }
    }

    private void beginTrial(Undo.@Nullable Failure failure, EngineStatus status) {
        if (failure == null) {
            trial = null;
            return;
        }
        if (trial != null && trial.failure.equals(failure)) {
            trial = trial.among(status.membership());
            return;
        }
        Step step = failure.step();
        if (!step.equals(lastLogged)) {
            lastLogged = step;
            LOG.warn(
                    "node {}, group {}: the command at position {} has failed, and is undone",
                    self,
                    parts.context.group(),
                    step.position(),
                    failure.thrown());
        }
        long now = lanes.nanoTime();
        boolean isFlood = !failure.isShortage() && budget.spend(failure.nanos(), now);
        long shedUpTo = isFlood ? Math.max(step.position(), status.decided()) : 0;
        boolean isSure =
                hasStoppedSure || step.position() > engine().ownHistory().inheritedPosition();
        trial = new Trial(failure, Verdict.of(step, failure.thrown(), shedUpTo), isSure, status.membership(), now);
        peers.expire();
        hasNews = true;
    }

    /** Takes over the peers' verdicts, and their successes where these let the state go on. */
    private void learn(Hearing hearing) {
        Docket own = standing.known();
        Docket merged = hearing.learn(own);
        boolean isInformed = standing.permit().isInformed();
        boolean informs = !isInformed && hearing.informs(merged);
        boolean hasEndedReport = standing.permit().docket().report != null && merged.report == null;
        boolean hasMoved = own.frontier.isBefore(merged.frontier);
        if (own.newest().isBefore(merged.newest()) || hasEndedReport || (hasMoved && trial != null)) {
            store(merged);
        } else if (hasMoved && !isInformed && !informs) {
            // Nothing here needs to survive a crash.
            standing.setDocket(merged);
        }
        if (informs) {
            standing.onInformed();
        }
    }

    private void judge(Hearing hearing) {
        decideOnTrial(hearing);

        Docket own = standing.known();
        Report report = own.report;
        if (report == null) {
            adoptReport(hearing, own);
            return;
        }
        Report ofPeers = hearing.reportOfPeers(report.step());
        Report merged = ofPeers == null ? report : report.merge(ofPeers);
        if (hearing.confirms(merged)
                && membersPosition(hearing) <= hearing.status().decided()) {
            store(own.withVerdict(merged.verdict()));
            decideOnTrial(hearing);
        } else if (!merged.equals(report)) {
            store(own.withReport(merged, own.isSure));
        }
    }

    /** A newcomer does not try a step whose report does not count it, and promises so in turn. */
    private void adoptReport(Hearing hearing, Docket own) {
        Report pending = hearing.reportOfPeers(own.frontier);
        if (pending != null && !pending.counts(self) && !standing.permit().isInformed()) {
            store(own.withReport(pending, false));
        }
    }

    /** The position of the members' last change. An engine shows it before it is decided. */
    private long membersPosition(Hearing hearing) {
        long offset = engine().generation().map(Generation::versions).orElse(0L);
        return hearing.status().membership().version() - offset;
    }

    /** Ends a trial that has an outcome, or reports its failure if that is allowed. */
    private void decideOnTrial(Hearing hearing) {
        Trial open = trial;
        if (open == null) {
            return;
        }
        Undo.Failure failure = open.failure;
        Step step = failure.step();
        Docket own = standing.known();
        long waitedNanos = lanes.nanoTime() - open.sinceNanos;
        if (own.verdictOf(step) != null || step.position() <= standing.position()) {
            // A peer's snapshot may have passed the step, by a verdict that never came here.
            endTrial();
        } else if (failure.isShortage() && !hearing.isForced(step)) {
            boolean isBehind = step.position() < own.frontier.position();
            if (isBehind && step.equals(lastChance)) {
                stopAt(failure, "a peer has gone on");
            } else if (isBehind || waitedNanos >= Math.max(RETRY_NANOS, failure.nanos())) {
                // What has ended the peer's shortage may have ended this one too.
                lastChance = isBehind ? step : Step.NONE;
                endTrial();
            }
        } else if (step.isBefore(own.frontier)) {
            stopAt(failure, "the command has succeeded at a peer, or here before a restart");
        } else if (own.report == null) {
            report(open, hearing, waitedNanos);
        }
    }

    private void report(Trial open, Hearing hearing, long waitedNanos) {
        Docket own = standing.known();
        Step step = open.failure.step();
        if (!hearing.others(id -> peers.isOlder(id) && !isBeingAsked(id)).isEmpty()) {
            stopAt(open.failure, "no command can be rejected while a member runs an older release");
        } else if (own.verdicts.size() >= VERDICTS_MAX) {
            stopAt(open.failure, "no further command can be rejected until a snapshot succeeds");
        } else if (knowsReleases(hearing, step, waitedNanos)
                && (open.isSure || hearing.outweighsDoubt(step, membersPosition(hearing)))) {
            store(own.withReport(reportOf(open, hearing), open.isSure));
        }
    }

    /** Whether no question to a peer has ended since the latest failure. */
    private boolean isBeingAsked(NodeId peer) {
        return peers.contact(peer) == Peers.Contact.UNKNOWN;
    }

    private void endTrial() {
        trial = null;
        standing.clearFailure();
    }

    /** Beside an older release, a report would keep mended code from applying the command. */
    private boolean knowsReleases(Hearing hearing, Step step, long waitedNanos) {
        Predicate<NodeId> mayBeOlder =
                id -> peers.isUnheard(id) || peers.isOlder(id) || (isBeingAsked(id) && waitedNanos < PATIENCE_NANOS);
        return hearing.others(mayBeOlder).isEmpty() || hearing.reportOfPeers(step) != null;
    }

    private static Report reportOf(Trial open, Hearing hearing) {
        long version = hearing.status().membership().version();
        return new Report(open.proposed, version, hearing.members(), List.of(), false);
    }

    private void stopAt(Undo.Failure failure, String why) {
        String detail = failure.thrown() + "; " + why + ". Remove the cause, and start this replica again";
        stop(new ConsensusError.ApplyFailed(failure.step().position(), detail), failure.thrown());
    }

    private void stopAsDiverged(Step missed) {
        ConsensusError.Diverged error = new ConsensusError.Diverged(missed.position(), Bytes.EMPTY, Bytes.EMPTY);
        DivergenceMark mark = DivergenceMark.in(parts.context.storage(), parts.context.group());
        Attempt.run(() -> mark.set(error), e -> LOG.error("the divergence cannot be recorded", e));
        stop(error, new IllegalStateException("it has applied a command that the group has rejected without it"));
    }

    private synchronized void store(Docket next) {
        if (isClosed) {
            throw new ConsensusError.Closed().asException();
        }
        Step missed = standing.missedOf(next);
        if (missed != null) {
            // A verdict that is stored counts as known to the state after a restart.
            stopAsDiverged(missed);
            throw new ConsensusError.Closed().asException();
        }
        parts.context.storage().putNote(Docket.keyOf(parts.context.group()), next.encode());
        Step awaited = awaitedStep();
        Verdict verdict = next.verdictOf(awaited);
        if (verdict != null && standing.permit().docket().verdictOf(awaited) == null) {
            onRejected(verdict);
        }
        standing.setDocket(next);
        hasNews = true;
    }

    /** The step at which this replica has failed, or which it has reported; else none. */
    private Step awaitedStep() {
        Trial open = trial;
        Report report = standing.permit().docket().report;
        if (open != null) {
            return open.failure.step();
        }
        return report == null ? Step.NONE : report.step();
    }

    private void onRejected(Verdict verdict) {
        LOG.warn("node {}, group {}: skips {}", self, parts.context.group(), describe(verdict));
        Rejection last = lastRejection;
        lastRejection = new Rejection(verdict, last == null ? 1 : last.count + 1, lanes.nanoTime());
        wait = null;
        if (verdict.shedUpTo() > 0) {
            parts.sessions.setShedding(true);
            lanes.loopAfter(budget.pauseNanos(), () -> parts.sessions.setShedding(false));
        }
    }

    private boolean forceNow(long position) {
        Docket own = standing.known();
        Trial open = trial;
        Wait waiting = currentWait();
        if (waiting == null || waiting.failed().step().position() != position) {
            if (own.verdicts.stream().anyMatch(each -> each.step().position() == position)) {
                return true;
            }
            throw invalid("node %s does not wait at position %s%s"
                    .formatted(
                            self,
                            position,
                            waiting == null
                                    ? ""
                                    : ", but at " + waiting.failed().step().position()));
        }
        boolean isOfCommit = own.report == null && open != null && !open.failure.isExact();
        if (isOfCommit || waiting.reason() == Wait.Reason.OLDER) {
            throw invalid(waiting.concernOf(self).message());
        }

        Hearing hearing = new Hearing(engine().status(), peers);
        if (isBetweenTrials() || !hearing.others(this::isBeingAsked).isEmpty()) {
            return false;
        }
        List<NodeId> silent = hearing.silent();
        if (!hearing.isMajority(id -> !silent.contains(id))) {
            throw invalid(
                    "a majority of the voters must have failed at the command, and these nodes are down: " + silent);
        }
        Report report = own.report != null ? own.report : reportOf(Objects.requireNonNull(open), hearing);
        Report forced = report.forcedWithout(silent);
        if (!forced.equals(own.report)) {
            LOG.warn(
                    "node {} is asked to reject the command at position {}, without the nodes {}",
                    self,
                    position,
                    silent);
            store(own.withReport(forced, own.isSure));
            reviewSoon();
        }
        return false;
    }

    private static ConsensusException invalid(String problem) {
        return new ConsensusError.Invalid(problem).asException();
    }

    private boolean isBetweenTrials() {
        return trial == null && standing.known().report == null;
    }

    private @Nullable Wait waitIn(Hearing hearing) {
        Docket own = standing.known();
        Trial open = trial;
        if (own.report != null) {
            List<NodeId> older = hearing.others(peers::isOlder);
            return older.isEmpty()
                    ? new Wait(own.report.verdict(), Wait.Reason.MEMBERS, hearing.awaited(own.report))
                    : new Wait(own.report.verdict(), Wait.Reason.OLDER, older);
        }
        if (open == null) {
            // A shortage lasts while its command is tried again.
            Wait last = currentWait();
            return last != null && last.reason() == Wait.Reason.SHORTAGE ? last : null;
        }
        if (open.failure.isShortage()) {
            return new Wait(open.proposed, Wait.Reason.SHORTAGE, List.of());
        }
        if (open.isSure && hearing.silent().isEmpty()) {
            // Its report is about to be stored.
            return null;
        }
        List<NodeId> silent = hearing.others(id -> peers.testimony(id) == null);
        return !silent.isEmpty()
                ? new Wait(open.proposed, Wait.Reason.MEMBERS, silent)
                : new Wait(open.proposed, Wait.Reason.DOUBT, hearing.doubtful(open.failure.step()));
    }

    /**
     * Takes a snapshot after a verdict, so that the next failure of a state in memory replays little, and so that old
     * verdicts can be forgotten: no peer then gets their commands from this log.
     */
    private void compactIfDue() {
        Docket own = standing.known();
        boolean isInMemory = !(parts.context.stateMachine() instanceof DurableStateMachine);
        if (compacted.isBefore(own.newest())
                && !own.verdicts.isEmpty()
                && own.newest().position() <= standing.position()
                && (isInMemory || own.verdicts.size() > 2 * VERDICTS_KEPT)) {
            compacted = own.newest();
            engine().snapshot().thenAccept(position -> onLane(() -> forgetUpTo(position)));
        }
    }

    private void forgetUpTo(long snapshotPosition) {
        Docket own = standing.known();
        if (own.verdicts.size() > 2 * VERDICTS_KEPT) {
            store(own.keeping(VERDICTS_KEPT, snapshotPosition));
            dropUncoveredLog();
        }
    }

    /**
     * Keeps a new member from getting commands whose verdicts are forgotten. A restart may bring released entries back,
     * so once is not enough. Any thread may call this.
     */
    private void dropUncoveredLog() {
        if (!standing.permit().docket().horizon.equals(Step.NONE)) {
            engine().dropTail();
        }
    }

    /** Asks the peers whose answers are needed, and those that may lack the newest verdict. */
    private void poll(Hearing hearing) {
        Docket own = standing.known();
        boolean needsAll = needsAnswers();
        List<NodeId> due = hearing.witnesses().stream()
                .filter(id -> needsAll || mayLack(id, own))
                .toList();
        long now = lanes.nanoTime();
        if (hasNews || now - nextPollNanos >= 0) {
            for (NodeId id : due) {
                if (hasNews || !peers.isAsked(id)) {
                    peers.ask(id, hasNews || mayLack(id, own));
                }
            }
            pollNanos = hasNews ? POLL_NANOS_MIN : Math.min(POLL_NANOS_MAX, 2 * pollNanos);
            nextPollNanos = now + pollNanos;
            hasNews = false;
        }
        if (needsAll || !due.isEmpty()) {
            alarm.ringWithin(nextPollNanos - now);
        }
    }

    private boolean mayLack(NodeId peer, Docket own) {
        Testimony testimony = peers.testimony(peer);
        return !own.verdicts.isEmpty()
                && !peers.isOlder(peer)
                && (testimony == null || testimony.docket().newest().isBefore(own.newest()));
    }

    /**
     * Records how far the state has come, so that no later run takes a command that has succeeded here for one that has
     * only failed. Call it on any thread, after the engine is closed.
     */
    @Override
    public synchronized void close() {
        boolean wasOpen = !isClosed;
        isClosed = true;
        isRunning = false;
        wait = null;
        Docket last = standing.known();
        if (wasOpen && standing.position() > 0) {
            Attempt.run(() -> storeAtClose(last), e -> LOG.debug("the applied position is not recorded", e));
        }
    }

    private void storeAtClose(Docket last) {
        int key = Docket.keyOf(parts.context.group());
        if (parts.context.storage() instanceof HostedStorage hosted) {
            hosted.putNoteWithoutSync(key, last.encode());
        } else {
            parts.context.storage().putNote(key, last.encode());
        }
    }
}
