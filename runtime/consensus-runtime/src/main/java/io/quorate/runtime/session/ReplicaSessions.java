package io.quorate.runtime.session;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.DurableStateMachine;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineEvent;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.MemberVersions;
import io.quorate.api.NodeId;
import io.quorate.api.Positioned;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.api.SubmitLimits;
import io.quorate.api.Transport;
import io.quorate.api.TransportLimits;
import io.quorate.api.internal.SpoolFolder;
import io.quorate.runtime.admission.AdmissionQueue;
import io.quorate.runtime.admission.PendingLimit;
import io.quorate.runtime.admission.SendWindow;
import io.quorate.runtime.application.ApplicationCode;
import io.quorate.runtime.feed.Feed;
import io.quorate.runtime.feed.FeedFolder;
import io.quorate.runtime.forward.ForwardLink;
import io.quorate.runtime.forward.Run;
import io.quorate.runtime.host.HostedEngine;
import io.quorate.runtime.host.MemoryBudget;
import io.quorate.runtime.host.NodeBudget;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.position.HistoryNames;
import io.quorate.runtime.position.ReplicaPositions;
import io.quorate.support.Recipient;
import io.quorate.support.ReservedGroups;
import io.quorate.support.observe.ObservedCall;
import io.quorate.support.observe.Observers;
import io.quorate.support.session.ClockReadings;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of one replica: the {@link Deduplicator} around its state machine, the {@link Submitter} of its own
 * commands, and the relay for the commands that peers forward. It uses only the given lanes and clock, so the simulator
 * runs it too.
 */
public final class ReplicaSessions implements AutoCloseable {

    /** The parts that can be created only once the engine exists. */
    private record Running(
            ConsensusEngine engine,
            SessionProposer proposer,
            Route route,
            MemoryBudget memory,
            Submitter submitter,
            AdmissionQueue<ProposalResult> proposals,
            ReadRetries reads,
            Versioning versioning) {}

    private final ApplicationCode code = ApplicationCode.ofStartingThread();
    private final EngineContext context;
    private final SubmitLimits limits;
    private final Lanes lanes;
    private final KeyShares keyShares;
    private final ForwardLink link;

    private final Observers observers;
    private final TracedCommands traces;
    private final OwnCommands own;
    private final Deduplicator deduplicator;
    private final PeerClocks clocks;
    private final ReplicaPositions positions;

    /** Empty unless the state machine is a typed one. */
    private final Optional<Undo> undo;

    /**
     * Whether the state machine has kept its state over a restart, but is not a {@link DurableStateMachine}, and so
     * cannot store sessions.
     */
    private final boolean lacksRows;

    private volatile @Nullable Running running;
    private volatile boolean hasSubmitted;

    /** The error for requests between {@link #suspend} and {@link #resume}. */
    private volatile @Nullable ConsensusError suspension;

    private volatile boolean isShedding;

    private @Nullable ConsensusError failure;

    /** The error for all requests, once the replica has failed or is closed. */
    private volatile @Nullable ConsensusError refusal;

    /** Null unless {@link #checkCommandsOver} was called. */
    private volatile @Nullable CodecCalls codecCalls;

    /** Null until a remote caller needs it. */
    private volatile @Nullable CallerRelay callers;

    /**
     * Wraps the state machine of {@code context}, to add sessions to it.
     *
     * @param context its seed must differ between boots, since requests to open a session are numbered from it
     * @param lanes runs the timers; closed by {@link #close}
     * @param wallMillis this node's clock, in milliseconds since 1970
     * @throws ConsensusException with {@link ConsensusError.Invalid} if the state machine has kept its state over a
     *     restart, but not the sessions that belong to that state
     */
    public ReplicaSessions(EngineContext context, SubmitLimits limits, Lanes lanes, LongSupplier wallMillis) {
        this(
                context,
                limits,
                lanes,
                wallMillis,
                DatabaseOwner.NONE,
                () -> List.of(context.cluster() + "-group-" + context.group()));
    }

    /**
     * As the other constructor, with the owner of a state on disk, and a history. Internal.
     *
     * @param historyIds as {@link HistoryNames} takes them
     * @hidden
     */
    public ReplicaSessions(
            EngineContext context,
            SubmitLimits limits,
            Lanes lanes,
            LongSupplier wallMillis,
            DatabaseOwner owner,
            Supplier<List<String>> historyIds) {
        StateMachine state = context.stateMachine();
        SessionRows rows = new SessionRows(state instanceof DurableStateMachine);
        PositionMarker marker = PositionMarker.firstSession(context);
        long applied = code.get(state::lastApplied);
        this.lacksRows = applied > 0 && !(state instanceof DurableStateMachine);
        this.context = context;
        this.limits = limits;
        this.lanes = lanes;
        this.keyShares = new KeyShares(limits.keyLifetime(), lanes::nanoTime);
        this.link = linkOf(context);
        PositionMarker firstBlank = PositionMarker.firstBlank(context);
        this.own = new OwnCommands(link, lanes);
        this.observers = new Observers(context.self().value(), context.group());
        this.traces = new TracedCommands(observers, lanes, limits.timeout());
        this.deduplicator =
                new Deduplicator(state, rows, own, firstBlank::set, new ObservedExecutions(state, observers, traces));
        if (!lanes.hasThreads()) {
            deduplicator.keys().heap().detach();
        }
        StateVersion version = deduplicator.context().own();
        if (lacksRows && version.isDeclared()) {
            throw new ConsensusError.Invalid(
                            "a state machine that declares a version must start empty, or be a DurableStateMachine; this one starts at position "
                                    + applied)
                    .asException();
        }
        this.clocks = new PeerClocks(
                context,
                link,
                new ClockReadings(wallMillis, lanes::nanoTime),
                new Announcements(
                        context.self(), version.number(), deduplicator.keys().heap()::spareBytes, lanes::nanoTime),
                deduplicator::timeMillis,
                lacksRows,
                firstBlank::isSet,
                deduplicator.keys().heap()::isUsed);
        if (wallMillis instanceof ManualClock manual) {
            clocks.follow(manual);
        }
        clocks.announcements().setUpgrades(deduplicator.context().upgrades().id());
        listenToCallers();
        StateMachine withSessions = code.get(() -> wrap(state, rows, deduplicator, marker::set, owner));
        this.undo = state instanceof AbstractTypedStateMachine<?, ?> typed
                ? Optional.of(new Undo(
                        withSessions, typed.commandUndo(), deduplicator.context(), this::discardBatch, lanes::nanoTime))
                : Optional.empty();
        this.positions = new ReplicaPositions(
                code.wrap(undo.isPresent() ? undo.get() : withSessions),
                new HistoryNames(historyIds, lanes::nanoTime),
                lanes,
                limits.timeout(),
                context.limits().pendingReadsMax(),
                deduplicator.context().feed(),
                own);
        if (!owner.equals(DatabaseOwner.NONE)) {
            deduplicator.context().feed().onInitialData();
        }

        if (applied > 0) {
            deduplicator.onPlainCommands();
        }
        if (!deduplicator.isInUse() && marker.isReachedBy(applied)) {
            throw new ConsensusError.Invalid("the state machine starts at position "
                            + applied
                            + " without the sessions of submit. Start with an empty state, which the replica then rebuilds."
                            + " A state that survives restarts must be a DurableStateMachine")
                    .asException();
        }
    }

    /**
     * Sets where large results wait that the heap has no room for. Internal.
     *
     * @hidden
     */
    public void spillResultsTo(SpoolFolder folder) {
        deduplicator.spilled().setFolder(folder);
    }

    private void discardBatch() {
        own.discardBatch();
        deduplicator.context().feed().discardBatch();
    }

    /**
     * Empty unless the state machine is a typed one. Internal.
     *
     * @hidden
     */
    public Optional<Undo> undo() {
        return undo;
    }

    /**
     * Sets whether new commands are refused, after a flood of failing ones. Internal.
     *
     * @hidden
     */
    public void setShedding(boolean sheds) {
        isShedding = sheds;
    }

    /**
     * Never blocks. Internal.
     *
     * @hidden
     */
    public List<Concern> concerns() {
        Running parts = running;
        return parts == null ? List.of() : parts.versioning.concerns();
    }

    /** Why new commands are refused at present; null if they are not. */
    private @Nullable ConsensusError pauseOfCommands() {
        return isShedding ? SkippedSteps.SHED : suspension;
    }

    private void listenToCallers() {
        PositionMarker first = PositionMarker.firstCaller(context);
        if (first.isSet()) {
            clocks.announcements().onCallersBegun();
        }
        deduplicator.callers().setListener(new CallerSessions.Listener() {
            @Override
            public void onInUse(long position) {
                if (position > 0) {
                    first.set(position);
                }
                clocks.announcements().onCallersBegun();
            }

            @Override
            public void onOutcome(long session, long sequence, long position, Bytes outcome) {
                CallerRelay relay = callers;
                if (relay != null) {
                    relay.attempts().onApplied(session, sequence, position, outcome);
                }
            }
        });
    }

    private static ForwardLink linkOf(EngineContext context) {
        Transport transport = context.transport();
        context.limits()
                .checkCommandFits(
                        ForwardLink.ITEM_HEADER_BYTES, "the transport's payloadBytesMax", transport.payloadBytesMax());
        return new ForwardLink(
                new PeerCalls.Route(context.cluster(), context.self(), transport, ReservedGroups.SUBMIT),
                new ForwardLink.Sizes(
                        Math.min(transport.payloadBytesMax(), TransportLimits.CARRIED_BYTES_MAX), Integer.MAX_VALUE));
    }

    /** Adds sessions to a state machine that belongs to no replica, such as the reference of a test. */
    public static StateMachine withSessions(StateMachine state) {
        return new StandaloneState(state).withSessions();
    }

    static StateMachine wrap(
            StateMachine state, SessionRows rows, Deduplicator deduplicator, LongConsumer marker, DatabaseOwner owner) {
        return state instanceof DurableStateMachine durable
                ? new DurableSessions(durable, rows, deduplicator, marker, owner)
                : new MemorySessions(state, deduplicator, marker);
    }

    /** The state machine to give to the engine: the application's, extended by a table of sessions. */
    public StateMachine stateMachine() {
        return positions.stateMachine();
    }

    /**
     * Lets the members check each other's commands while their versions differ. Call it before {@link #start}.
     * Internal.
     *
     * @hidden
     */
    public void checkCommandsOver(PeerCalls calls) {
        CodecCalls created = new CodecCalls(calls, context);
        created.serve(clocks.announcements(), code, lanes);
        codecCalls = created;
    }

    /** Starts to serve commands and reads through {@code engine}. Call it before the transport is started. */
    public void start(ConsensusEngine engine) {
        ReadRetries reads = new ReadRetries(
                engine, lanes, limits.timeout(), context.limits().pendingReadsMax(), () -> suspension);
        Versioning versioning = new Versioning(
                engine, deduplicator, clocks, reads, codecCalls, lanes, limits.timeout(), context.limits());
        SessionProposer proposer =
                new SessionProposer(engine, deduplicator, clocks, versioning.stamper(), lanes::nanoTime);
        Route route = new Route(context, engine, link, clocks, proposer, this::keysMax, traces);
        MemoryBudget memory = NodeBudget.requestsOf(context, lanes);
        running = new Running(
                engine,
                proposer,
                route,
                memory,
                new Submitter(
                        route,
                        lanes,
                        new PendingLimit(context.limits(), memory),
                        new SendWindow(engine),
                        limits.timeout(),
                        context.seed()),
                new AdmissionQueue<>(
                        engine,
                        context.limits(),
                        new PendingLimit(context.limits(), memory),
                        AdmissionQueue.Gate.OPEN,
                        lanes::nanoTime,
                        (result, failure) -> result instanceof ProposalResult.Decided),
                reads,
                versioning);
        own.start(running().submitter);
        positions.start(engine);
        deduplicator.context().feed().start(lanes);
        link.listen(this::onRun);
        engine.addListener(event -> {
            if (event.kind() == EngineEvent.Kind.FAILED) {
                engine.status().failure().ifPresent(this::refuseReaders);
            }
        });
        engine.status().failure().ifPresent(this::refuseReaders);
        // The peers would otherwise go by the room of its last announcement for seconds.
        deduplicator.keys().heap().whenExceeded(() -> clocks.ask(engine.status().membership(), lanes.nanoTime()));
        versioning.start();
    }

    private Running running() {
        return Objects.requireNonNull(running, "the sessions are not started");
    }

    private void onRun(NodeId from, ForwardLink.Kind kind, Run run) {
        switch (kind) {
            case COMMAND -> {
                if (running().engine instanceof HostedEngine hosted) {
                    hosted.onForwardedBy(from);
                }
                running().proposer.relay(run, outcomes -> {
                    traces.onOutcomes(outcomes);
                    link.send(from, ForwardLink.Kind.OUTCOME, outcomes);
                });
            }
            case TRACE -> traces.onReceived(run);
            case OUTCOME -> {
                traces.onOutcomes(run);
                if (CallerIds.isSession(run.session())) {
                    withAttempts(attempts -> attempts.onLeaderOutcomes(run));
                } else {
                    running().submitter.onOutcomes(run);
                }
            }
            case PROBE -> {
                // Only forwarded calls have this kind; submit probes with a command.
            }
            case CLOCK_REQUEST, CLOCK -> {
                boolean isRequest = kind == ForwardLink.Kind.CLOCK_REQUEST;
                clocks.announcements().expect(running().engine.status().membership());
                boolean hadHeardAll = clocks.announcements().hasHeardAll();
                for (Bytes reading : run.bodies()) {
                    clocks.onReading(from, reading, isRequest);
                }
                if (!hadHeardAll && clocks.announcements().hasHeardAll()) {
                    // The first commands have waited for the clocks.
                    running().submitter.flush();
                }
                running().versioning.onReading(isRequest);
            }
        }
    }

    /** As {@link Replica#submit(String, Bytes)}; the key is null if there is none. */
    public void submit(@Nullable String name, Bytes command, Recipient<Bytes> recipient) {
        submit(name, command, recipient, null);
    }

    /**
     * The same for a call that may be observed. Internal.
     *
     * @hidden
     */
    public void submit(
            @Nullable String name, Bytes command, Recipient<Bytes> recipient, @Nullable ObservedCall observed) {
        SessionCommand.Key key = name == null ? null : keyOf(Bytes.utf8(name));
        int version;
        try {
            version = check(key, command);
        } catch (ConsensusException e) {
            recipient.fail(e);
            return;
        }
        send(new Submission(key, command, version, recipient).observedAs(observed));
    }

    /** The same with a stage. */
    public CompletionStage<Bytes> submit(@Nullable String name, Bytes command) {
        return Recipient.stageOf(recipient -> submit(name, command, recipient));
    }

    /** As {@link Replica#submitWithPosition(String, Bytes)}; the key is null if there is none. */
    public void submitWithPosition(@Nullable String name, Bytes command, Recipient<Positioned<Bytes>> recipient) {
        submitWithPosition(name, command, recipient, null);
    }

    /**
     * The same for a call that may be observed. Internal.
     *
     * @hidden
     */
    public void submitWithPosition(
            @Nullable String name,
            Bytes command,
            Recipient<Positioned<Bytes>> recipient,
            @Nullable ObservedCall observed) {
        SessionCommand.Key key = name == null ? null : keyOf(Bytes.utf8(name));
        int version;
        try {
            version = check(key, command);
        } catch (ConsensusException e) {
            recipient.fail(e);
            return;
        }
        send(new Submission(key, command, version, recipient, positions).observedAs(observed));
    }

    /** The same with a stage. */
    public CompletionStage<Positioned<Bytes>> submitWithPosition(@Nullable String key, Bytes command) {
        return Recipient.stageOf(recipient -> submitWithPosition(key, command, recipient));
    }

    /** Returns the version that a command requires, or throws why it cannot be submitted. */
    private int check(SessionCommand.@Nullable Key key, Bytes command) {
        ConsensusError problem = problemOf(key, command);
        if (problem != null) {
            throw problem.asException();
        }
        return deduplicator.context().requiredBy(command);
    }

    /** Submits a command that has passed all checks. */
    CompletionStage<Positioned<Bytes>> submitChecked(
            SessionCommand.@Nullable Key key, Bytes command, int version, @Nullable ObservedCall observed) {
        return Recipient.stageOf(
                recipient -> send(new Submission(key, command, version, recipient, positions).observedAs(observed)));
    }

    private void send(Submission submission) {
        if (submission.lacksPosition()) {
            positions.hurry();
        }
        running().versioning.submit(submission, running().submitter);
    }

    SessionCommand.Key keyOf(Bytes name) {
        return new SessionCommand.Key(limits.keyLifetime().toMillis(), keysMax(), name);
    }

    /** Counts the key for its user. */
    SessionCommand.Key keyOfCaller(String user, String key) {
        return new SessionCommand.Key(
                limits.keyLifetime().toMillis(), keyShares.limitOf(user, keysMax()), CallerIds.key(user, key));
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public CallerRelay callers() {
        CallerRelay known = callers;
        return known == null ? createCallers() : known;
    }

    private synchronized CallerRelay createCallers() {
        CallerRelay relay = callers;
        if (relay != null) {
            return relay;
        }
        Running parts = running();
        CallerAttempts attempts = new CallerAttempts(parts.route, lanes, limits.timeout());
        Optional.ofNullable(refusal).ifPresent(attempts::fail);
        relay = new CallerRelay(
                this,
                deduplicator.callers(),
                parts.route,
                parts.versioning,
                new CallerSupport(parts.engine, deduplicator, clocks, parts.route, parts.versioning.polls()),
                attempts,
                new AdmissionQueue<>(
                        parts.engine,
                        context.limits(),
                        new PendingLimit(context.limits(), parts.memory),
                        new ResultGate(deduplicator.callers()::isRoomShort, lanes),
                        lanes::nanoTime,
                        (applied, failed) -> failed == null && !applied.isPutOff()),
                context.limits());
        callers = relay;
        return relay;
    }

    private void withAttempts(Consumer<CallerAttempts> action) {
        CallerRelay relay = callers;
        if (relay != null) {
            action.accept(relay.attempts());
        }
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public ClientAddresses clientAddresses() {
        return new ClientAddresses(
                running().engine, clocks, running().versioning.polls(), lanes);
    }

    /**
     * Why this replica serves no request that needs the group. Internal.
     *
     * @hidden
     */
    public Optional<ConsensusError> stopReason() {
        return Optional.ofNullable(refusal).or(() -> Optional.ofNullable(suspension));
    }

    /**
     * The boundary to the state machine's code. Internal.
     *
     * @hidden
     */
    public ApplicationCode code() {
        return code;
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public Observers observers() {
        return observers;
    }

    /**
     * The number of remote callers' sessions, as far as this replica has applied the log. Internal.
     *
     * @hidden
     */
    public int callerSessionCount() {
        return deduplicator.callers().count();
    }

    private int keysMax() {
        Announcements heard = clocks.announcements();
        return deduplicator.keys().countMax(limits, heard.keyBytesMin(), heard.hasHeardAll());
    }

    /** Why a command cannot be submitted; null if it can. */
    @Nullable
    ConsensusError problemOf(SessionCommand.@Nullable Key key, Bytes command) {
        if (!hasSubmitted) {
            hasSubmitted = true;
        }
        ConsensusError suspended = pauseOfCommands();
        if (suspended != null) {
            return suspended;
        }
        if (lacksRows) {
            return new ConsensusError.Invalid(
                    "submit needs a state machine that starts empty, or a DurableStateMachine; this one has kept its state over a restart");
        }
        if (key != null && (key.name().isEmpty() || key.name().size() > SubmitLimits.KEY_BYTES_MAX)) {
            return new ConsensusError.Invalid("an idempotency key has 1 to "
                    + SubmitLimits.KEY_BYTES_MAX
                    + " bytes, not "
                    + key.name().size());
        }
        int bytesMax = running().versioning.commandBytesMax() - SessionCommand.Call.overhead(key);
        return command.size() > bytesMax
                ? new ConsensusError.TooLarge("a submitted command", command.size(), bytesMax)
                : null;
    }

    /** As {@link Replica#propose}. */
    public CompletionStage<ProposalResult> propose(Bytes command) {
        ConsensusError suspended = pauseOfCommands();
        if (suspended != null) {
            return CompletableFuture.completedFuture(new ProposalResult.Refused(suspended));
        }
        return SessionCommand.isMarked(command)
                ? CompletableFuture.completedFuture(new ProposalResult.Refused(new ConsensusError.Invalid(
                        "commands that begin with " + SessionCommand.MARK.toHex() + " are reserved for sessions")))
                : running().versioning.propose(command, running().proposals);
    }

    /** The size above which every command is refused. */
    public int commandBytesMax() {
        return running().versioning.commandBytesMax();
    }

    /** Whether the state machine declares a version. */
    public boolean hasVersion() {
        return deduplicator.context().own().isDeclared();
    }

    /** As {@link Replica#versions}. */
    public MemberVersions versions() {
        return running().versioning.versions();
    }

    /**
     * As {@link ConsensusEngine#read}, but retries during an election.
     *
     * @param reader gets the result on any thread. It must neither block nor throw
     */
    public void read(ReadMode mode, Consumer<ReadResult> reader) {
        running().reads.read(mode, reader);
    }

    /** The same with a stage. */
    public CompletionStage<ReadResult> read(ReadMode mode) {
        CompletableFuture<ReadResult> result = new CompletableFuture<>();
        read(mode, result::complete);
        return result;
    }

    public ReplicaPositions positions() {
        return positions;
    }

    /**
     * Subscribes to {@link Replica#feed}.
     *
     * @param executor runs the subscriber's methods
     */
    public void subscribe(
            FeedPlace after, Flow.Subscriber<? super FeedEvent<Bytes, Bytes>> subscriber, Executor executor) {
        subscribe(after, null, subscriber, executor);
    }

    /**
     * The same for any reader. Internal.
     *
     * @param remoteName null for a reader in this process
     * @hidden
     */
    public void subscribe(
            FeedPlace after,
            @Nullable String remoteName,
            Flow.Subscriber<? super FeedEvent<Bytes, Bytes>> subscriber,
            Executor executor) {
        Feed.Request request = new Feed.Request(after, remoteName, () -> read(ReadMode.LINEARIZABLE));
        feed().subscribe(request, subscriber, executor, positions);
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public Feed feed() {
        return deduplicator.context().feed();
    }

    /**
     * As {@link Feed#keepIn}. Internal.
     *
     * @hidden
     */
    public void keepFeedIn(FeedFolder folder) {
        feed().keepIn(folder, lanes);
    }

    /**
     * Proposes a no-op command, which the state machine does not see. It may be refused if a member is not known to
     * support such commands.
     */
    public CompletionStage<ProposalResult> proposeBlank() {
        return running().proposer.proposeBlank();
    }

    /**
     * When the first timer is due, as far as this replica has applied the log; {@link Long#MAX_VALUE} if there is none.
     * Internal.
     *
     * @hidden
     */
    public long firstTimerMillis() {
        return deduplicator.context().firstDueMillis();
    }

    /**
     * Fires timers that are due by a {@link ManualClock}, at the leader of a group that has a timer. Internal.
     *
     * @hidden
     */
    public CompletionStage<ProposalResult> fireTimers(ManualClock clock) {
        long now = clock.getAsLong();
        return running()
                .engine
                .propose(new ContextCommand.Fire(new ContextCommand.Stamp(now, now), TimerWatch.FIRED_MAX).encode());
    }

    /** Refuses new commands, and completes when the submitted ones have completed. */
    public CompletionStage<Void> drain() {
        return running().submitter.drain();
    }

    /** The error of the first {@link #fail}. */
    public synchronized Optional<ConsensusError> failure() {
        return Optional.ofNullable(failure);
    }

    /** See {@link Replica#writeProblem}. */
    public Optional<String> writeProblem() {
        ConsensusError suspended = suspension;
        if (suspended != null) {
            return Optional.of(suspended.message());
        }
        if (context.storage().lacksSpace()) {
            return Optional.of(
                    "its log has no space for its next segment; enlarge the disk, or delete other files on it");
        }
        return hasSubmitted ? running().proposer.obstacle() : Optional.empty();
    }

    /** Fails all submitted commands and waiting reads, and all later ones. */
    public void fail(ConsensusError error) {
        synchronized (this) {
            failure = failure == null ? error : failure;
        }
        refuseAll(error);
    }

    /**
     * Fails the pending commands, and until {@link #resume} all requests that need the group. Internal.
     *
     * @hidden
     */
    public void suspend(ConsensusError why) {
        suspension = why;
        running().submitter.giveUp(why);
        withAttempts(attempts -> attempts.giveUp(why));
        positions.suspend(why);
        deduplicator.context().feed().endAll(why);
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public void resume() {
        suspension = null;
        positions.suspend(null);
    }

    private void refuseAll(ConsensusError error) {
        synchronized (this) {
            refusal = refusal == null ? error : refusal;
        }
        withAttempts(attempts -> attempts.fail(error));
        running().submitter.fail(error);
        running().reads.fail(error);
        running().versioning.fail(error);
        traces.close();
        refuseReaders(error);
    }

    private void refuseReaders(ConsensusError error) {
        positions.fail(error);
        deduplicator.context().feed().endAll(error);
    }

    @Override
    public void close() {
        if (running != null) {
            link.close();
            refuseAll(new ConsensusError.Closed());
        }
        deduplicator.keys().heap().detach();
        deduplicator.context().feed().close();
        undo.ifPresent(Undo::close);
        deduplicator.spilled().clear();
        lanes.close();
    }

    /** As {@link ClockReadings#majorityMillis}. Clocks are compared while commands are submitted. */
    public long majorityMillis() {
        return clocks.majorityMillis();
    }
}
