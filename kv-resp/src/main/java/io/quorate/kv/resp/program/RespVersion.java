package io.quorate.kv.resp.program;

import io.quorate.api.Bytes;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.resp.wire.CommandTable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The versions of {@link RespProgram}, the oldest first. Logs name the version of each call, so a
 * released version never changes: not its commands, their replies, their stored data or their
 * charges.
 *
 * <p>A version has the commands of the one before it, and those that it lists. A listed command
 * replaces an earlier one of the same name. Until all members have a version, calls run an earlier
 * one, which answers a new command with "unknown command".
 */
enum RespVersion {

    /**
     * Strings, counters, bits, keys and expiry. A unit that exceeds a limit fails the entire call.
     */
    V1 {
        @Override
        List<DataCommand> newCommands() {
            return Stream.of(
                            StringCommands.all(),
                            CounterCommands.all(),
                            BitCommands.all(),
                            KeyCommands.all(),
                            ExpiryCommands.all(),
                            ScanCommands.all(),
                            DatabaseCommands.all())
                    .flatMap(List::stream)
                    .toList();
        }

        @Override
        List<UnitResult> run(
                ProgramContext context, CommandTable<DataCommand> commands, Bytes units) {
            Budget budget = new CallBudget();
            Interpreter interpreter =
                    new Interpreter(commands, new Databases(context, budget, context.random()));
            Fields in = new Fields(units);
            List<UnitResult> results = new ArrayList<>();
            do {
                results.add(interpreter.run(Unit.decode(in)));
            } while (in.hasMore() && budget.allowsAnotherUnit());
            interpreter.writeBack();
            return results;
        }
    },

    /** All work of the store is charged, and a unit that exceeds a limit is refused alone. */
    V2;

    static RespVersion newest() {
        return values()[values().length - 1];
    }

    int number() {
        return Integer.parseInt(name().substring(1));
    }

    /** The commands that this version adds or replaces. */
    List<DataCommand> newCommands() {
        return List.of();
    }

    /** All its commands. Of two with the same name, the later one counts. */
    List<DataCommand> commands() {
        return Stream.of(values())
                .limit(number())
                .flatMap(version -> version.newCommands().stream())
                .toList();
    }

    /** Runs the first of the encoded units, and as many more as the budget allows. */
    List<UnitResult> run(ProgramContext context, CommandTable<DataCommand> commands, Bytes units) {
        return new IsolatedUnits(context, commands, units).run();
    }
}
