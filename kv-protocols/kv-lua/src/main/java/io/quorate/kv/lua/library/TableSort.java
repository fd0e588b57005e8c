package io.quorate.kv.lua.library;

import static io.quorate.kv.lua.value.Nil.NIL;

import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.lua.value.Values;
import io.quorate.kv.lua.vm.Call;
import io.quorate.kv.lua.vm.Machine;

/**
 * {@code table.sort}: a quicksort around the median of three. The sort is not stable, so it picks its pivots as Lua 5.1
 * does, to leave equal elements in the same order as Lua does.
 */
final class TableSort {

    private static final int COMPARISON_STEPS = 8;

    private final Machine machine;
    private final ScriptBudget budget;
    private final LuaTable table;
    private final Object order;

    private TableSort(Call call) {
        this.machine = call.machine();
        this.budget = call.budget();
        this.table = call.table(1);
        this.order = call.get(2) == NIL ? NIL : call.function(2);
    }

    static Object sort(Call call) {
        TableSort sort = new TableSort(call);
        sort.sort(1, sort.table.length());
        return Values.NONE;
    }

    /**
     * Sorts the elements from {@code first} to {@code last}. Recurses only into the smaller partition, so the depth is
     * logarithmic.
     */
    private void sort(int first, int last) {
        budget.enter();
        int low = first;
        int high = last;
        while (low < high && !orderEndsAndMiddle(low, high)) {
            int pivot = partition(low, high);
            if (pivot - low < high - pivot) {
                sort(low, pivot - 1);
                low = pivot + 1;
            } else {
                sort(pivot + 1, high);
                high = pivot - 1;
            }
        }
        budget.leave();
    }

    /** Sorts the first, middle and last element. Returns true if the range has no other elements. */
    private boolean orderEndsAndMiddle(int low, int high) {
        swapIfLess(high, low);
        int middle = (low + high) >>> 1;
        if (middle > low && !swapIfLess(middle, low)) {
            swapIfLess(high, middle);
        }
        return high - low <= 2;
    }

    /** Partitions the range around its middle element, and returns that element's final index. */
    private int partition(int low, int high) {
        int middle = (low + high) >>> 1;
        Object pivot = get(middle);
        int height = machine.keep(pivot);
        swap(middle, high - 1);
        int up = low;
        int down = high - 1;
        while (true) {
            while (isLess(get(++up), pivot)) {
                checkOrder(up <= high);
            }
            while (isLess(pivot, get(--down))) {
                checkOrder(down >= low);
            }
            if (down < up) {
                swap(high - 1, up);
                machine.dropKept(height);
                return up;
            }
            swap(up, down);
        }
    }

    private static void checkOrder(boolean isInRange) {
        if (!isInRange) {
            throw LuaError.inLibrary("invalid order function for sorting");
        }
    }

    private boolean swapIfLess(int a, int b) {
        boolean isLess = isLess(get(a), get(b));
        if (isLess) {
            swap(a, b);
        }
        return isLess;
    }

    private boolean isLess(Object a, Object b) {
        budget.step(COMPARISON_STEPS);
        return order == NIL ? machine.operators().isLess(a, b) : Values.isTrue(Values.first(machine.call(order, a, b)));
    }

    private void swap(int a, int b) {
        Object first = get(a);
        table.put(a, get(b), budget);
        table.put(b, first, budget);
    }

    private Object get(int key) {
        return table.get(key, budget);
    }
}
