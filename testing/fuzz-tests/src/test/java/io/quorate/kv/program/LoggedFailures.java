package io.quorate.kv.program;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.AppenderBase;
import java.util.function.BooleanSupplier;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.slf4j.LoggerFactory;

/** Finds the exceptions that a front end, Netty or the state machine catches and only logs. */
public final class LoggedFailures {

    private static final ThreadLocal<Throwable> FIRST = new ThreadLocal<>();

    private static final AppenderBase<ILoggingEvent> OF_FRONT_ENDS = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (event.getThrowableProxy() instanceof ThrowableProxy thrown) {
                note(thrown.getThrowable());
            }
        }
    };

    private static final Handler OF_STATE_MACHINE = new Handler() {
        @Override
        public void publish(LogRecord record) {
            note(record.getThrown());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    private LoggedFailures() {}

    private static void note(Throwable thrown) {
        if (FIRST.get() == null) {
            FIRST.set(thrown);
        }
    }

    /** Returns the result of an action, or throws if this thread logs an exception meanwhile. */
    public static boolean forbidDuring(BooleanSupplier action) {
        var root = (ch.qos.logback.classic.Logger) LoggerFactory.getLogger("ROOT");
        Level level = root.getLevel();
        root.setLevel(Level.WARN);
        FIRST.remove();
        OF_FRONT_ENDS.start();
        root.addAppender(OF_FRONT_ENDS);
        Logger.getLogger("").addHandler(OF_STATE_MACHINE);
        try {
            boolean result = action.getAsBoolean();
            if (FIRST.get() != null) {
                throw new AssertionError("an exception was logged", FIRST.get());
            }
            return result;
        } finally {
            root.setLevel(level);
            root.detachAppender(OF_FRONT_ENDS);
            Logger.getLogger("").removeHandler(OF_STATE_MACHINE);
        }
    }
}
