package io.quorate.kv.resp.program;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.wire.CommandTable;
import io.quorate.kv.resp.wire.Reply;
import io.quorate.kv.resp.wire.Request;
import io.quorate.kv.resp.wire.RespError;
import java.util.ArrayList;
import java.util.List;

/** Executes units on the databases of one call. */
record Interpreter(CommandTable<DataCommand> commands, Databases databases) {

    UnitResult run(Unit unit) {
        for (Unit.Watch watch : unit.watches()) {
            if (!databases.get(watch.database()).stamp(watch.key()).equals(watch.stamp())) {
                return new UnitResult(UnitResult.Kind.WATCH_FAILED, List.of());
            }
        }
        List<Bytes> replies = new ArrayList<>(unit.steps().size());
        for (Unit.Step step : unit.steps()) {
            Bytes reply =
                    run(step.request(), databases.get(step.database()), new Reply(unit.resp3()));
            databases.budget().replied(reply.size());
            replies.add(reply);
        }
        return new UnitResult(UnitResult.Kind.RAN, replies);
    }

    private Bytes run(Request request, Database database, Reply reply) {
        try {
            commands.of(request).handler().run(database, request, reply);
            return reply.bytes();
        } catch (RespError e) {
            return Reply.of(e);
        }
    }

    /** Writes back the cached changes, after the last unit. */
    void writeBack() {
        databases.writeBack();
    }
}
