package io.quorate.kv.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.fuzz.FuzzTarget;
import io.quorate.kv.lua.compiler.Prototype;
import io.quorate.kv.lua.library.StandardLibraries;
import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.MemoryLimitException;
import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.lua.value.Values;
import io.quorate.kv.lua.vm.LuaFix;
import io.quorate.kv.lua.vm.Machine;
import io.quorate.kv.lua.vm.Outcome;
import io.quorate.kv.program.ChargedRun;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lua's compiler, interpreter and libraries. An input is a program; a syntax error is its refusal. Bytes after the
 * first {@link #DATA} are its argument, so that the search can give a decoder or a pattern any bytes without breaking
 * the syntax.
 */
class LuaFuzzTest extends FuzzTarget {

    static final String DATA = "--data:";

    /** A program that begins with this gets a budget in which recursion can fill a stack. */
    static final String LARGE = "--large\n";

    /** A program that contains this runs as in the first version that has scripts. */
    private static final String WITHOUT_FIXES = "--old";

    /** Each replica has its own libraries, whose objects so have other identity hashes. */
    private static final List<LuaTable> GLOBALS = List.of(
            StandardLibraries.globals().build(), StandardLibraries.globals().build());

    @Override
    protected List<byte[]> seeds() {
        RandomPrograms random = new RandomPrograms(new Random(1));
        return Stream.of(
                        Case.all().stream().map(LuaFuzzTest::programOf),
                        Stream.generate(random::program).limit(60),
                        Stream.generate(random::libraryCall).limit(600),
                        LuaSeeds.withData(),
                        LuaSeeds.hostile())
                .flatMap(programs -> programs)
                .map(program -> program.getBytes(ISO_8859_1))
                .toList();
    }

    private static String programOf(Case recorded) {
        String text = recorded.text().replace("<NL>", "\n");
        return new Run(text, 0).compile() ? text : "return loadstring(...)" + DATA + text;
    }

    @Override
    protected List<String> dictionary() {
        return Stream.concat(LuaSeeds.words(), Stream.of(WITHOUT_FIXES)).toList();
    }

    @Override
    protected int inputBytesMax() {
        return 1024;
    }

    /** {@link ChargedRun} has the tighter cap. */
    @Override
    protected long allocatedBytesMax() {
        return 2L << 30;
    }

    @Override
    protected boolean parse(byte[] input) {
        String text = new String(input, ISO_8859_1);
        return ChargedRun.twice(replica -> new Run(text, replica).toEnd()).hasResult();
    }

    private static final class Run {

        private final String[] programAndData;
        private final long limit;
        private final ScriptBudget budget;
        private final Machine machine;
        private final List<Object> effects = new ArrayList<>();
        private Prototype code;
        private long steps;

        Run(String text, int replica) {
            programAndData = text.split(DATA, 2);
            limit = text.startsWith(LARGE) ? 2 << 20 : 64 << 10;
            budget = new ScriptBudget(this::charge, limit);
            Set<LuaFix> fixes = text.contains(WITHOUT_FIXES) ? Set.of() : EnumSet.allOf(LuaFix.class);
            machine = StandardLibraries.start(GLOBALS.get(replica), budget, () -> 1, fixes);
        }

        private void charge(long more) {
            if (more < 0) {
                throw new AssertionError("a charge of " + more + " steps");
            }
            steps += more;
            if (steps > limit) {
                throw new Runs.OutOfSteps();
            }
        }

        /** Compiles as a host does, with a budget of its own. */
        boolean compile() {
            try {
                code = Prototype.compile(programAndData[0], "=fuzz", new ScriptBudget(any -> {}, 8 << 20));
                return true;
            } catch (LuaError refused) {
                effects.add(refused.getMessage());
                return false;
            }
        }

        ChargedRun toEnd() {
            boolean compiles = compile();
            if (compiles) {
                try {
                    execute();
                } catch (Runs.OutOfSteps | MemoryLimitException stopped) {
                    effects.add(stopped.toString());
                }
            }
            effects.add(steps);
            effects.add(budget.usedBytes());
            return new ChargedRun(compiles, effects, Math.min(steps, limit));
        }

        private void execute() {
            String data = programAndData.length == 2 ? programAndData[1] : "";
            Outcome outcome = machine.protectedCall(machine.load(code), data);
            if (budget.depth() != 0) {
                throw new AssertionError("the run ends at the depth " + budget.depth());
            }
            for (Object value : outcome.withStatus()) {
                describe(value, 3);
            }
            budget.report();
        }

        private void describe(Object value, int depth) {
            effects.add(Values.describe(value, budget));
            if (value instanceof LuaTable table && depth > 0) {
                for (int at = table.nextPosition(0, budget); at >= 0; at = table.nextPosition(at + 1, budget)) {
                    describe(table.keyAt(at), depth - 1);
                    describe(table.valueAt(at), depth - 1);
                }
            }
        }
    }
}
