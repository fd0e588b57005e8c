package io.quorate.it;

import io.quorate.api.Bytes;
import io.quorate.api.CanonicalState;
import io.quorate.api.Decision;
import io.quorate.api.DurableStateMachine;
import io.quorate.api.FileSnapshot;
import io.quorate.api.StateSnapshot;
import io.quorate.api.internal.DurableFiles;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Appends each command to a text in a file, as a plain {@link DurableStateMachine}. Its canonical form has its session
 * rows, as an application's may.
 */
class PlainLetters implements DurableStateMachine, CanonicalState {

    private static final String TEXT = "text";
    private static final String POSITION = "position";

    private final Path file;
    private final SortedMap<String, String> rows = new TreeMap<>();

    PlainLetters(Path folder) throws IOException {
        this.file = Files.createDirectories(folder).resolve("letters");
        if (Files.exists(file)) {
            load(Files.readString(file));
        }
    }

    synchronized String text() {
        return rows.getOrDefault(TEXT, "");
    }

    @Override
    public synchronized long lastApplied() {
        return Long.parseLong(rows.getOrDefault(POSITION, "0"));
    }

    @Override
    public synchronized Bytes execute(Decision decision) {
        if (decision.command().toUtf8().equals("!")) {
            throw new IllegalArgumentException("no letter");
        }
        rows.put(TEXT, text() + decision.command().toUtf8());
        return Bytes.utf8(text());
    }

    @Override
    public synchronized void commit(long position, Map<Bytes, Optional<Bytes>> sessionRows) {
        rows.put(POSITION, Long.toString(position));
        sessionRows.forEach((key, value) -> rows.compute(
                "#" + key.toHex(), (any, old) -> value.map(Bytes::toHex).orElse(null)));
        try {
            DurableFiles.write(file, lines(rows));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public synchronized Map<Bytes, Bytes> sessionRows() {
        Map<Bytes, Bytes> found = new HashMap<>();
        rows.subMap("#", "$").forEach((key, value) -> found.put(hex(key.substring(1)), hex(value)));
        return found;
    }

    private static Bytes hex(String digits) {
        return Bytes.wrap(HexFormat.of().parseHex(digits));
    }

    private static String lines(Map<String, String> all) {
        return all.entrySet().stream().map(row -> row + "\n").collect(Collectors.joining());
    }

    private void load(String lines) {
        rows.clear();
        lines.lines().map(line -> line.split("=", 2)).forEach(row -> rows.put(row[0], row[1]));
    }

    @Override
    public synchronized void writeCanonical(DataOutputStream out) throws IOException {
        out.writeChars(text() + lines(rows.subMap("#", "$")));
    }

    @Override
    public synchronized StateSnapshot prepareSnapshot() {
        try {
            Path copy = Files.createTempDirectory(file.getParent(), "copy");
            Files.writeString(copy.resolve("letters"), lines(rows));
            return FileSnapshot.of(lastApplied(), copy, name -> false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public synchronized void restore(long position, InputStream in) throws IOException {
        Path copy = file.resolveSibling(UUID.randomUUID().toString());
        FileSnapshot.unpack(in, copy);
        DurableFiles.move(copy.resolve("letters"), file);
        load(Files.readString(file));
    }

    @Override
    public void close() {}
}
