package io.quorate.kv.lua.compiler;

import io.quorate.kv.lua.value.Values;

/**
 * Where an operand came from, for error messages.
 *
 * @param kind {@code local}, {@code upvalue}, {@code global}, {@code field} or {@code method}
 */
public record Variable(String kind, String name) {

    /** The origin of an operand that was computed. */
    public static final Variable NONE = new Variable("", "?");

    /** The name, shortened for a message. */
    public String shownName() {
        return Values.excerpt(name);
    }

    public boolean isKnown() {
        return !kind.isEmpty();
    }

    public boolean isMethod() {
        return kind.equals("method");
    }
}
