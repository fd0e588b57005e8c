package io.quorate.cli.kv;

import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.UsageException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the entries of an export file. An instance reads only one input. */
final class EntryFile {
    private static final int UNKNOWN_FIELDS_MAX = 10;

    private final String name;
    private final Optional<String> target;

    /** For each unknown field, the first line that has it. */
    private final Map<String, Long> unknownFields = new LinkedHashMap<>();

    private @Nullable String source;
    private long line;

    /**
     * @param name the name of the input in messages
     * @param target the column family for all entries; empty for the one that each names
     */
    EntryFile(String name, Optional<String> target) {
        this.name = name;
        this.target = target;
    }

    /**
     * Passes each entry to the consumer.
     *
     * @throws UsageException if a line is invalid, or the input has no entry
     */
    void read(InputStream in, Consumer<EntryLine> entries) {
        boolean isEmpty = true;
        try {
            TextLines lines = TextLines.of(in);
            for (String text = next(lines); text != null; text = next(lines)) {
                if (!text.isBlank()) {
                    entries.accept(moved(EntryLine.parse(text, this::onUnknownField)));
                    isEmpty = false;
                }
            }
        } catch (UsageException e) {
            throw new UsageException(name + ":" + line + ": " + e.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(CommandRunner.message(e), e);
        }
        if (isEmpty) {
            throw new UsageException(name + " has no entries: did the export fail?");
        }
    }

    private @Nullable String next(TextLines lines) throws IOException {
        line++;
        return lines.next();
    }

    private void onUnknownField(String field) {
        if (unknownFields.size() < UNKNOWN_FIELDS_MAX) {
            unknownFields.putIfAbsent(field, line);
        }
    }

    /**
     * Moves an entry to the target column family, if there is one. Refuses to merge two column families, since their
     * keys could overwrite each other.
     */
    private EntryLine moved(EntryLine entry) {
        if (target.isEmpty()) {
            return entry;
        }
        if (source != null && !source.equals(entry.family())) {
            throw new UsageException(
                    "the column families '%s' and '%s' cannot both go into '%s': import the lines of one of them, or choose no column family"
                            .formatted(source, entry.family(), target.get()));
        }
        source = entry.family();
        return entry.in(target.get());
    }

    /** A warning for each field that was not imported. */
    List<String> warnings() {
        return unknownFields.entrySet().stream()
                .map(field ->
                        "%s:%s: the field '%s' is not imported; an entry has only cf, key, keyHex, value, valueHex and expiresAt"
                                .formatted(name, field.getValue(), LineTokenizer.shown(field.getKey())))
                .toList();
    }
}
