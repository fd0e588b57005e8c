package io.quorate.server.audit;

import io.quorate.api.internal.DurableFiles;
import io.quorate.api.internal.PrivateFiles;
import io.quorate.server.config.AuditConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;

/**
 * Appends lines to the audit log's file, and syncs them. It opens the file for each write, so another program may
 * rotate it too. Not thread-safe.
 */
final class AuditFile {

    private final AuditConfig config;

    AuditFile(AuditConfig config) {
        this.config = config;
    }

    Path path() {
        return config.file();
    }

    void append(List<String> lines) throws IOException {
        Path file = config.file().toAbsolutePath();
        Path folder = Objects.requireNonNull(file.getParent());
        if (config.isInNodeFolder() && !Files.isDirectory(folder)) {
            return;
        }
        DurableFiles.createDirectories(folder);
        if (Files.isRegularFile(file) && Files.size(file) >= config.bytesMax()) {
            DurableFiles.move(file, file.resolveSibling(file.getFileName() + ".1"));
        }
        boolean isNew = Files.notExists(file);
        String text = (endsInLine(file) ? "\n" : "") + String.join("\n", lines) + "\n";
        try (FileChannel out = PrivateFiles.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            ByteBuffer bytes = StandardCharsets.UTF_8.encode(text);
            while (bytes.hasRemaining()) {
                out.write(bytes);
            }
            if (Files.isRegularFile(file)) {
                out.force(false);
            }
        }
        if (isNew) {
            DurableFiles.syncDirectory(folder);
        }
    }

    /** Whether a crash or a full disk has cut the last line short. */
    private static boolean endsInLine(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (FileChannel in = FileChannel.open(file)) {
            ByteBuffer last = ByteBuffer.allocate(1);
            return in.size() > 0 && in.read(last, in.size() - 1) == 1 && last.get(0) != '\n';
        }
    }
}
