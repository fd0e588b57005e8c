package io.quorate.kv.resp.program;

import io.quorate.api.Bytes;
import io.quorate.kv.KvException;
import io.quorate.kv.program.BatchProgram;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.Growth;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.resp.program.blocking.Handover;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.Fix;
import io.quorate.kv.resp.program.roster.Roster;
import io.quorate.kv.resp.program.wire.CommandTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The program that executes RESP commands in the state machine. Its last argument is a sequence of {@link Unit}s; it
 * runs them in order, and returns their {@link UnitResult}s.
 *
 * <p>It stops early after much work, a large reply or a refused unit, and the caller resends the remaining units.
 */
public final class RespProgram implements BatchProgram {

    public static final String NAME = "resp";

    private final RespVersion version;
    private final CommandTable<DataCommand> commands;

    /** Creates the newest version of the program, which also provides all earlier versions. */
    public RespProgram() {
        this(RespVersion.newest());
    }

    private RespProgram(RespVersion version) {
        this(version, new CommandTable<>(version.commands()));
    }

    private RespProgram(RespVersion version, CommandTable<DataCommand> commands) {
        this.version = version;
        this.commands = commands;
    }

    /** The commands of the newest version. If two have the same name, the later one takes precedence. */
    public static List<DataCommand> commands() {
        return RespVersion.newest().commands();
    }

    /** The first version that has each command, by the command's name. */
    public static Map<String, Integer> firstVersions() {
        Map<String, Integer> first = new HashMap<>();
        for (RespVersion each : RespVersion.values()) {
            each.newCommands().forEach(command -> first.putIfAbsent(command.name(), each.number()));
        }
        return first;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public int version() {
        return version.number();
    }

    @Override
    public List<KvProgram> earlierVersions() {
        return Stream.of(RespVersion.values())
                .limit(version() - 1L)
                .<KvProgram>map(RespProgram::new)
                .toList();
    }

    @Override
    public boolean preventsDowngrade() {
        return version != RespVersion.V1;
    }

    @Override
    public Bytes run(ProgramContext context, List<Bytes> arguments) {
        return run(context, arguments, !context.isQuery());
    }

    private Bytes run(ProgramContext context, List<Bytes> arguments, boolean isApplied) {
        Fields.require(arguments.size() == 1 || (arguments.size() == 2 && takesLimits()));
        CallLimits limits = null;
        if (takesLimits()) {
            limits = arguments.size() == 2 ? CallLimits.decode(arguments.get(0)) : CallLimits.DEFAULT;
            context.limitChanges(limits);
        }
        Bytes units = arguments.get(arguments.size() - 1);
        try (HeapTurn turn = isApplied ? HeapTurn.ofCommand(limits) : HeapTurn.ofRead(limits)) {
            return UnitResult.encode(version.run(context, commands, limits, turn, units));
        }
    }

    @Override
    public boolean takesLimits() {
        return version() >= Fix.CALL_LIMITS.firstVersion();
    }

    @Override
    public int count(Bytes units) {
        int count = 0;
        for (Fields in = new Fields(units); in.hasMore(); count++) {
            Unit.decode(in);
        }
        return count;
    }

    @Override
    public List<Bytes> split(Bytes reply, List<Integer> counts) {
        List<UnitResult> results = UnitResult.decode(reply);
        int last = results.size() - 1;
        // A call whose first unit did not fit beside the other calls has not run.
        boolean isCrowdedOut = last > 0 && results.get(last).kind() == UnitResult.Kind.SEND_ALONE;
        return BatchProgram.shares(isCrowdedOut ? results.subList(0, last) : results, counts, UnitResult::encode);
    }

    @Override
    public List<String> destructiveRequests(List<Bytes> arguments) {
        return DestructiveRequests.in(arguments.get(arguments.size() - 1));
    }

    @Override
    public boolean runsScripts(List<Bytes> arguments) {
        try {
            Fields.require(!arguments.isEmpty());
            for (Fields in = new Fields(arguments.get(arguments.size() - 1)); in.hasMore(); ) {
                Unit unit = Unit.decode(in);
                LargeUnit large = LargeUnit.in(unit);
                // The piece that runs a large request does not show what it is.
                if (large == null ? unit.hasScript() : large.isLast()) {
                    return true;
                }
            }
            return false;
        } catch (KvException malformed) {
            return true;
        }
    }

    @Override
    public Growth tryOut(ProgramContext context, List<Bytes> arguments) {
        AddingCommands adding = new AddingCommands();
        new RespProgram(version, adding.replaceIn(commands)).run(context, arguments, false);
        return adding.growth();
    }

    @Override
    public void wake(ProgramContext context) {
        Databases.sweep(context);
        if (version.number() >= Roster.VERSION) {
            Databases databases = databases(context);
            Handover.sweep(databases);
            databases.writeBack();
        }
    }

    @Override
    public void onExpired(ProgramContext context, String table, List<Bytes> keys) {
        if (version.number() >= Databases.TYPED_VERSION) {
            Databases databases = databases(context);
            databases.announceExpired(table, keys);
            Handover.callSignalled(databases);
        }
    }

    private Databases databases(ProgramContext context) {
        return new Databases(context, new UnitBudget(context.work()), context.random(), version.number(), commands);
    }
}
