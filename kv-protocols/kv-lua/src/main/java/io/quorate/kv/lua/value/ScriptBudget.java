package io.quorate.kv.lua.value;

import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The limits of one run of a script: steps, memory, and the depth of the Java stack. All three are counted by fixed
 * rules and never measured, so a run ends at the same point on every JVM.
 *
 * <p>Memory is charged before it is allocated. When the total exceeds the limit, a {@link Census} recounts the memory
 * that the script can still reach, so garbage costs steps but does not count against the memory limit. A census cannot
 * see values that only Java variables refer to. So each allocation also counts as <em>held</em>, and is added to the
 * census's total, until the interpreter {@linkplain #release releases} it.
 */
public final class ScriptBudget {

    private static final long REGION_BYTES = 2 << 20;

    /**
     * The maximum depth of recursion in Java. Each level takes a few frames, and all levels fit into a stack of 512
     * KiB.
     */
    private static final int DEPTH_MAX = 200;

    private static final int STRING_BYTES = 48;
    private static final int BYTES_PER_STEP = 8;
    private static final int UNWIND_STEPS = 1024;
    private static final int STEPS_PER_REPORT = 4096;

    private final LongConsumer meter;
    private final long bytesMax;
    private Consumer<Census> roots = census -> {};
    private long unreportedSteps;
    private long usedBytes;
    private long heldBytes;
    private int depth;
    private int lastId;
    private int censuses;

    /**
     * @param meter receives the charged steps in batches. It can end the run by throwing any exception other than a
     *     {@link LuaError}
     */
    public ScriptBudget(LongConsumer meter, long bytesMax) {
        this.meter = meter;
        this.bytesMax = bytesMax;
    }

    /** Sets the roots from which a census counts the reachable memory. */
    public void countFrom(Consumer<Census> roots) {
        this.roots = roots;
    }

    /** Charges steps. A step is about the cost of handling one byte. */
    public void step(long steps) {
        unreportedSteps += steps;
        if (unreportedSteps >= STEPS_PER_REPORT) {
            report();
        }
    }

    /** Charges for comparing or copying bytes in bulk. */
    public void stepOver(long bytes) {
        step(bytes / BYTES_PER_STEP);
    }

    /** Passes the steps that were charged since the last report to the meter. */
    public void report() {
        long steps = unreportedSteps;
        unreportedSteps = 0;
        meter.accept(steps);
    }

    /** Charges for memory that the caller is about to allocate. */
    public void allocate(long bytes) {
        usedBytes += bytes;
        heldBytes += bytes;
        if (usedBytes > bytesMax) {
            takeCensus();
        }
        stepOver(bytes);
    }

    /** Throws unless this much more memory would fit, for what the host holds during a call. */
    public void requireRoom(long bytes) {
        if (usedBytes + bytes > bytesMax) {
            takeCensus();
        }
        if (usedBytes + bytes > bytesMax) {
            throw new MemoryLimitException(bytesMax);
        }
    }

    public void allocateString(long length) {
        allocate(stringBytes(length));
    }

    /**
     * The memory of a string of this length. A huge string costs extra, since the garbage collector gives it whole
     * regions and wastes the rest of the last one.
     */
    public static long stringBytes(long length) {
        return STRING_BYTES + (length < REGION_BYTES / 2 - 64 ? length : length + Math.min(length, REGION_BYTES));
    }

    /** Charges for a short string that is already allocated, and returns it. */
    public String paid(String text) {
        allocateString(text.length());
        return text;
    }

    /** Charges for a substring, and returns it. */
    public String substring(String text, int from, int to) {
        if (to - from == text.length()) {
            return text;
        }
        allocateString(to - from);
        return text.substring(from, to);
    }

    private void takeCensus() {
        Census census = new Census(++censuses);
        roots.accept(census);
        usedBytes = census.finish() + heldBytes;
        if (usedBytes > bytesMax) {
            throw new MemoryLimitException(bytesMax);
        }
        step(census.steps());
    }

    public long usedBytes() {
        return usedBytes;
    }

    /**
     * The bytes that count as held: allocated, but possibly referenced only by Java variables. Pass this number to
     * {@link #release} later.
     */
    public long held() {
        return heldBytes;
    }

    /**
     * Stops counting the memory allocated since {@code mark}, a result of {@link #held}, as held. That memory must by
     * now be garbage, or be reachable by a {@link Census}.
     */
    public void release(long mark) {
        heldBytes = mark;
    }

    /** Begins a level of recursion in Java. Returns false if the maximum depth is reached. */
    public boolean tryEnter() {
        if (depth == DEPTH_MAX) {
            return false;
        }
        depth++;
        return true;
    }

    /** Begins a level of recursion in Java, or throws a {@link LuaError}. */
    public void enter() {
        if (!tryEnter()) {
            throw LuaError.inOperator("C stack overflow");
        }
    }

    /** Ends a level of recursion. */
    public void leave() {
        depth--;
    }

    /** Resets the recursion depth after an error was caught, and charges for the unwinding, which is slow. */
    public void unwindTo(int catcherDepth) {
        int levels = depth - catcherDepth;
        depth = catcherDepth;
        step(UNWIND_STEPS * (1L + levels));
    }

    public int depth() {
        return depth;
    }

    int nextId() {
        return ++lastId;
    }
}
