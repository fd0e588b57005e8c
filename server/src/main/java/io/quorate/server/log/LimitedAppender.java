package io.quorate.server.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.event.KeyValuePair;

/**
 * A rate-limiting appender: drops log lines beyond a {@link LineLimit}, and later logs how many it dropped. Debug lines
 * are never dropped, since an operator has turned them on.
 */
final class LimitedAppender extends AppenderBase<ILoggingEvent> {

    /** Runs a task after a delay. */
    interface Later {
        void run(Runnable task, long nanos);
    }

    private final Appender<ILoggingEvent> delegate;
    private final LineLimit limit;
    private final LongSupplier clock;
    private final Later later;
    private boolean reportScheduled;

    /**
     * Creates an appender.
     *
     * @param delegate writes the lines
     * @param clock the monotonic clock, in nanoseconds
     */
    LimitedAppender(
            LoggerContext context, Appender<ILoggingEvent> delegate, LineLimit limit, LongSupplier clock, Later later) {
        this.delegate = delegate;
        this.limit = limit;
        this.clock = clock;
        this.later = later;
        setContext(context);
        setName("limited");
    }

    // Called under this appender's lock.
    @Override
    protected void append(ILoggingEvent event) {
        if (!event.getLevel().isGreaterOrEqual(Level.INFO)) {
            delegate.doAppend(event);
            return;
        }
        boolean isWritten = limit.admits(
                event.getLoggerName(),
                event.getLevel().toString(),
                String.valueOf(event.getMessage()),
                kind(event),
                clock.getAsLong());
        if (isWritten) {
            delegate.doAppend(event);
        } else if (!reportScheduled) {
            reportScheduled = true;
            later.run(this::reportDropped, LineLimit.WINDOW_NANOS);
        }
    }

    /**
     * The kind of engine event that a line reports; empty for other lines. All events are logged with the same format
     * string, so the rate limit needs the kind to count them separately.
     */
    private static String kind(ILoggingEvent event) {
        List<KeyValuePair> pairs = event.getKeyValuePairs();
        if (pairs != null) {
            for (KeyValuePair pair : pairs) {
                if (pair.key.equals("event")) {
                    return String.valueOf(pair.value);
                }
            }
        }
        return "";
    }

    private synchronized void reportDropped() {
        if (!isStarted()) {
            return;
        }
        limit.leftOut(clock.getAsLong()).forEach(this::reportDropped);
        reportScheduled = limit.hasLeftOut();
        if (reportScheduled) {
            later.run(this::reportDropped, LineLimit.WINDOW_NANOS);
        }
    }

    private void reportDropped(LineLimit.LeftOut dropped) {
        Logger logger = ((LoggerContext) getContext()).getLogger(dropped.logger());
        delegate.doAppend(new LoggingEvent(
                LimitedAppender.class.getName(),
                logger,
                Level.toLevel(dropped.level()),
                "{} more lines like this were left out: {}",
                null,
                new Object[] {dropped.count(), dropped.text()}));
    }

    @Override
    public synchronized void stop() {
        if (isStarted()) {
            limit.allLeftOut().forEach(this::reportDropped);
        }
        super.stop();
        delegate.stop();
    }
}
