package io.quorate.it;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.DurableStateMachine;
import io.quorate.api.FileSnapshot;
import io.quorate.api.StateSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;

/**
 * Appends the first letter of each command to a text in a file, and returns that text. Its snapshots are files, whose
 * bytes differ each time.
 */
final class FileJournal implements DurableStateMachine {

    private static final String NAME = "journal";
    private static final String ROW = "row-";

    private final Path folder;
    private final Properties state = new Properties();

    /** Whether the process seems to die just after its next commit. */
    volatile boolean diesAfterCommit;

    FileJournal(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        if (Files.exists(folder.resolve(NAME))) {
            load(folder);
        }
    }

    synchronized String text() {
        return state.getProperty("text", "");
    }

    @Override
    public synchronized long lastApplied() {
        return Long.parseLong(state.getProperty("position", "0"));
    }

    @Override
    public synchronized Bytes execute(Decision decision) {
        state.setProperty("text", text() + decision.command().slice(0, 1).toUtf8());
        return Bytes.utf8(text());
    }

    @Override
    public synchronized void commit(long position, Map<Bytes, Optional<Bytes>> sessionRows) {
        state.setProperty("position", Long.toString(position));
        sessionRows.forEach((key, value) -> state.compute(
                ROW + key.toHex(), (any, old) -> value.map(Bytes::toHex).orElse(null)));
        storeIn(folder);
        if (diesAfterCommit) {
            throw new IllegalStateException("died on purpose");
        }
    }

    @Override
    public synchronized Map<Bytes, Bytes> sessionRows() {
        Map<Bytes, Bytes> rows = new HashMap<>();
        state.stringPropertyNames().stream()
                .filter(name -> name.startsWith(ROW))
                .forEach(name -> rows.put(hex(name.substring(ROW.length())), hex(state.getProperty(name))));
        return rows;
    }

    private static Bytes hex(String digits) {
        return Bytes.wrap(HexFormat.of().parseHex(digits));
    }

    @Override
    public synchronized StateSnapshot prepareSnapshot() {
        Path copy = folder.resolve(UUID.randomUUID().toString());
        storeIn(copy);
        return FileSnapshot.of(lastApplied(), copy, name -> false);
    }

    @Override
    public synchronized void restore(long position, InputStream in) throws IOException {
        Path copy = folder.resolve(UUID.randomUUID().toString());
        FileSnapshot.unpack(in, copy);
        load(copy);
        storeIn(folder);
    }

    private void load(Path from) throws IOException {
        try (InputStream in = Files.newInputStream(from.resolve(NAME))) {
            state.clear();
            state.load(in);
        }
    }

    private void storeIn(Path to) {
        try (OutputStream out =
                Files.newOutputStream(Files.createDirectories(to).resolve(NAME))) {
            state.store(out, UUID.randomUUID().toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {}
}
