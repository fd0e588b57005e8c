package io.quorate.kv.lua;

import static io.quorate.kv.lua.value.Nil.NIL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.ScriptBudget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LuaTableTest {

    private final ScriptBudget budget = new ScriptBudget(steps -> {}, Long.MAX_VALUE);

    @Test
    void behavesLikeAMap() {
        Random random = new Random(1);
        for (int round = 0; round < 50; round++) {
            LuaTable table = new LuaTable(budget);
            Map<Object, Object> model = new HashMap<>();
            for (int i = 0; i < 300; i++) {
                int number = random.nextInt(2 + round);
                Object key = random.nextInt(3) == 0 ? "k" + number : Double.valueOf(number);
                Object value = random.nextInt(3) == 0 ? NIL : Double.valueOf(i);
                table.put(key, value, budget);
                model.compute(key, (same, old) -> value == NIL ? null : value);
                assertThat(table.get(key, budget)).isEqualTo(value);
                assertThat(entries(table)).isEqualTo(model);
                int border = table.length();
                assertThat(border == 0 || model.containsKey((double) border)).isTrue();
                assertThat(model.containsKey(border + 1.0)).isFalse();
            }
        }
    }

    private Map<Object, Object> entries(LuaTable table) {
        Map<Object, Object> entries = new HashMap<>();
        int at = table.nextPosition(0, budget);
        while (at >= 0) {
            entries.merge(table.keyAt(at), table.valueAt(at), (first, second) -> "visited twice");
            at = table.nextPosition(table.positionAfter(table.keyAt(at), budget), budget);
        }
        return entries;
    }

    /** Comparing each key with all others would take many minutes. */
    @Test
    void keysWithOneHashCodeAreFoundQuickly() {
        int bits = 17;
        int hash = "Aa".repeat(bits).hashCode();
        List<Object> keys = new ArrayList<>();
        for (int i = 0; i < 1 << bits; i++) {
            StringBuilder text = new StringBuilder();
            for (int bit = 0; bit < bits; bit++) {
                text.append((i >> bit & 1) == 0 ? "Aa" : "BB");
            }
            long high = 0x4000_0000L + i;
            keys.add(text.toString());
            keys.add(Double.longBitsToDouble(high << 32 | Integer.toUnsignedLong((int) high ^ hash)));
        }
        assertThat(keys.stream().map(Object::hashCode).distinct()).hasSize(1);
        LuaTable table = new LuaTable(budget);
        assertTimeoutPreemptively(Duration.ofSeconds(60), () -> keys.forEach(key -> table.put(key, key, budget)));
        assertThat(table.get(keys.get(7), budget)).isEqualTo(keys.get(7));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "for i = 1, n do t['k' .. i] = i end while next(t) do t[next(t)] = nil end",
                "for i = 1, n do t[i] = i end while next(t) do t[next(t)] = nil end",
                "for i = 1, n do t[-i] = i end for i = 1, n do t[-i] = nil t[-i - n] = i end",
                "for i = 1, n do t['k' .. i] = i t['k' .. i] = nil next(t) end",
                "for i = n, 1, -1 do t[i] = i end for i = 1, n do table.remove(t) t[#t + 1] = 1 t[#t] = nil end",
            })
    void churnCostsLinearWork(String text) {
        assertThat(steps(text, 16_000)).isLessThan(5 * steps(text, 4_000));
    }

    private static long steps(String text, int n) {
        Runs runs = new Runs();
        assertThat(runs.run("local t, n = {}, " + n + " " + text)).isEqualTo("nil");
        return runs.steps();
    }
}
