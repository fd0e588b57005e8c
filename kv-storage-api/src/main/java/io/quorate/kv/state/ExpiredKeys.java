package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.Work;
import java.util.List;
import java.util.Map;

/** Deletes expired keys, and reports them to their programs. Runs on the applying thread. */
final class ExpiredKeys {

    private final ProgramVersions versions;
    private final RunFactory runs;
    private final Transactions transactions;
    private final Tables tables;
    private final ProgramEvents events;

    ExpiredKeys(
            ProgramVersions versions, RunFactory runs, Transactions transactions, Tables tables, ProgramEvents events) {
        this.versions = versions;
        this.runs = runs;
        this.transactions = transactions;
        this.tables = tables;
        this.events = events;
    }

    /** Executes a time tick: deletes a bounded number of expired keys. */
    KvOutcome expire(long version, long groupMillis, Changes changes) {
        Draft draft = transactions.draft(changes, Draft.Mode.COMMAND);
        tables.expire(groupMillis, draft);
        announce(version, draft, groupMillis, changes);
        events.addKeys(version, draft);
        transactions.write(version, draft, changes);
        return new KvOutcome.Done(version);
    }

    /**
     * Lets programs emit events for the expired keys that {@code draft} removes. Emitting them changes no state and
     * counts toward no call's work limit, so a node on which nobody listens for these events can skip it without
     * diverging.
     */
    void announce(long version, Draft draft, long groupMillis, Changes changes) {
        for (Map.Entry<String, List<Bytes>> expired : draft.expired().entrySet()) {
            String name = StoredTable.programOf(expired.getKey());
            String table = StoredTable.nameOf(expired.getKey());
            KvProgram program = versions.lastCalled(name).orElse(null);
            if (program != null && events.hasListener(name)) {
                Draft notice = transactions.draft(changes, Draft.Mode.NOTICE);
                notice.charges().work().allow(Work.CALL_STEPS_MAX);
                runs.ofCommand(program, notice, version, groupMillis, KvLimits.DEFAULT)
                        .perform(context -> program.onExpired(context, table, expired.getValue()));
                events.add(name, version, notice.events(), changes);
            }
        }
    }

    /**
     * Repeats the deletion of the expired keys that a call encountered, after the call's changes were discarded. The
     * call's outcome may reveal that such a key is gone, so the key must stay gone.
     */
    static void deleteAgain(Draft draft, RunClock clock) {
        for (WriteSet.QualifiedKey place : clock.expired()) {
            StoredTable deadlines =
                    StoredTable.deadlinesOf(draft, place.columnFamily()).orElseThrow();
            if (clock.hasPassed(deadlines.deadline(place.key()))) {
                draft.delete(place.columnFamily(), place.key());
                deadlines.delete(place.key());
            }
        }
    }
}
