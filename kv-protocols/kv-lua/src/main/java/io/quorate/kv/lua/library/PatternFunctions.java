package io.quorate.kv.lua.library;

import static io.quorate.kv.lua.value.Nil.NIL;

import io.quorate.kv.lua.value.Buffer;
import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.lua.value.Values;
import io.quorate.kv.lua.vm.Builtin;
import io.quorate.kv.lua.vm.Call;
import io.quorate.kv.lua.vm.Machine;
import java.util.List;

/** The functions of the table {@code string} that take a pattern. */
final class PatternFunctions {

    private static final String SPECIAL = "^$*+?.([%-";

    private PatternFunctions() {}

    static Object find(Call call) {
        String text = call.string(1);
        String pattern = call.string(2);
        int from = start(call, text);
        if (Values.isTrue(call.get(4)) || isPlain(pattern, call.budget())) {
            int at = indexOf(text, pattern, from, call.budget());
            return at < 0 ? NIL : Values.of(at + 1.0, (double) at + pattern.length());
        }
        PatternMatcher matcher = new PatternMatcher(text, pattern, call.budget());
        if (!matcher.search(from, pattern.startsWith("^"))) {
            return NIL;
        }
        Object[] results = new Object[2 + matcher.captureCount()];
        results[0] = matcher.start() + 1.0;
        results[1] = (double) matcher.end();
        for (int i = 2; i < results.length; i++) {
            results[i] = matcher.capture(i - 2);
        }
        return results;
    }

    static Object match(Call call) {
        String text = call.string(1);
        String pattern = call.string(2);
        PatternMatcher matcher = new PatternMatcher(text, pattern, call.budget());
        return matcher.search(start(call, text), pattern.startsWith("^")) ? matcher.captures() : NIL;
    }

    private static int start(Call call, String text) {
        long position = StringLibrary.position(call.whole(3, 1), text);
        return (int) Math.min(text.length(), Math.max(0, position - 1));
    }

    private static boolean isPlain(String pattern, ScriptBudget budget) {
        for (int i = 0; i < pattern.length() && pattern.charAt(i) != 0; i++) {
            budget.step(2);
            if (SPECIAL.indexOf(pattern.charAt(i)) >= 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * Finds {@code part} in {@code text} as {@link String#indexOf} does, but charges {@code budget} for the character
     * comparisons that it makes.
     */
    private static int indexOf(String text, String part, int from, ScriptBudget budget) {
        for (int at = from; at <= text.length() - part.length(); at++) {
            int equal = 0;
            while (equal < part.length() && text.charAt(at + equal) == part.charAt(equal)) {
                equal++;
            }
            budget.step(1L + equal);
            if (equal == part.length()) {
                return at;
            }
        }
        return -1;
    }

    static Object iterate(Call creation) {
        String text = creation.string(1);
        String pattern = creation.string(2);
        int[] next = {0};
        return new Builtin(creation.budget(), List.of(text, pattern), call -> {
            PatternMatcher matcher = new PatternMatcher(text, pattern, call.budget());
            if (!matcher.search(next[0], false)) {
                return Values.NONE;
            }
            next[0] = Math.max(matcher.end(), matcher.start() + 1);
            return matcher.captures();
        });
    }

    static Object substitute(Call call) {
        String text = call.string(1);
        String pattern = call.string(2);
        String template = Values.asString(call.get(3), call.budget());
        int countMax = call.integer(4, text.length() + 1);
        if (template == null && !(call.get(3) instanceof LuaTable) && !Machine.isFunction(call.get(3))) {
            throw call.badArgument(3, "string/function/table expected");
        }
        boolean isAnchored = pattern.startsWith("^");
        PatternMatcher matcher = new PatternMatcher(text, pattern, call.budget());
        Buffer result = new Buffer(call.budget());
        int copied = 0;
        int from = 0;
        int count = 0;
        while (count < (isAnchored ? Math.min(1, countMax) : countMax) && matcher.search(from, isAnchored)) {
            result.add(text, copied, matcher.start());
            if (template != null) {
                expand(template, matcher, result, call.budget());
            } else {
                result.add(lookUp(call, matcher));
            }
            copied = matcher.end();
            from = Math.max(matcher.end(), matcher.start() + 1);
            count++;
        }
        return Values.of(result.add(text, copied, text.length()).build(), (double) count);
    }

    private static void expand(String template, PatternMatcher matcher, Buffer result, ScriptBudget budget) {
        for (int i = 0; i < template.length(); i++) {
            char c = template.charAt(i);
            if (c == '%') {
                c = ++i < template.length() ? template.charAt(i) : 0;
                if (c >= '0' && c <= '9') {
                    long held = budget.held();
                    String part = c == '0' ? matcher.matched() : Values.describe(matcher.capture(c - '1'), budget);
                    budget.release(held);
                    result.add(part);
                    continue;
                }
            }
            result.addByte(c);
        }
    }

    /** The replacement that a table or a function gives for a match. */
    private static String lookUp(Call call, PatternMatcher matcher) {
        ScriptBudget budget = call.budget();
        long held = budget.held();
        Object value = call.get(3) instanceof LuaTable table
                ? call.machine().operators().index(table, matcher.capture(0))
                : Values.first(call.machine().call(call.get(3), matcher.captures()));
        String replacement = Values.isTrue(value) ? Values.asString(value, budget) : matcher.matched();
        if (replacement == null) {
            throw LuaError.inLibrary("invalid replacement value (a " + Values.typeName(value) + ")");
        }
        budget.release(held);
        return replacement;
    }
}
