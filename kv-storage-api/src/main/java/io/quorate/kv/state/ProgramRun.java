package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.ProgramId;
import io.quorate.kv.program.BatchProgram;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.PlainTable;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.ProgramTable;
import io.quorate.kv.program.Work;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One run of a program, as a call or as a query. Its changes are only collected in {@code draft}, where they can still
 * be discarded.
 */
record ProgramRun(
        KvProgram program,
        Draft draft,
        RunClock clock,
        long version,
        long restoredVersion,
        KvLimits limits,
        Random random)
        implements ProgramContext {

    private static final System.Logger LOG = System.getLogger(ProgramRun.class.getName());

    /**
     * Runs the program. Throws if the store has failed, or a query has encountered an overdue key (see
     * {@link OverdueException}).
     */
    KvOutcome outcome(List<Bytes> arguments) {
        return outcomeOf(() -> program.run(this, arguments));
    }

    /** As {@link #outcome}, for a method of the program that has no reply. */
    KvOutcome perform(Consumer<ProgramContext> method) {
        return outcomeOf(() -> {
            method.accept(this);
            return Bytes.EMPTY;
        });
    }

    private KvOutcome outcomeOf(Supplier<Bytes> run) {
        KvOutcome outcome;
        try {
            outcome = new KvOutcome.Replied(version, checked(run.get()));
        } catch (KvException e) {
            outcome = new KvOutcome.Rejected(e.error());
        } catch (Exception e) {
            LOG.log(System.Logger.Level.WARNING, "program '" + program.name() + "' failed", e);
            // Sessions store this text in the replicated state, so it must be the same on all
            // replicas. It omits the exception's message, which can differ between JVMs.
            outcome = new KvOutcome.Rejected(new KvError.Invalid("program '"
                    + program.name()
                    + "' failed with "
                    + e.getClass().getName()
                    + " and changed nothing; the node's log has details"));
        }
        draft.rethrowStoreFailure();
        clock.requireNoneOverdue();
        return outcome;
    }

    private Bytes checked(Bytes reply) {
        draft.charges().requireUninterrupted();
        int bytesMax =
                isQuery() && program instanceof BatchProgram batch ? batch.queryReplyBytesMax() : REPLY_BYTES_MAX;
        // The reply of a query has room for the largest value with its framing.
        if (reply.size() > bytesMax + (isQuery() ? 1 << 10 : 0)) {
            throw new KvException(new KvError.TooLarge("a program's reply", reply.size(), bytesMax));
        }
        if (draft.isWritable()) {
            draft.requireCapacity();
        }
        return reply;
    }

    @Override
    public long timeMillis() {
        return clock.millis();
    }

    @Override
    public long timeOffsetMillis() {
        return clock.offsetMillis();
    }

    @Override
    public ProgramTable table(String name) {
        return new TableKeys(StoredTable.ofProgram(draft, program.name(), checkedName(name)), clock);
    }

    @Override
    public PlainTable plainTable(String name) {
        return new PlainKeys(draft, StoredTable.plainFamily(program.name(), checkedName(name)));
    }

    private static String checkedName(String name) {
        if (!ProgramId.isName(name, 24)) {
            throw new KvException(
                    new KvError.Invalid("table '" + name + "' is not 1 to 24 lower-case letters, digits or '-'"));
        }
        return name;
    }

    @Override
    public Keyspace columnFamily(String name) {
        long incarnation =
                draft.incarnation(name).orElseThrow(() -> new KvException(new KvError.UnknownColumnFamily(name)));
        return new FamilyKeys(name, StoredTable.ofDeadlines(draft, incarnation), clock, limits);
    }

    @Override
    public Work work() {
        return draft.charges().work();
    }

    @Override
    public void discardChanges() {
        draft.discard();
    }

    @Override
    public void wakeAt(long timeMillis) {
        draft.wakeAt(timeMillis);
    }

    @Override
    public void emit(Bytes event) {
        draft.emit(event);
    }

    @Override
    public void attach(List<Bytes> pieces) {
        draft.attachments().add(pieces);
    }

    @Override
    public void limitChanges(CallLimits limits) {
        draft.limitChanges(limits);
    }

    @Override
    public boolean isQuery() {
        return draft.isQuery();
    }
}
