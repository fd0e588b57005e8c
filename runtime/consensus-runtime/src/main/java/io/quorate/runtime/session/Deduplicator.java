package io.quorate.runtime.session;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.DurableStateMachine;
import io.quorate.api.StateMachine;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.support.ShortBatch;
import io.quorate.support.session.SessionTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Applies session commands, so that each submitted command reaches the application's state once.
 *
 * <p>Invariant: the sessions and idempotency keys depend on the applied commands alone, not on their batching, except
 * for which large results are {@linkplain KeptResults kept}. Only the apply thread changes them.
 *
 * <p>A typed state machine in memory receives the {@linkplain SessionCommand.Call calls} of one {@link Run} as one
 * batch. A call with an idempotency key is executed alone, because the next call may have the same key.
 */
final class Deduplicator {

    /** Receives the outcome of each call, on the apply thread. */
    interface Listener {
        void onOutcome(long session, long sequence, Bytes outcome, long position);
    }

    /** The application's state. */
    interface State {
        /**
         * Applies the application's commands, and returns their results. The command with which these reach
         * {@code bytesMax} is the last, and the first one always runs.
         */
        List<Bytes> execute(List<Decision> decisions, long bytesMax);

        /** As {@link #execute}, for commands without a session, which may also all run. */
        default List<Bytes> executePlain(List<Decision> decisions, long bytesMax) {
            return execute(decisions, bytesMax);
        }

        /** Is called when the group gets its first rows, before any later command is executed. */
        default void onFirstRows(long position) {}
    }

    private final SessionRows rows;
    private final Listener listener;
    private final LongConsumer onBlank;
    private final SessionTable sessions = new SessionTable(SessionCommand.WINDOW_SIZE);
    private final IdempotencyKeys keys;
    private final CallerSessions callers;
    private final KeptResults kept;

    /** Whether the rows may be part of the digest, so that they must have every result. */
    private final boolean areRowsCompared;

    private final ReplicatedContext context;
    private final ObservedExecutions executions;

    /**
     * The group's time, which is the latest timestamp of any applied command; 0 until the first session is opened or
     * version is recorded. A copy for other threads to read.
     */
    private volatile long timeMillis;

    /** The limit of the results of the batch that is being applied. */
    private long batchBytesMax;

    private volatile boolean hasPlainCommands;
    private volatile boolean hasOpenedSession;

    /** For a state that belongs to no replica. */
    Deduplicator(StateMachine machine, SessionRows rows, Listener listener, LongConsumer onBlank) {
        this(machine, rows, listener, onBlank, ObservedExecutions.unobserved(machine));
    }

    /** @param onBlank receives the position of each blank command, a no-op that the state machine does not see */
    Deduplicator(
            StateMachine machine,
            SessionRows rows,
            Listener listener,
            LongConsumer onBlank,
            ObservedExecutions executions) {
        this.executions = executions;
        boolean isTyped = machine instanceof AbstractTypedStateMachine<?, ?>;
        this.areRowsCompared = machine instanceof DurableStateMachine && !isTyped;
        this.onBlank = onBlank;
        this.rows = rows;
        this.listener = listener;
        this.kept = new KeptResults(sessions, isTyped);
        this.keys = new IdempotencyKeys(rows, outcome -> !areRowsCompared && kept.mayWithhold(outcome));
        this.callers = new CallerSessions(sessions, rows);
        this.context = new ReplicatedContext(machine, rows, this::timeMillis);
    }

    SpilledResults spilled() {
        return kept.spilled();
    }

    ReplicatedContext context() {
        return context;
    }

    ObservedExecutions executions() {
        return executions;
    }

    CallerSessions callers() {
        return callers;
    }

    /** Whether the state has never had a command or a session. Any thread may call this. */
    boolean isNewGroup() {
        return !hasPlainCommands && !hasOpenedSession;
    }

    IdempotencyKeys keys() {
        return keys;
    }

    /** The group's time; 0 unless {@link #isInUse}. Any thread may call this. */
    long timeMillis() {
        return timeMillis;
    }

    /** Whether a session was ever opened, or a version recorded. Any thread may call this. */
    boolean isInUse() {
        return timeMillis != 0;
    }

    /** Whether the state may contain commands that were proposed without a session. Any thread may call this. */
    boolean hasPlainCommands() {
        return hasPlainCommands;
    }

    /** Records that the state may contain commands that were proposed without a session. */
    void onPlainCommands() {
        if (!hasPlainCommands) {
            hasPlainCommands = true;
        }
    }

    /** Applies decisions, and returns their results, which may be those of a {@link ShortBatch}. */
    List<Bytes> apply(List<Decision> decisions, State state) {
        batchBytesMax = ShortBatch.resultBytesMax();
        List<Bytes> results = ShortBatch.inSteps(decisions, batchBytesMax, rest -> applyPrefix(rest, state));
        kept.onBatchEnd();
        return results;
    }

    /** Applies the first decision, and any following ones that can be executed in the same batch. */
    private List<Bytes> applyPrefix(List<Decision> decisions, State state) {
        Decision first = decisions.get(0);
        if (!SessionCommand.isMarked(first.command())) {
            onPlainCommands();
            List<Decision> plain = decisions.subList(0, SessionCommand.countPlain(decisions));
            return checked(state.executePlain(plain, batchBytesMax), plain, batchBytesMax);
        }
        if (RejectedCommand.isOne(first.command())) {
            RejectedCommand rejected = RejectedCommand.decode(first.command());
            context.skipped().add(first.position(), rejected);
            return List.of(applyWithin(first, rejected.command(), state));
        }
        if (ContextCommand.isOne(first.command())) {
            return List.of(applyToContext(first, state));
        }
        SessionCommand command = SessionCommand.decode(first.command());
        if (command instanceof SessionCommand.Call call) {
            executions.beginCalls(call, decisions);
            List<Bytes> outcomes = call(call, decisions, state);
            executions.endCalls(outcomes);
            for (int i = 0; i < outcomes.size(); i++) {
                long position = decisions.get(i).position();
                if (CallerIds.isSession(call.session())) {
                    callers.onOutcome(call.session(), call.sequence() + i, position, outcomes.get(i));
                } else {
                    listener.onOutcome(call.session(), call.sequence() + i, outcomes.get(i), position);
                }
            }
            return outcomes;
        }
        if (command instanceof SessionCommand.Open open) {
            begin(open.timeMillis(), first.position(), state);
            hasOpenedSession = true;
            return List.of(open(open, first.position()).encode());
        }
        if (command instanceof SessionCommand.OpenForCaller open) {
            begin(open.timeMillis(), first.position(), state);
            return List.of(callers.open(open, first.position()));
        }
        if (command instanceof SessionCommand.CloseForCaller close) {
            return List.of(callers.close(close.session(), first.position()));
        }
        onBlank.accept(first.position());
        return List.of(Bytes.EMPTY);
    }

    /** Applies a {@link ContextCommand}, and returns the result of the command within it, if any. */
    private Bytes applyToContext(Decision decision, State state) {
        ContextCommand command = ContextCommand.decode(decision.command());
        long position = decision.position();
        Invariant.check(
                command instanceof ContextCommand.Announce || context.versions().hasBegun(),
                "position %d uses the group's versions, but the state has lost its session rows",
                position);
        return switch (command) {
            case ContextCommand.Announce announce -> {
                begin(announce.timeMillis(), position, state);
                context.announce(announce, position);
                yield Bytes.EMPTY;
            }
            case ContextCommand.Requiring(int version, Bytes inner) -> {
                context.require(version, position);
                yield applyWithin(decision, inner, state);
            }
            case ContextCommand.Stamped(var stamp, Bytes inner) -> at(stamp, () -> applyWithin(decision, inner, state));
            case ContextCommand.Upgrade(var stamp, Bytes content) ->
                at(stamp, () -> context.upgrade(content, position));
            case ContextCommand.Fire(var stamp, int countMax) ->
                at(stamp, () -> {
                    context.fire(countMax, position);
                    return Bytes.EMPTY;
                });
        };
    }

    private Bytes applyWithin(Decision outer, Bytes command, State state) {
        return applyPrefix(List.of(new Decision(outer.position(), outer.epoch(), command)), state)
                .get(0);
    }

    private Bytes at(ContextCommand.Stamp stamp, Supplier<Bytes> change) {
        advance(stamp.timeMillis());
        context.setLatestMillis(stamp.latestMillis());
        Bytes result = change.get();
        context.setLatestMillis(0);
        return result;
    }

    /** Advances the time for a command that may be the first to leave rows. */
    private void begin(long millis, long position, State state) {
        if (!isInUse()) {
            state.onFirstRows(position);
        }
        advance(Math.max(1, millis));
    }

    private Outcome open(SessionCommand.Open open, long id) {
        return sessions.open(id, open.timeoutMillis(), rows)
                ? new Outcome(Outcome.Kind.OPENED, Bytes.utf8(Long.toString(id)))
                : Outcome.retry("the group has " + SessionTable.SESSIONS_MAX + " sessions");
    }

    private void advance(long millis) {
        sessions.advance(millis, rows);
        keys.expire(sessions.nowMillis());
        if (timeMillis != sessions.nowMillis()) {
            Invariant.check(
                    sessions.nowMillis() > timeMillis,
                    "the group's time goes back from %d to %d",
                    timeMillis,
                    sessions.nowMillis());
            timeMillis = sessions.nowMillis();
            rows.putTime(sessions.nowMillis(), context.needsContext());
        }
    }

    /**
     * Applies {@code call}, which is the command of the first decision. The calls in the next decisions are applied
     * with it if they form one {@link Run}.
     *
     * @return the outcomes of the applied calls, whose sequence numbers are consecutive
     */
    private List<Bytes> call(SessionCommand.Call call, List<Decision> decisions, State state) {
        Decision decision = decisions.get(0);
        // Stop rather than skip the call: skipping it would let this replica diverge from the
        // replicas that still have the sessions.
        Invariant.check(
                isInUse(),
                "position %d uses session %d, but the state has lost its session rows",
                decision.position(),
                call.session());
        advance(call.timeMillis());
        SessionTable.Session session = sessions.renew(call.session(), call.acknowledged(), rows);
        if (session == null) {
            return List.of(Outcome.of(Outcome.Kind.SESSION_EXPIRED).encode());
        }
        kept.makeRoom(session);
        Bytes known = session.outcome(call.sequence());
        if (known != null) {
            return List.of(kept.answer(session, call.sequence(), known));
        }
        if (!sessions.isInWindow(session, call.sequence())) {
            return List.of(Outcome.retry("the command was already acknowledged").encode());
        }
        if (call.isOrdered() && !isNext(call, session)) {
            return List.of(Outcome.of(Outcome.Kind.OUT_OF_ORDER).encode());
        }
        SessionCommand.Key key = call.key();
        List<Bytes> outcomes;
        if (context.skipped().sheds(decision.position()) && !(key != null && keys.contains(key.name()))) {
            outcomes = List.of(Outcome.of(Outcome.Kind.SHED).encode());
        } else if (key == null) {
            outcomes = executeRun(call, decisions.subList(0, runLength(call, session, decisions)), state);
        } else {
            outcomes = List.of(executeOnce(key, SessionCommand.Call.unwrap(decision, key), state));
        }
        List<Bytes> answers = new ArrayList<>(outcomes.size());
        for (Bytes outcome : outcomes) {
            long sequence = call.sequence() + answers.size();
            Bytes stored = kept.add(session, sequence, outcome);
            rows.putOutcome(call.session(), sequence, areRowsCompared ? outcome : stored);
            answers.add(kept.answer(session, sequence, stored));
        }
        return answers;
    }

    private static boolean isNext(SessionCommand.Call call, SessionTable.Session session) {
        long previous = call.sequence() - 1;
        return previous <= session.acknowledged() || session.outcome(previous) != null;
    }

    /**
     * How many calls, starting with {@code first}, can be executed as one batch. The batch ends before a command that
     * is not the next call of the same {@link Run}, was already executed, or has a sequence number outside the range
     * that the session allows.
     */
    private int runLength(SessionCommand.Call first, SessionTable.Session session, List<Decision> decisions) {
        int length = 1;
        while (length < decisions.size()
                && first.isContinuedBy(decisions.get(length).command(), length)
                && session.outcome(first.sequence() + length) == null
                && sessions.isInWindow(session, first.sequence() + length)) {
            length++;
        }
        return length;
    }

    /**
     * Executes the calls of one {@link Run}, which differ only in their sequence numbers and their commands. It ends
     * early if their results are large.
     */
    private List<Bytes> executeRun(SessionCommand.Call first, List<Decision> run, State state) {
        List<Decision> commands = new ArrayList<>(run.size());
        for (Decision decision : run) {
            commands.add(SessionCommand.Call.unwrap(decision, null));
        }
        List<Bytes> outcomes = execute(commands, batchBytesMax, state);
        // Call advance() once for each call that has run; that is already done for the first. Each
        // advance() removes a few expired sessions and idempotency keys, and the resulting state
        // must not depend on batching.
        for (int i = 1; i < outcomes.size(); i++) {
            advance(first.timeMillis());
        }
        return outcomes;
    }

    private Bytes executeOnce(SessionCommand.Key key, Decision decision, State state) {
        return keys.executeOnce(
                key,
                decision.command(),
                sessions.nowMillis(),
                () -> execute(List.of(decision), batchBytesMax, state).get(0));
    }

    /** Executes the application's commands, and returns their encoded outcomes. */
    private static List<Bytes> execute(List<Decision> decisions, long bytesMax, State state) {
        List<Bytes> outcomes = new ArrayList<>(decisions.size());
        for (Bytes result : checked(state.execute(decisions, bytesMax), decisions, bytesMax)) {
            outcomes.add(Outcome.applied(result).encode());
        }
        return outcomes;
    }

    private static List<Bytes> checked(List<Bytes> results, List<Decision> decisions, long bytesMax) {
        boolean hasEndedEarly = !results.isEmpty()
                && results.size() < decisions.size()
                && ShortBatch.reaches(ShortBatch.bytesOf(results), bytesMax);
        Invariant.check(
                results.size() == decisions.size() || hasEndedEarly,
                "the state machine returned %d results for %d decisions from position %d on",
                results.size(),
                decisions.size(),
                decisions.get(0).position());
        return results;
    }

    /** Captures all tables as {@link SessionRows}, for a snapshot. Another thread may iterate over the result later. */
    Iterable<Map.Entry<Bytes, Bytes>> captureRows() {
        List<Map.Entry<Bytes, Bytes>> captured = new ArrayList<>();
        captured.add(Map.entry(SessionRows.TIME_KEY, rows.timeRow(sessions.nowMillis(), context.needsContext())));
        for (SessionTable.Session session : sessions.sessions()) {
            captured.add(Map.entry(SessionRows.sessionKey(session.id()), session.encode()));
            session.forEachOutcome((outcome, sequence) ->
                    captured.add(Map.entry(SessionRows.outcomeKey(session.id(), sequence), outcome)));
        }
        // There may be millions of keys and timers, so they are encoded later, off the apply
        // thread.
        List<byte[]> usedKeys = keys.copy();
        Supplier<Stream<Map.Entry<Bytes, Bytes>>> contextRows = context.captureRows();
        return () -> Stream.concat(
                        Stream.concat(captured.stream(), contextRows.get()),
                        usedKeys.stream().map(UsedKey::unpack).map(SessionRows::rowOf))
                .iterator();
    }

    /**
     * Replaces all tables with stored ones.
     *
     * @param packedKeys further keys, besides those in {@code stored}
     */
    void load(Map<Bytes, Bytes> stored, List<byte[]> packedKeys) {
        sessions.reset(SessionRows.timeOf(stored));
        rows.loadFormat(stored);
        keys.clear();
        SessionRows.forEach(
                stored, SessionRows.SESSION, (key, value) -> sessions.loadSession(SessionRows.number(key, 0), value));
        SessionRows.forEach(
                stored,
                SessionRows.OUTCOME,
                (key, value) -> sessions.addOutcome(SessionRows.number(key, 0), SessionRows.number(key, 1), value));
        SessionRows.forEach(stored, SessionRows.KEY, (key, value) -> keys.load(SessionRows.packedKeyOf(key, value)));
        packedKeys.forEach(keys::load);
        keys.onLoaded();
        callers.onLoaded();
        kept.onLoaded();
        timeMillis = sessions.nowMillis();
        context.load(stored);
    }
}
