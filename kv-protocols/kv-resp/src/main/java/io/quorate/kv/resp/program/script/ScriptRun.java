package io.quorate.kv.resp.program.script;

import io.quorate.api.Bytes;
import io.quorate.kv.lua.library.StandardLibraries;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.MemoryLimitException;
import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.lua.value.Values;
import io.quorate.kv.lua.vm.Machine;
import io.quorate.kv.lua.vm.Outcome;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Fix;
import io.quorate.kv.resp.program.data.UnitLimits;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/** One run of a script, from its arguments to its reply. */
final class ScriptRun {

    /**
     * Before {@link Fix#CALL_LIMITS}, only one read-only script at a time may use more memory than this. Such scripts
     * run on several threads, and the total heap that they need should not grow with the number of threads.
     */
    private static final long SMALL_BYTES_MAX = 2 << 20;

    private static final ReentrantLock LARGE_READER = new ReentrantLock(true);

    /** A script's own code gets this fraction of the work, and more for each byte of its memory. */
    private static final int IDLE_SHARE = 8;

    private static final int STEPS_OF_BYTE = 16;

    private final Script script;

    private final Database db;
    private final ScriptClient client;
    private final ScriptBudget budget;
    private final UnitLimits limits;
    private long ownSteps;
    private long peakBytes;

    ScriptRun(Script script, Database db, boolean isReadOnlyCommand) {
        if (isReadOnlyCommand && script.writes() == Script.Writes.DECLARED) {
            throw new RespError("ERR Can not execute a script with write flag using *_ro command.");
        }
        this.script = script;
        this.db = db;
        this.limits = db.budget().limits();

        this.client =
                new ScriptClient(db.all(), db.index(), isReadOnlyCommand || script.writes() == Script.Writes.NONE);
        this.budget = new ScriptBudget(this::charge, limits.scriptBytesMax());
    }

    /** Runs the script. The first arguments are its keys. */
    void run(List<Bytes> arguments, int keys, Reply reply) {
        try {
            Machine machine = StandardLibraries.start(
                    ScriptGlobals.TABLE,
                    budget,
                    db.all().random()::nextLong,
                    Fix.ofLua(db.all().version()));
            machine.attach(ScriptClient.class, client);
            machine.globals().bind("KEYS", list(arguments.subList(0, keys)));
            machine.globals().bind("ARGV", list(arguments.subList(keys, arguments.size())));
            budget.allocate(script.code().source().bytes());
            Object function = machine.load(script.code());
            budget.release(0);
            answer(machine.protectedCall(function), new ReplyWriter(reply, client.isResp3(), db, budget));
            budget.report();
        } catch (MemoryLimitException e) {
            throw limits.scriptTooLarge(e);
        } finally {
            if (LARGE_READER.isHeldByCurrentThread()) {
                LARGE_READER.unlock();
            }
        }
    }

    private void charge(long steps) {
        db.budget().spend(steps);
        if (limits.call() != null) {
            checkOwnWork(steps, limits.call());
            db.budget().awaitHeap(budget.usedBytes());
        } else if (budget.usedBytes() > SMALL_BYTES_MAX
                && db.all().context().isQuery()
                && !LARGE_READER.isHeldByCurrentThread()) {
            LARGE_READER.lock();
        }
    }

    /** Stops a loop that touches no data long before it has used all the work of a call. */
    private void checkOwnWork(long steps, CallLimits call) {
        ownSteps += steps;
        peakBytes = Math.max(peakBytes, budget.usedBytes());
        if (ownSteps > call.stepsMax() / IDLE_SHARE + STEPS_OF_BYTE * peakBytes) {
            throw limits.tooMuchWork();
        }
    }

    private LuaTable list(List<Bytes> strings) {
        LuaTable table = new LuaTable(budget);
        for (int i = 0; i < strings.size(); i++) {
            budget.allocateString(strings.get(i).size());
            table.put(i + 1, Text.of(strings.get(i)), budget);
        }
        return table;
    }

    private void answer(Outcome outcome, ReplyWriter writer) {
        if (outcome instanceof Outcome.Returned returned) {
            writer.write(Values.first(returned.values()));
        } else if (outcome instanceof Outcome.Failed failed) {
            writer.writeError(message(failed.error())
                    + " script: "
                    + script.sha()
                    + ", on "
                    + failed.source()
                    + ":"
                    + failed.line()
                    + ".");
        }
    }

    private String message(Object error) {
        String text = error instanceof LuaTable table
                ? Values.asString(table.field("err"), budget)
                : Values.describe(error, budget);
        if (text == null) {
            return "ERR unknown error";
        }
        db.budget().checkReplySize(text.length());
        return (error instanceof LuaTable ? "" : "ERR ") + Values.beforeZero(text);
    }
}
