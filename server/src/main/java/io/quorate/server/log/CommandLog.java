package io.quorate.server.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.core.spi.ContextAwareBase;
import io.quorate.server.config.LogConfig;
import java.util.stream.Stream;

/**
 * The log with which the {@code quorate} command begins: the warnings of Quorate and the errors of libraries. Commands
 * report their own failures, and a node then applies the settings of its config. The command's jar registers this class
 * with logback, which is slow to read the same from XML.
 */
public final class CommandLog extends ContextAwareBase implements Configurator {

    @Override
    public ExecutionStatus configure(LoggerContext loggers) {
        if (hasLogbackFile()) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        loggers.getLogger(Logging.OWN).setLevel(Level.WARN);
        Logger root = loggers.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.ERROR);
        root.addAppender(Logging.appender(loggers, LogConfig.Format.TEXT));
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** The user may name one, and an application that runs a benchmark may bring its own. */
    private static boolean hasLogbackFile() {
        ClassLoader loader = CommandLog.class.getClassLoader();
        return System.getProperty(Logging.OWN_FILE) != null
                || Stream.of("logback-test.xml", "logback.xml").anyMatch(file -> loader.getResource(file) != null);
    }
}
