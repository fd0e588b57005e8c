package io.quorate.server.config;

import java.util.Locale;

/**
 * The settings of the log of a process.
 *
 * @param level the least severe level that is logged
 * @param format the form of its lines
 * @param linesMax the most lines of one kind in ten seconds; 0 for no limit
 */
public record LogConfig(Level level, Format format, int linesMax) {

    /** The default value of {@code linesMax}. */
    public static final int LINES_MAX = 100;

    /** The levels; each includes those before it. */
    public enum Level {
        ERROR,
        WARN,
        INFO,
        DEBUG
    }

    /** The form of a line. */
    public enum Format {
        /** Text for people. */
        TEXT,
        /** One JSON object. */
        JSON
    }

    /** The log settings in {@code config}, which must have passed validation. */
    public static LogConfig of(Config config) {
        return new LogConfig(
                Level.valueOf(word(config, ConfigSchema.LOG_LEVEL)),
                Format.valueOf(word(config, ConfigSchema.LOG_FORMAT)),
                Integer.parseInt(config.text(ConfigSchema.LOG_LINES)));
    }

    private static String word(Config config, String key) {
        return config.text(key).toUpperCase(Locale.ROOT);
    }
}
