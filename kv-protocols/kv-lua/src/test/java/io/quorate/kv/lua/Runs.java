package io.quorate.kv.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.lua.compiler.Prototype;
import io.quorate.kv.lua.library.StandardLibraries;
import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.lua.value.Values;
import io.quorate.kv.lua.vm.LuaFix;
import io.quorate.kv.lua.vm.Machine;
import io.quorate.kv.lua.vm.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.EnumSet;
import java.util.Set;

/** Runs Lua texts for tests. */
final class Runs {

    static final long STEPS_MAX = 1 << 26;
    static final long BYTES_MAX = 8 << 20;

    private static final LuaTable GLOBALS =
            StandardLibraries.globals().value("ARGV", false).build();

    /** The meter has ended a run. */
    static final class OutOfSteps extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final long stepsMax;
    private final long bytesMax;
    private Set<LuaFix> fixes = EnumSet.allOf(LuaFix.class);
    private long steps;

    Runs() {
        this(STEPS_MAX, BYTES_MAX);
    }

    Runs(long stepsMax, long bytesMax) {
        this.stepsMax = stepsMax;
        this.bytesMax = bytesMax;
    }

    Runs withoutFixes() {
        fixes = Set.of();
        return this;
    }

    /** The steps of the last run. */
    long steps() {
        return steps;
    }

    /** The first result as a text, or {@code error:} and the message. */
    String run(String text, String... arguments) {
        steps = 0;
        ScriptBudget budget = new ScriptBudget(this::charge, bytesMax);
        Machine machine = StandardLibraries.start(GLOBALS, budget, () -> 1, fixes);
        LuaTable argv = new LuaTable(budget);
        for (int i = 0; i < arguments.length; i++) {
            argv.put(i + 1, arguments[i], budget);
        }
        machine.globals().bind("ARGV", argv);
        Prototype code;
        try {
            code = Prototype.compile(text, "=test", budget);
        } catch (LuaError e) {
            return "syntax error: " + e.getMessage();
        }
        Outcome outcome = machine.protectedCall(machine.load(code));
        budget.report();
        assertThat(budget.depth()).as("depth after the run").isZero();
        return outcome instanceof Outcome.Failed failed
                ? "error: " + Values.describe(failed.error(), budget)
                : Values.describe(Values.first(((Outcome.Returned) outcome).values()), budget);
    }

    private void charge(long more) {
        if (more < 0) {
            throw new AssertionError("a charge of " + more);
        }
        steps += more;
        if (steps > stepsMax) {
            throw new OutOfSteps();
        }
    }

    static String resource(String name) {
        try (InputStream in = Runs.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
