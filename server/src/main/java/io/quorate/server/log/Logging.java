package io.quorate.server.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LogbackServiceProvider;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import io.quorate.server.config.LogConfig;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** The log of this process, on standard error. */
public final class Logging {

    static final String OWN = "io.quorate";
    static final String OWN_FILE = "logback.configurationFile";
    private static final String PATTERN = "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{0}: %msg%n";

    private Logging() {}

    /**
     * Applies the log settings of a config, for all nodes of this process. Does nothing if the process was given a
     * logback file of its own, or does not log through logback.
     */
    public static void apply(LogConfig config) {
        ILoggerFactory factory = LoggerFactory.getILoggerFactory();
        if (System.getProperty(OWN_FILE) != null || !(factory instanceof LoggerContext context)) {
            return;
        }
        Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        setLevel(context, config.level());
        root.detachAndStopAllAppenders();
        root.addAppender(limited(context, config));
    }

    /** Loads the classes of the log, even if this process logs nothing. */
    public static void loadClasses() {
        new LogbackServiceProvider().initialize();
    }

    private static void setLevel(LoggerContext context, LogConfig.Level level) {
        Level own = Level.toLevel(level.name());
        context.getLogger(OWN).setLevel(own);
        Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.setLevel(own.isGreaterOrEqual(Level.WARN) ? own : Level.WARN);
        // This Netty class logs a harmless warning on machines with only a loopback
        // interface.
        context.getLogger("io.netty.util.internal.MacAddressUtil").setLevel(Level.OFF);
    }

    /** The present level, in lower case; empty if the process does not log through logback. */
    public static Optional<String> level() {
        return logback()
                .map(context -> context.getLogger(OWN).getEffectiveLevel())
                .map(level -> level.toString().toLowerCase(Locale.ROOT));
    }

    /**
     * Changes the level until the process exits.
     *
     * @return false if the process does not log through logback
     */
    public static boolean setLevel(LogConfig.Level level) {
        logback().ifPresent(context -> setLevel(context, level));
        return logback().isPresent();
    }

    private static Optional<LoggerContext> logback() {
        return LoggerFactory.getILoggerFactory() instanceof LoggerContext context
                ? Optional.of(context)
                : Optional.empty();
    }

    /**
     * Turns the log off. Does nothing if the process was given a logback file of its own, or does not log through
     * logback.
     */
    public static void silence() {
        ILoggerFactory factory = LoggerFactory.getILoggerFactory();
        if (System.getProperty(OWN_FILE) == null && factory instanceof LoggerContext context) {
            context.getLogger(OWN).setLevel(Level.OFF);
            context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).setLevel(Level.OFF);
        }
    }

    /**
     * Redirects the output of libraries that use {@link java.util.logging}, such as gRPC, to this log and nowhere else.
     * Lines below {@code INFO} are dropped.
     */
    public static void bridge() {
        if (!SLF4JBridgeHandler.isInstalled()) {
            SLF4JBridgeHandler.removeHandlersForRootLogger();
            SLF4JBridgeHandler.install();
        }
    }

    private static Appender<ILoggingEvent> limited(LoggerContext context, LogConfig config) {
        Appender<ILoggingEvent> lines = appender(context, config.format());
        if (config.linesMax() == 0) {
            return lines;
        }
        LimitedAppender limited = new LimitedAppender(
                context,
                lines,
                new LineLimit(config.linesMax()),
                System::nanoTime,
                (task, nanos) -> context.getScheduledExecutorService().schedule(task, nanos, TimeUnit.NANOSECONDS));
        limited.start();
        return limited;
    }

    static ConsoleAppender<ILoggingEvent> appender(LoggerContext context, LogConfig.Format format) {
        ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
        appender.setContext(context);
        appender.setName("stderr");
        appender.setTarget("System.err");
        appender.setEncoder(format == LogConfig.Format.JSON ? json(context) : text(context));
        appender.start();
        return appender;
    }

    private static Encoder<ILoggingEvent> text(LoggerContext context) {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern(PATTERN);
        encoder.start();
        return encoder;
    }

    private static Encoder<ILoggingEvent> json(LoggerContext context) {
        JsonEncoder encoder = new JsonEncoder();
        encoder.setContext(context);
        encoder.setWithSequenceNumber(false);
        encoder.setWithNanoseconds(false);
        encoder.setWithContext(false);
        encoder.setWithMarkers(false);
        encoder.setWithMessage(false);
        encoder.setWithArguments(false);
        encoder.setWithFormattedMessage(true);
        encoder.start();
        return encoder;
    }
}
