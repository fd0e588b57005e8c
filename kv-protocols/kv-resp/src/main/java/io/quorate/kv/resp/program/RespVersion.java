package io.quorate.kv.resp.program;

import io.quorate.api.Bytes;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.resp.program.blocking.TicketCommands;
import io.quorate.kv.resp.program.data.Budget;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.Fix;
import io.quorate.kv.resp.program.dump.DumpCommands;
import io.quorate.kv.resp.program.geo.GeoCommands;
import io.quorate.kv.resp.program.hash.HashCommands;
import io.quorate.kv.resp.program.hyperloglog.HyperLogLogCommands;
import io.quorate.kv.resp.program.key.DatabaseCommands;
import io.quorate.kv.resp.program.key.ExpiryCommands;
import io.quorate.kv.resp.program.key.KeyCommands;
import io.quorate.kv.resp.program.key.ObjectCommands;
import io.quorate.kv.resp.program.key.ScanCommands;
import io.quorate.kv.resp.program.list.ListCommands;
import io.quorate.kv.resp.program.pubsub.CountCommands;
import io.quorate.kv.resp.program.pubsub.PublishCommands;
import io.quorate.kv.resp.program.roster.RosterCommands;
import io.quorate.kv.resp.program.script.FunctionCommands;
import io.quorate.kv.resp.program.script.ScriptCommands;
import io.quorate.kv.resp.program.set.SetCommands;
import io.quorate.kv.resp.program.setting.SettingCommands;
import io.quorate.kv.resp.program.sort.SortCommands;
import io.quorate.kv.resp.program.stream.StreamCommands;
import io.quorate.kv.resp.program.string.BitCommands;
import io.quorate.kv.resp.program.string.CounterCommands;
import io.quorate.kv.resp.program.string.StringCommands;
import io.quorate.kv.resp.program.tracking.RecordingCommands;
import io.quorate.kv.resp.program.wire.CommandTable;
import io.quorate.kv.resp.program.zset.SortedSetCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The versions of {@link RespProgram}, the oldest first. The log records the version of each call, and a replay must
 * give the same results. So a released version never changes: not its commands, their replies, their stored data or the
 * work that they are charged. A correction is a {@link Fix} of a later version.
 *
 * <p>A version has the commands of the one before it, and those that it lists. A listed command replaces an earlier one
 * of the same name. Until all members of the cluster support a version, calls run an earlier version, which refuses any
 * unit that contains a newer command; see {@link Unit#needing}.
 */
enum RespVersion {

    /**
     * Strings, counters, bits, keys and expiry. If one command or transaction exceeds a limit, the entire program call
     * fails.
     */
    V1 {
        @Override
        List<DataCommand> newCommands() {
            return Stream.of(
                            StringCommands.all(),
                            CounterCommands.all(),
                            BitCommands.all(),
                            KeyCommands.all(),
                            DumpCommands.all(),
                            ExpiryCommands.all(),
                            ScanCommands.all(),
                            DatabaseCommands.all())
                    .flatMap(List::stream)
                    .toList();
        }

        @Override
        List<UnitResult> run(
                ProgramContext context,
                CommandTable<DataCommand> commands,
                @Nullable CallLimits limits,
                HeapTurn turn,
                Bytes units) {
            Budget budget = new CallBudget();
            UnitRunner runner = new UnitRunner(new Databases(context, budget, context.random(), number(), commands));
            Fields in = new Fields(units);
            List<UnitResult> results = new ArrayList<>();
            do {
                results.add(runner.run(Unit.decode(in)));
            } while (in.hasMore() && budget.allowsAnotherUnit());
            runner.writeBack();
            return results;
        }
    },

    /**
     * Also counts the store's internal work towards the work limit. A command or transaction that exceeds a limit is
     * refused without failing the others of the same program call.
     */
    V2,

    /** Collections, streams, scripts, pub/sub and key-space events. */
    V3 {
        @Override
        List<DataCommand> newCommands() {
            return Stream.of(
                            HashCommands.all(),
                            ListCommands.all(),
                            SetCommands.all(),
                            HyperLogLogCommands.all(),
                            ObjectCommands.all(),
                            SortedSetCommands.all(),
                            GeoCommands.all(),
                            SortCommands.all(),
                            StreamCommands.all(),
                            PublishCommands.all(),
                            SettingCommands.all(),
                            ScriptCommands.all(),
                            FunctionCommands.all())
                    .flatMap(List::stream)
                    .toList();
        }
    },

    /** The fixes of release 0.4.0, and what the cluster knows of the clients of its front ends. */
    V4 {
        @Override
        List<DataCommand> newCommands() {
            return Stream.of(RosterCommands.all(), CountCommands.all(), TicketCommands.all(), RecordingCommands.all())
                    .flatMap(List::stream)
                    .toList();
        }
    },

    /** Only fixes. */
    V5;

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

    /** All commands of this version. If two have the same name, the later one takes precedence. */
    List<DataCommand> commands() {
        return Stream.of(values())
                .limit(number())
                .flatMap(version -> version.newCommands().stream())
                .toList();
    }

    /**
     * Runs the first encoded {@link Unit} (a command or transaction), and as many more as the call's work budget
     * allows.
     */
    List<UnitResult> run(
            ProgramContext context,
            CommandTable<DataCommand> commands,
            @Nullable CallLimits limits,
            HeapTurn turn,
            Bytes units) {
        return new IsolatedUnits(context, number(), commands, limits, turn, units).run();
    }
}
