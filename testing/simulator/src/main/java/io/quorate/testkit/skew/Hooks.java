package io.quorate.testkit.skew;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.util.function.LongSupplier;

/**
 * What redirected code calls in place of the JDK. On a thread that has set nothing, each method answers as the JDK
 * does.
 *
 * <p>This class is only a template: {@link Redirection} defines a renamed copy inside {@code java.base}, where every
 * class can see it. So it may use nothing but that module.
 */
public final class Hooks {

    /** Returns the milliseconds by which this thread's clocks are ahead. */
    public static final ThreadLocal<LongSupplier> AHEAD_MILLIS = new ThreadLocal<>();

    /** Decides the order of immutable sets and maps: its sign the direction, its bits the start. */
    public static final ThreadLocal<Long> ORDER = new ThreadLocal<>();

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final MethodHandle NANO_TIME_ADJUSTMENT;
    private static final boolean IS_REVERSED;
    private static final long SALT;

    static {
        try {
            NANO_TIME_ADJUSTMENT = MethodHandles.lookup()
                    .findStatic(
                            Class.forName("jdk.internal.misc.VM"),
                            "getNanoTimeAdjustment",
                            MethodType.methodType(long.class, long.class));
            IS_REVERSED = ofCollections("REVERSE").getBoolean(null);
            SALT = ofCollections("SALT32L").getLong(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this JDK is not known", e);
        }
    }

    private Hooks() {}

    private static Field ofCollections(String name) throws ReflectiveOperationException {
        Field field = Class.forName("java.util.ImmutableCollections").getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    public static long currentTimeMillis() {
        return aheadMillis() + System.currentTimeMillis();
    }

    public static long nanoTime() {
        return aheadMillis() * NANOS_PER_MILLI + System.nanoTime();
    }

    /** The source of {@code Instant.now}: the nanoseconds since a second, or -1 if that is far. */
    public static long getNanoTimeAdjustment(long epochSecond) throws Throwable {
        long nanos = (long) NANO_TIME_ADJUSTMENT.invokeExact(epochSecond);
        return nanos == -1 ? -1 : nanos + aheadMillis() * NANOS_PER_MILLI;
    }

    private static long aheadMillis() {
        LongSupplier ahead = AHEAD_MILLIS.get();
        return ahead == null ? 0 : ahead.getAsLong();
    }

    public static boolean isReversed() {
        Long order = ORDER.get();
        return order == null ? IS_REVERSED : order < 0;
    }

    public static long salt() {
        Long order = ORDER.get();
        return order == null ? SALT : order & 0xFFFF_FFFFL;
    }
}
