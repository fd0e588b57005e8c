package io.quorate.kv.resp.program;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.blocking.Handover;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.Fix;
import io.quorate.kv.resp.program.data.Permit;
import io.quorate.kv.resp.program.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Executes each {@link Unit} (a command or transaction) of one program call on the databases. */
record UnitRunner(Databases databases, PermitFormat permits) {

    UnitRunner(Databases databases) {
        this(databases, new PermitFormat());
    }

    UnitResult run(Unit unit) {
        return run(unit, UnitRunner::inline);
    }

    static UnitResult inline(List<Reply> replies) {
        List<Bytes> joined = new ArrayList<>(replies.size());
        for (Reply reply : replies) {
            joined.add(reply.bytes());
        }
        return new UnitResult(UnitResult.Kind.RAN, joined);
    }

    /** Runs a unit, and lets {@code result} make the result from the replies of its steps. */
    UnitResult run(Unit unit, Function<List<Reply>, UnitResult> result) {
        Permit permit = null;
        for (Unit.Watch watch : unit.watches()) {
            if (watch.isPermit() && databases.has(Fix.RIGHTS)) {
                permit = permits.decode(watch.key());
            } else if (!holds(watch)) {
                boolean isMarked = databases.isTyped() && unit.needsVersion() && !watch.isVersion();
                return new UnitResult(UnitResult.Kind.WATCH_FAILED, isMarked ? List.of(Bytes.EMPTY) : List.of());
            }
        }
        List<Reply> replies = new ArrayList<>(unit.steps().size());
        databases.reporter().begin();
        databases.restrictTo(permit);
        for (Unit.Step step : unit.steps()) {
            Reply reply = databases.execute(step.database(), step.request(), unit.resp3());
            databases.budget().replied(reply.size());
            replies.add(reply);
        }
        // The blocked clients were authorized when they took their tickets.
        databases.restrictTo(null);
        addReport(replies);
        Handover.serveSignalled(databases);
        return result.apply(replies);
    }

    private void addReport(List<Reply> replies) {
        Reply report = databases.has(Fix.REPORTS)
                ? databases.reporter().end(databases.context().version())
                : null;
        if (report != null) {
            databases.budget().replied(report.size());
            replies.add(report);
        }
    }

    private boolean holds(Unit.Watch watch) {
        return (databases.isTyped() && watch.isVersion())
                ? watch.stamp().get(0) <= databases.version()
                : databases.get(watch.database()).stamp(watch.key()).equals(watch.stamp());
    }

    /** Writes the cached changes back to the tables, after the last {@link Unit} of the call. */
    void writeBack() {
        databases.writeBack();
        databases.touched().announce(databases.context());
    }
}
