package io.quorate.kv.lua.library;

import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.Values;
import io.quorate.kv.lua.vm.Builtin;
import io.quorate.kv.lua.vm.Call;
import io.quorate.kv.lua.vm.Coroutine;
import io.quorate.kv.lua.vm.Machine;
import io.quorate.kv.lua.vm.Outcome;
import java.util.List;

/** The table {@code coroutine}. */
final class CoroutineLibrary {

    private CoroutineLibrary() {}

    static LuaTable create() {
        return new Library("coroutine")
                .function("create", CoroutineLibrary::newCoroutine)
                .function("resume", call -> resume(call, coroutine(call), 2).withStatus())
                .function("running", call -> call.machine().runningCoroutine())
                .function("status", call -> status(coroutine(call)))
                .function("wrap", CoroutineLibrary::wrap)
                .function("yield", CoroutineLibrary::suspend)
                .build();
    }

    private static Coroutine newCoroutine(Call call) {
        if (!Machine.isLuaFunction(call.get(1))) {
            throw call.badArgument(1, "Lua function expected");
        }
        return call.machine().newCoroutine(call.get(1));
    }

    private static Coroutine coroutine(Call call) {
        if (call.get(1) instanceof Coroutine coroutine) {
            return coroutine;
        }
        throw call.badArgument(1, "coroutine expected");
    }

    private static String status(Coroutine coroutine) {
        return switch (coroutine.status()) {
            case SUSPENDED -> "suspended";
            case RUNNING -> "running";
            case NORMAL -> "normal";
            case DEAD -> "dead";
        };
    }

    private static Outcome resume(Call call, Coroutine coroutine, int firstArgument) {
        if (coroutine.status() != Coroutine.Status.SUSPENDED) {
            return new Outcome.Failed(call.budget().paid("cannot resume " + status(coroutine) + " coroutine"), "", 0);
        }
        return call.machine().resume(coroutine, call.from(firstArgument));
    }

    private static Object wrap(Call creation) {
        Coroutine coroutine = newCoroutine(creation);
        return new Builtin(creation.budget(), List.of(coroutine), call -> {
            Outcome outcome = resume(call, coroutine, 1);
            if (outcome instanceof Outcome.Failed failed) {
                throw new LuaError(failed.error(), 1);
            }
            return ((Outcome.Returned) outcome).values();
        });
    }

    private static Object suspend(Call call) {
        call.machine().suspend();
        return Values.NONE;
    }
}
