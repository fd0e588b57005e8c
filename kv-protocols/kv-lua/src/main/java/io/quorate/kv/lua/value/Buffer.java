package io.quorate.kv.lua.value;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;

/** Builds a string, and charges the budget as the string grows. */
public final class Buffer {

    private final ScriptBudget budget;
    private byte[] bytes = new byte[0];
    private int length;

    public Buffer(ScriptBudget budget) {
        this.budget = budget;
    }

    public int length() {
        return length;
    }

    /** Appends the lowest eight bits. */
    public Buffer addByte(int value) {
        reserve(1);
        bytes[length++] = (byte) value;
        return this;
    }

    public Buffer add(String text) {
        return add(text, 0, text.length());
    }

    public Buffer add(String text, int from, int to) {
        reserve(to - from);
        for (int i = from; i < to; i++) {
            bytes[length++] = (byte) text.charAt(i);
        }
        return this;
    }

    /** Appends the lowest bytes of a number. Beyond the eighth, they are zero. */
    public Buffer addInteger(long value, int size, boolean isBigEndian) {
        for (int i = 0; i < size; i++) {
            int place = isBigEndian ? size - 1 - i : i;
            addByte(place < Long.BYTES ? (int) (value >>> (8 * place)) : 0);
        }
        return this;
    }

    private void reserve(int more) {
        budget.step(1 + more / 2);
        long needed = (long) length + more;
        if (needed > bytes.length) {
            long capacity = Math.max(needed, 2L * bytes.length + 32);
            budget.allocate(capacity);
            bytes = Arrays.copyOf(bytes, Math.toIntExact(capacity));
        }
    }

    public String build() {
        budget.allocateString(length);
        return new String(bytes, 0, length, ISO_8859_1);
    }
}
