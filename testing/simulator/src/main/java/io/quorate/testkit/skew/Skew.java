package io.quorate.testkit.skew;

import java.io.IOException;
import java.lang.instrument.UnmodifiableClassException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javax.management.JMException;
import org.jspecify.annotations.Nullable;

/**
 * How the JDK of one state machine differs from that of the others. Its clocks keep running, so code that waits for a
 * deadline still ends.
 */
public final class Skew {

    /** Changes nothing. */
    public static final Skew NONE = new Skew(null, 0, 0, 0);

    private static final long FAR_MILLIS = Duration.ofDays(30 * 365 + 45).toMillis();

    /** More than an hour, so that a few calls see all hours of the day. */
    private static final long STEP_MILLIS =
            Duration.ofMinutes(67).plusMillis(1_001).toMillis();

    /** Keeps the skew within what nanoseconds can express. */
    private static final long AHEAD_MILLIS_MAX = 3 * FAR_MILLIS;

    /** Loggers keep the real time, since they name and delete files by it. */
    private static final List<String> LOGGERS =
            List.of("java.util.logging.", "org.slf4j.", "ch.qos.logback.", "org.apache.logging.");

    private record Switches(ThreadLocal<LongSupplier> aheadMillis, ThreadLocal<Long> order) {}

    /** Installs the hooks at their first use. */
    private static final class Installed {
        static final @Nullable Switches SWITCHES = install();
    }

    /** A call into a state machine. */
    public interface Call<T, E extends Throwable> {
        T run() throws E;
    }

    private final @Nullable Switches switches;
    private final long stepMillis;
    private final boolean isReversed;
    private final Random starts;
    private long aheadMillis;
    private @Nullable String clockRead;
    private boolean isTracing;

    private Skew(@Nullable Switches switches, int number, long aheadMillis, long stepMillis) {
        this.switches = switches;
        this.aheadMillis = aheadMillis;
        this.stepMillis = stepMillis;
        this.isReversed = number % 2 == 1;
        this.starts = new Random(number);
    }

    /**
     * The skew of a state machine, by its number modulo 4. Number 0 has the real time, 1 is decades ahead, and 2 begins
     * in 1970. For 1 and 3, more than an hour passes between any two calls.
     */
    public static Skew of(int number) {
        Switches switches = Installed.SWITCHES;
        return switch (number % 4) {
            case 0 -> new Skew(switches, number, 0, 0);
            case 1 -> new Skew(switches, number, FAR_MILLIS, STEP_MILLIS);
            case 2 -> new Skew(switches, number, -System.currentTimeMillis(), 0);
            default -> new Skew(switches, number, 0, STEP_MILLIS);
        };
    }

    // The fields of the copy have the types of those of Hooks.
    @SuppressWarnings("unchecked")
    private static @Nullable Switches install() {
        try {
            Class<?> hooks = Redirection.install();
            return new Switches(
                    (ThreadLocal<LongSupplier>) hooks.getField("AHEAD_MILLIS").get(null),
                    (ThreadLocal<Long>) hooks.getField("ORDER").get(null));
        } catch (IOException
                | JMException
                | ReflectiveOperationException
                | UnmodifiableClassException
                | RuntimeException
                | LinkageError e) {
            // Not SLF4J: tests turn that log off, since it is full of simulated faults.
            System.getLogger("StateMachineCheck")
                    .log(
                            System.Logger.Level.WARNING,
                            "all replicas share one clock, so a read of it may go unnoticed; run the test on a full JDK with -XX:+EnableDynamicAgentLoading",
                            e);
            return null;
        }
    }

    /** Runs a call with this skew, on this thread. */
    public <T, E extends Throwable> T apply(Call<T, E> call) throws E {
        if (switches == null) {
            return call.run();
        }
        LongSupplier outerClock = switches.aheadMillis.get();
        Long outerOrder = switches.order.get();
        aheadMillis = Math.min(aheadMillis + stepMillis, AHEAD_MILLIS_MAX);
        switches.aheadMillis.set(this::onClockRead);
        // The direction never changes, since an iterator may outlive a call.
        switches.order.set(Integer.toUnsignedLong(starts.nextInt()) | (isReversed ? Long.MIN_VALUE : 0));
        try {
            return call.run();
        } finally {
            switches.aheadMillis.set(outerClock);
            switches.order.set(outerOrder);
        }
    }

    private long onClockRead() {
        if (isTracing) {
            return 0;
        }
        isTracing = true;
        try {
            Optional<StackWalker.StackFrame> reader = StackWalker.getInstance().walk(Skew::reader);
            if (reader.filter(Skew::isLogger).isPresent()) {
                return 0;
            }
            if (clockRead == null) {
                clockRead = reader.map(Object::toString).orElse(null);
            }
            return aheadMillis;
        } finally {
            isTracing = false;
        }
    }

    private static Optional<StackWalker.StackFrame> reader(Stream<StackWalker.StackFrame> frames) {
        return frames.dropWhile(frame -> frame.getClassName().equals(Skew.class.getName()))
                .filter(frame -> isLogger(frame) || !isOfJdk(frame))
                .findFirst();
    }

    private static boolean isOfJdk(StackWalker.StackFrame frame) {
        return frame.getClassName().startsWith("java.") || frame.getClassName().startsWith("sun.");
    }

    private static boolean isLogger(StackWalker.StackFrame frame) {
        return LOGGERS.stream().anyMatch(frame.getClassName()::startsWith);
    }

    /** Where a clock was first read since this method was last called; empty if none was. */
    public Optional<String> takeClockRead() {
        Optional<String> read = Optional.ofNullable(clockRead);
        clockRead = null;
        return read;
    }
}
