package io.quorate.kv.lua.library;

import static io.quorate.kv.lua.value.Nil.NIL;

import io.quorate.kv.lua.value.Buffer;
import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.lua.value.Values;
import io.quorate.kv.lua.vm.Call;

/** The table {@code table}. Its functions ignore metamethods. */
final class TableLibrary {

    private static final int MOVE_STEPS = 2;

    private TableLibrary() {}

    static LuaTable create() {
        return new Library("table")
                .function("concat", TableLibrary::concatenate)
                .function("foreach", TableLibrary::forEach)
                .function("foreachi", TableLibrary::forEachElement)
                .function("getn", call -> (double) call.table(1).length())
                .function("insert", TableLibrary::insert)
                .function("maxn", TableLibrary::largestKey)
                .function("remove", TableLibrary::remove)
                .function("setn", TableLibrary::setLength)
                .function("sort", TableSort::sort)
                .build();
    }

    private static Object concatenate(Call call) {
        String separator = call.string(2, "");
        LuaTable table = call.table(1);
        ScriptBudget budget = call.budget();
        int first = call.integer(3, 1);
        int last = call.integer(4, table.length());
        Buffer result = new Buffer(budget);
        for (long key = first; key <= last; key++) {
            Object value = table.get((int) key, budget);
            long held = budget.held();
            String text = Values.asString(value, budget);
            budget.release(held);
            if (text == null) {
                throw LuaError.inLibrary(
                        "invalid value (" + Values.typeName(value) + ") at index " + key + " in table for 'concat'");
            }
            result.add(text).add(key < last ? separator : "");
        }
        return result.build();
    }

    private static Object forEach(Call call) {
        LuaTable table = call.table(1);
        Object function = call.function(2);
        ScriptBudget budget = call.budget();
        int position = table.nextPosition(0, budget);
        while (position >= 0) {
            Object key = table.keyAt(position);
            Object result = Values.first(call.machine().call(function, key, table.valueAt(position)));
            if (result != NIL) {
                return result;
            }
            position = table.nextPosition(table.positionAfter(key, budget), budget);
        }
        return Values.NONE;
    }

    private static Object forEachElement(Call call) {
        LuaTable table = call.table(1);
        Object function = call.function(2);
        for (int key = 1, last = table.length(); key <= last; key++) {
            Object result = Values.first(call.machine().call(function, (double) key, table.get(key, call.budget())));
            if (result != NIL) {
                return result;
            }
        }
        return Values.NONE;
    }

    private static Object insert(Call call) {
        LuaTable table = call.table(1);
        if (call.count() != 2 && call.count() != 3) {
            throw LuaError.inLibrary("wrong number of arguments to 'insert'");
        }
        int end = table.length() + 1;
        int key = call.count() == 2 ? end : call.integer(2);
        for (int to = end; to > key; to--) {
            move(table, to - 1, to, call.budget());
        }
        table.put(key, call.get(call.count()), call.budget());
        return Values.NONE;
    }

    private static Object remove(Call call) {
        LuaTable table = call.table(1);
        int last = table.length();
        int key = call.integer(2, last);
        if (key < 1 || key > last) {
            return Values.NONE;
        }
        Object removed = table.get(key, call.budget());
        for (int to = key; to < last; to++) {
            move(table, to + 1, to, call.budget());
        }
        table.put(last, NIL, call.budget());
        return removed;
    }

    private static void move(LuaTable table, int from, int to, ScriptBudget budget) {
        budget.step(MOVE_STEPS);
        table.put(to, table.get(from, budget), budget);
    }

    private static Object largestKey(Call call) {
        LuaTable table = call.table(1);
        double largest = 0;
        for (int at = table.nextPosition(0, call.budget()); at >= 0; at = table.nextPosition(at + 1, call.budget())) {
            if (table.keyAt(at) instanceof Double key && key > largest) {
                largest = key;
            }
        }
        return largest;
    }

    private static Object setLength(Call call) {
        call.table(1);
        throw LuaError.inLibrary("'setn' is obsolete");
    }
}
