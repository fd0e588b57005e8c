package io.quorate.kv.migration;

/**
 * The record of a migration that has begun to write, and has not reached its end. It is an ordinary key of the default
 * column family, so it outlasts the command, and nodes report it in their status.
 *
 * @param description what is copied, as a noun phrase
 */
public record UnfinishedCopy(String key, String description) {
    public static final String KEY_PREFIX = "quorate-migrate/";

    /**
     * Names a copy.
     *
     * @param subject equal for copies of which a later one completes an earlier one
     */
    public static UnfinishedCopy of(String subject, String description) {
        return new UnfinishedCopy(KEY_PREFIX + subject.replaceAll("[^\\w.:/-]", "_"), description);
    }
}
