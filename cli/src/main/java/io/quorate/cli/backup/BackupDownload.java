package io.quorate.cli.backup;

import io.quorate.admin.v1.BackupPart;
import io.quorate.cli.command.ProgressLine;
import io.quorate.kv.client.KvAdmin;
import io.quorate.runtime.backup.BackupInfo;
import io.quorate.runtime.backup.BackupWriter;
import java.io.IOException;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Writes the parts of a backup that a node streams into a file. */
public final class BackupDownload implements KvAdmin.BackupReceiver {

    private final BackupWriter.Target file;
    private final ProgressLine progress;
    private @Nullable BackupWriter writer;
    private OptionalInt crc32c = OptionalInt.empty();

    public BackupDownload(BackupWriter.Target file, ProgressLine progress) {
        this.file = file;
        this.progress = progress;
    }

    @Override
    public void onPart(BackupPart next) throws IOException {
        if (writer == null && next.hasHeader()) {
            writer = new BackupWriter(file, BackupInfo.decode(next.getHeader().toByteArray()));
        } else if (writer != null && next.hasState()) {
            progress.update(
                    writer.write(next.getState().toByteArray()), writer.info().size(), "");
        } else if (writer != null && next.hasEnd()) {
            crc32c = OptionalInt.of(next.getEnd().getCrc32C());
        } else {
            throw new IOException("the node sent a message that is not the next part of a backup");
        }
    }

    /** Whether anything was written. */
    public boolean hasBegun() {
        return writer != null;
    }

    /**
     * Publishes the file.
     *
     * @throws IOException if the backup is incomplete, or cannot be stored
     */
    public BackupInfo finish() throws IOException {
        if (writer == null || crc32c.isEmpty()) {
            throw new IOException("the backup ended before it was complete");
        }
        BackupInfo info = writer.finish(crc32c.getAsInt());
        progress.end(info.size(), info.size());
        return info;
    }
}
