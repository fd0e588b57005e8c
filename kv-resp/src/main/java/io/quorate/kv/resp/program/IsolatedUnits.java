package io.quorate.kv.resp.program;

import io.quorate.api.Bytes;
import io.quorate.kv.KvException;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.resp.program.data.Budget;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.wire.CommandTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Runs the {@link Unit}s (single commands or transactions) of one program call so that a unit that
 * exceeds a limit affects no other.
 *
 * <p>Units rarely exceed a limit, so there is no savepoint before each unit. When one does, all
 * changes of the call are discarded, and the units before it run again. The rerun is cheap: had
 * those units done much work, the call would have stopped after them. It gives the same results,
 * since it uses the same random seed.
 */
final class IsolatedUnits {

    private static final UnitResult SEND_ALONE =
            new UnitResult(UnitResult.Kind.SEND_ALONE, List.of());

    private final ProgramContext context;
    private final CommandTable<DataCommand> commands;
    private final int version;
    private final Fields in;
    private final long seed;

    /** The units that have begun. {@link #results} holds the results of those that have ended. */
    private final List<Unit> units = new ArrayList<>();

    private final List<UnitResult> results = new ArrayList<>();

    IsolatedUnits(
            ProgramContext context, int version, CommandTable<DataCommand> commands, Bytes units) {
        this.version = version;
        this.context = context;
        this.commands = commands;
        this.in = new Fields(units);
        this.seed = context.random().nextLong();
    }

    List<UnitResult> run() {
        UnitBudget budget = new UnitBudget(context.work(), context.isQuery());
        Interpreter interpreter = interpreter(budget);
        boolean isLast;
        do {
            Unit unit = Unit.decode(in);
            units.add(unit);
            budget.beginUnit();
            try {
                results.add(interpreter.run(unit));
                isLast = !in.hasMore() || !budget.allowsAnotherUnit();
                if (isLast) {
                    interpreter.writeBack();
                }
            } catch (KvException e) {
                boolean mayFitAlone = budget.followsManyChanges() && !context.work().isExhausted();
                return withoutLastUnit(mayFitAlone ? SEND_ALONE : refusal(e));
            }
        } while (!isLast);
        return budget.fitsIntoReply() ? results : withoutLastUnit(SEND_ALONE);
    }

    private Interpreter interpreter(Budget budget) {
        return new Interpreter(new Databases(context, budget, new Random(seed), version, commands));
    }

    private UnitResult refusal(KvException failure) {
        KvException shown = context.work().isExhausted() ? Budget.tooMuchWork() : failure;
        return new UnitResult(
                UnitResult.Kind.REFUSED, List.of(Bytes.utf8(shown.error().message())));
    }

    /**
     * Discards all changes, and runs all units except the last again. The last unit gets the given
     * result.
     */
    private List<UnitResult> withoutLastUnit(UnitResult ofLast) {
        context.discardChanges();
        results.clear();
        UnitBudget budget = new UnitBudget(context.work(), context.isQuery());
        Interpreter interpreter = interpreter(budget);
        for (Unit unit : units.subList(0, units.size() - 1)) {
            budget.beginUnit();
            results.add(interpreter.run(unit));
        }
        interpreter.writeBack();
        results.add(ofLast);
        return results;
    }
}
