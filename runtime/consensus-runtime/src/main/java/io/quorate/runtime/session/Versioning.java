package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineLimits;
import io.quorate.api.EngineStatus;
import io.quorate.api.MemberVersions;
import io.quorate.api.ProposalResult;
import io.quorate.runtime.admission.AdmissionQueue;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.poll.Polls;
import io.quorate.support.Burst;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a running replica does for a state machine with a version: it announces the version, guards and stamps commands,
 * and fires timers. If no member declares one, none of this sends or writes anything. Thread-safe.
 */
final class Versioning implements ReplicatedContext.Listener {

    private static final Duration POLL_PAUSE = Duration.ofMillis(5);

    private final ConsensusEngine engine;
    private final ReplicatedContext context;
    private final Polls polls;
    private final VersionExchange exchange;
    private final VersionCheck check;

    /** Null if the replica has no calls to its peers. */
    private final @Nullable CodecCheck codecs;

    private final StoreUpgrades upgrades;
    private final Stamper stamper;
    private final TimerWatch timers;
    private final int commandBytesMax;

    Versioning(
            ConsensusEngine engine,
            Deduplicator deduplicator,
            PeerClocks clocks,
            ReadRetries reads,
            @Nullable CodecCalls calls,
            Lanes lanes,
            Duration timeout,
            EngineLimits limits) {
        this.engine = engine;
        this.context = deduplicator.context();
        this.polls = new Polls(lanes, POLL_PAUSE, limits.pendingProposalsMax());
        this.exchange = new VersionExchange(engine, context, clocks, lanes);
        this.check = new VersionCheck(engine, context, clocks, reads, polls, timeout, lanes::nanoTime);
        this.codecs = calls == null
                ? null
                : new CodecCheck(
                        engine,
                        calls,
                        new OtherVersions(clocks, context::versions, lanes.nanoTime()),
                        reads,
                        lanes,
                        timeout);
        this.upgrades = new StoreUpgrades(engine, deduplicator, clocks, lanes);
        this.stamper = new Stamper(engine, deduplicator, clocks, exchange, upgrades, polls, lanes::nanoTime);
        this.timers = new TimerWatch(engine, context, clocks, lanes);
        this.commandBytesMax =
                limits.commandBytesMax() - (context.own().isDeclared() ? ContextCommand.OVERHEAD_BYTES_MAX : 0);
    }

    void start() {
        context.setListener(this);
        engine.addListener(event -> {
            if (event.kind() == EngineEvent.Kind.LEADER_CHANGED
                    || event.kind() == EngineEvent.Kind.ROLE_CHANGED
                    || event.kind() == EngineEvent.Kind.MEMBERSHIP_CHANGED) {
                onGroupChanged();
            }
        });
        onGroupChanged();
    }

    private void onGroupChanged() {
        exchange.onGroupChanged();
        upgrades.review();
        timers.onGroupChanged();
    }

    @Override
    public void onVersions() {
        exchange.onTableChanged();
        upgrades.review();
    }

    @Override
    public void onFirstDue() {
        timers.onFirstDue();
    }

    /** Called when a peer has sent its clock and its announcement. */
    void onReading(boolean isRequest) {
        exchange.onHeard(isRequest);
        upgrades.review();
        timers.onGroupChanged();
    }

    List<Concern> concerns() {
        return upgrades.concerns();
    }

    Stamper stamper() {
        return stamper;
    }

    MemberVersions versions() {
        return exchange.versions();
    }

    /** The size limit of a command, which leaves room for a stamp and a required version. */
    int commandBytesMax() {
        return commandBytesMax;
    }

    /**
     * Passes a command to the submitter, which sends it once all members have the version that it requires, the other
     * versions can decode it, and the group has timers if the command may set one.
     */
    void submit(Submission submission, Submitter submitter) {
        int required = submission.requiredVersion();
        if (!check.isInUse(required)) {
            submission.setHeld(true);
            submitter.submit(submission);
            release(
                    List.of(submission),
                    whenAllowed(required, () -> whenDecodable(submission.command(), CompletableFuture::allOf)),
                    submitter);
            return;
        }
        try {
            if (context.lacksTimersFor(submission.command())) {
                submission.setGate(new TimerGate(submitter));
            }
        } catch (ConsensusException e) {
            submission.fail(e);
            return;
        }
        if (codecs != null && codecs.isNeeded()) {
            submitUnchecked(submission, codecs, submitter);
        } else {
            submitter.submit(submission);
        }
    }

    private static void submitUnchecked(Submission submission, CodecCheck codecs, Submitter submitter) {
        submission.setUnchecked(true);
        submitter.submit(submission);
        if (submission.hasFailed()) {
            return;
        }
        codecs.check(submission.command()).whenComplete((passed, failure) -> {
            if (failure != null) {
                submission.fail(Polls.failureOf(failure));
            }
            submission.setUnchecked(false);
            // The commands of one batch are sent together.
            if (!Burst.atEnd(submitter::flush)) {
                submitter.flush();
            }
        });
    }

    /**
     * Stops commands while the group has no timers. A new group gets them with its first session, so its commands pass
     * without a check.
     */
    private final class TimerGate implements Submission.Gate {
        private final Submitter submitter;

        TimerGate(Submitter submitter) {
            this.submitter = submitter;
        }

        @Override
        public boolean isOpen() {
            return check.isInUse(VersionTable.FIRST);
        }

        @Override
        public void await(List<Submission> held) {
            release(held, check.await(VersionTable.FIRST), submitter);
        }
    }

    /** Lets held commands go on once their check has passed, or fails them. */
    private static void release(List<Submission> held, CompletionStage<?> checked, Submitter submitter) {
        checked.whenComplete((allowed, failure) -> {
            for (Submission submission : held) {
                if (failure != null) {
                    submission.fail(Polls.failureOf(failure));
                }
                submission.setHeld(false);
            }
            submitter.flush();
        });
    }

    /**
     * The version that the members must have for a command in an open session: the required one, and at least the first
     * if the command lacks timers.
     */
    int awaitedBy(Bytes command, int required) {
        return required == 0 && context.lacksTimersFor(command) ? VersionTable.FIRST : required;
    }

    /** Starts an attempt once all members have the version that its command requires. */
    <T> CompletionStage<T> whenAllowed(int required, Supplier<CompletionStage<T>> attempt) {
        return check.isInUse(required) ? attempt.get() : check.await(required).thenCompose(allowed -> attempt.get());
    }

    /** Starts an attempt once the members of other versions have decoded its command. */
    <T> CompletionStage<T> whenDecodable(Bytes command, Supplier<CompletionStage<T>> attempt) {
        return codecs != null && codecs.isNeeded()
                ? codecs.check(command).thenCompose(passed -> attempt.get())
                : attempt.get();
    }

    /** Where commands wait for the members. They fail with {@link #fail}. */
    Polls polls() {
        return polls;
    }

    /** As {@link ConsensusEngine#propose}. The application's codec runs before the queue, on this thread. */
    CompletionStage<ProposalResult> propose(Bytes command, AdmissionQueue<ProposalResult> queue) {
        if (!context.own().isDeclared()) {
            Supplier<CompletionStage<ProposalResult>> attempt = () -> engine.propose(command);
            // The engine refuses a command that is too large, and no message would hold it.
            return queue.pass(
                            command.size(),
                            command.size() > commandBytesMax ? attempt : () -> proposeDecodable(command, attempt))
                    .exceptionally(Stamper::refusalOf);
        }
        int required;
        boolean lacksTimers;
        try {
            if (command.size() > commandBytesMax) {
                throw new ConsensusError.TooLarge("a command", command.size(), commandBytesMax).asException();
            }
            required = context.requiredBy(command);
            lacksTimers = context.lacksTimersFor(command);
        } catch (ConsensusException e) {
            return CompletableFuture.completedStage(Stamper.refusalOf(e));
        }
        return queue.pass(command.size(), () -> proposeGuarded(required, lacksTimers, command))
                .exceptionally(Stamper::refusalOf);
    }

    private CompletionStage<ProposalResult> proposeGuarded(int required, boolean requiresTimers, Bytes command) {
        Bytes guarded = ContextCommand.Requiring.wrap(required, command);
        return whenAllowed(required, () -> proposeDecodable(command, () -> proposeStamped(guarded, requiresTimers)));
    }

    /** Without a leader, a proposal is refused at once instead of waiting for its check. */
    private CompletionStage<ProposalResult> proposeDecodable(
            Bytes command, Supplier<CompletionStage<ProposalResult>> attempt) {
        if (codecs != null && codecs.isNeeded()) {
            EngineStatus status = engine.status();
            if (status.health() == EngineStatus.Health.RUNNING
                    && status.leader().isEmpty()) {
                return CompletableFuture.completedStage(
                        new ProposalResult.Refused(new ConsensusError.NotLeader(Optional.empty())));
            }
        }
        return whenDecodable(command, attempt);
    }

    private CompletionStage<ProposalResult> proposeStamped(Bytes command, boolean requiresTimers) {
        return stamper.proposeAll(List.of(command), requiresTimers).thenApply(results -> results.get(0));
    }

    /** Fails the commands that wait here, and all later ones. */
    void fail(ConsensusError error) {
        polls.fail(error);
        if (codecs != null) {
            codecs.fail(error);
        }
    }
}
