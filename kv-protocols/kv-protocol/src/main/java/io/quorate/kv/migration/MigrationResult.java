package io.quorate.kv.migration;

import java.util.Map;

/**
 * What a migration has copied.
 *
 * @param text the result as human-readable text
 * @param fields the result for {@code --json}: numbers, texts, booleans, and lists and maps of them, in the map's order
 * @param isComplete false if something was left out; the command then exits with 1
 */
public record MigrationResult(String text, Map<String, ?> fields, boolean isComplete) {}
