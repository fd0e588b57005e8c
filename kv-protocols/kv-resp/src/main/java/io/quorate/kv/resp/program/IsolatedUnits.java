package io.quorate.kv.resp.program;

import io.quorate.api.Bytes;
import io.quorate.kv.KvException;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.resp.program.data.Budget;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.UnitLimits;
import io.quorate.kv.resp.program.wire.CommandTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link Unit}s (single commands or transactions) of one program call so that a unit that exceeds a limit
 * affects no other.
 *
 * <p>Units rarely exceed a limit, so there is no savepoint before each unit. When one does, all changes of the call are
 * discarded, and the units before it run again. The rerun is cheap: had those units done much work, the call would have
 * stopped after them. It gives the same results, since it uses the same random seed.
 */
final class IsolatedUnits {

    private static final UnitResult SEND_ALONE = new UnitResult(UnitResult.Kind.SEND_ALONE, List.of());

    private static final UnitResult SEND_AS_LARGE = new UnitResult(UnitResult.Kind.SEND_AS_LARGE, List.of());
    private static final UnitResult PIECE_STORED = new UnitResult(UnitResult.Kind.RAN, List.of());

    private final ProgramContext context;
    private final UnitLimits limits;
    private final HeapTurn turn;
    private final CommandTable<DataCommand> commands;
    private final int version;
    private final Fields in;
    private final long seed;

    /** The units that have begun. {@link #results} holds the results of those that have ended. */
    private final List<Unit> units = new ArrayList<>();

    private final List<UnitResult> results = new ArrayList<>();

    IsolatedUnits(
            ProgramContext context,
            int version,
            CommandTable<DataCommand> commands,
            @Nullable CallLimits call,
            HeapTurn turn,
            Bytes units) {
        this.limits = UnitLimits.of(call, context.isQuery());
        this.turn = turn;
        this.version = version;
        this.context = context;
        this.commands = commands;
        this.in = new Fields(units);
        this.seed = context.random().nextLong();
    }

    List<UnitResult> run() {
        UnitBudget budget = new UnitBudget(context.work(), limits, turn);
        UnitRunner runner = runner(budget);
        boolean isLast;
        do {
            Unit unit = Unit.decode(in);
            units.add(unit);
            LargeUnit large = largeIn(unit);
            try {
                results.add(run(unit, runner, budget));
                isLast = !in.hasMore() || !budget.allowsAnotherUnit();
                if (isLast) {
                    runner.writeBack();
                }
            } catch (KvException e) {
                return refuseLastUnit(large, budget, e);
            }
        } while (!isLast);
        boolean isAttached = results.get(results.size() - 1).kind() == UnitResult.Kind.ATTACHED;
        return isAttached || budget.fitsIntoReply() ? results : withoutLastUnit(SEND_ALONE);
    }

    private @Nullable LargeUnit largeIn(Unit unit) {
        return limits.call() == null ? null : LargeUnit.in(unit);
    }

    private UnitResult run(Unit unit, UnitRunner runner, UnitBudget budget) {
        LargeUnit large = largeIn(unit);
        budget.beginUnit(large != null);
        if (large == null) {
            return runner.run(unit);
        }
        Unit request = large.receive(context, Objects.requireNonNull(limits.call()));
        return request == null
                ? PIECE_STORED
                : runner.run(
                        request,
                        replies ->
                                budget.fitsIntoReply() ? UnitRunner.inline(replies) : large.attach(context, replies));
    }

    /** Undoes the unit that has exceeded a limit, and says how it may still succeed. */
    private List<UnitResult> refuseLastUnit(@Nullable LargeUnit large, UnitBudget budget, KvException failure) {
        if (limits.call() != null && large == null && (context.isQuery() || budget.hasExceededReply())) {
            return withoutLastUnit(SEND_AS_LARGE);
        }
        if (budget.followsManyChanges() && !context.work().isExhausted()) {
            return withoutLastUnit(SEND_ALONE);
        }
        withoutLastUnit(refusal(failure));
        if (large != null) {
            context.work().allow(Long.MAX_VALUE);
            large.deletePieces(context);
        }
        return results;
    }

    private UnitRunner runner(Budget budget) {
        return new UnitRunner(new Databases(context, budget, new Random(seed), version, commands));
    }

    private UnitResult refusal(KvException failure) {
        KvException shown = context.work().isExhausted() ? limits.tooMuchWork() : failure;
        return new UnitResult(
                UnitResult.Kind.REFUSED, List.of(Bytes.utf8(shown.error().message())));
    }

    /** Discards all changes, and runs all units except the last again. The last unit gets the given result. */
    private List<UnitResult> withoutLastUnit(UnitResult ofLast) {
        context.discardChanges();
        results.clear();
        UnitBudget budget = new UnitBudget(context.work(), limits, turn);
        UnitRunner runner = runner(budget);
        for (Unit unit : units.subList(0, units.size() - 1)) {
            results.add(run(unit, runner, budget));
        }
        runner.writeBack();
        results.add(ofLast);
        return results;
    }
}
