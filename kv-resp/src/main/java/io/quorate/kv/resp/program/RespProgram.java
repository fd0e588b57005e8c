package io.quorate.kv.resp.program;

import io.quorate.api.Bytes;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.resp.wire.CommandTable;
import io.quorate.kv.resp.wire.Reply;
import io.quorate.kv.resp.wire.Request;
import io.quorate.kv.resp.wire.RespError;
import java.util.ArrayList;
import java.util.List;

/**
 * The program that executes RESP commands in the state machine. Its one argument is a sequence of
 * {@link Unit}s; it runs them in order, and returns their {@link UnitResult}s.
 *
 * <p>It stops early after much work or a large reply, and the caller resends the remaining units.
 * If one unit exceeds a limit of {@link Budget}, the entire call fails and changes nothing.
 */
public final class RespProgram implements KvProgram {

    public static final String NAME = "resp";

    private static final CommandTable<DataCommand> COMMANDS = new CommandTable<>(DataCommand.all());

    public RespProgram() {}

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Bytes run(ProgramContext context, List<Bytes> arguments) {
        Budget budget = new Budget();
        Databases databases = new Databases(context, budget);
        Fields.require(arguments.size() == 1);
        Fields units = new Fields(arguments.get(0));
        List<UnitResult> results = new ArrayList<>();
        do {
            results.add(run(Unit.decode(units), databases));
        } while (units.hasMore() && budget.allowsAnotherUnit());
        databases.writeBack();
        return UnitResult.encode(results);
    }

    private static UnitResult run(Unit unit, Databases databases) {
        for (Unit.Watch watch : unit.watches()) {
            if (!databases.get(watch.database()).stamp(watch.key()).equals(watch.stamp())) {
                return new UnitResult(false, List.of());
            }
        }
        List<Bytes> replies = new ArrayList<>(unit.steps().size());
        for (Unit.Step step : unit.steps()) {
            Bytes reply =
                    run(step.request(), databases.get(step.database()), new Reply(unit.resp3()));
            databases.budget().replied(reply.size());
            replies.add(reply);
        }
        return new UnitResult(true, replies);
    }

    private static Bytes run(Request request, Database database, Reply reply) {
        try {
            COMMANDS.of(request).handler().run(database, request, reply);
            return reply.bytes();
        } catch (RespError e) {
            return Reply.of(e);
        }
    }
}
