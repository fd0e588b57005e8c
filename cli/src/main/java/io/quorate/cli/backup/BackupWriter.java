package io.quorate.cli.backup;

import com.google.common.hash.HashingOutputStream;
import io.quorate.admin.v1.BackupHeader;
import io.quorate.admin.v1.BackupPart;
import io.quorate.kv.client.KvAdmin;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Writes the parts of a backup that a node streams into a file in the {@link BackupFormat}. */
public final class BackupWriter implements KvAdmin.BackupReceiver {

    /** Receives the progress of a backup. */
    @FunctionalInterface
    public interface Listener {
        void received(long stateBytes, long stateBytesTotal);
    }

    private final StagedFile file;
    private final Listener listener;
    private final HashingOutputStream hashed;
    private final CRC32C crc = new CRC32C();
    private @Nullable BackupHeader header;
    private long received;
    private boolean complete;

    public BackupWriter(StagedFile file, Listener listener) {
        this.file = file;
        this.listener = listener;
        this.hashed = new HashingOutputStream(BackupFormat.HASH, file.out());
    }

    @Override
    public void onPart(BackupPart next) throws IOException {
        switch (next.getPartCase()) {
            case HEADER -> writeHeader(next.getHeader());
            case STATE -> writeState(next.getState().toByteArray());
            case END -> writeHash(next.getEnd().getCrc32C());
            default ->
                    throw new IOException("the node sent a message that is not part of a backup");
        }
    }

    private void writeHeader(BackupHeader first) throws IOException {
        if (header != null) {
            throw new IOException("the node sent a second header");
        }
        header = first;
        byte[] bytes = first.toByteArray();
        ByteBuffer prologue = ByteBuffer.allocate(BackupFormat.PROLOGUE_BYTES + bytes.length);
        prologue.putLong(BackupFormat.MAGIC).putInt(BackupFormat.VERSION).putInt(bytes.length);
        hashed.write(prologue.put(bytes).array());
    }

    private void writeState(byte[] chunk) throws IOException {
        crc.update(chunk);
        received += chunk.length;
        hashed.write(chunk);
        listener.received(received, header == null ? 0 : header.getSize());
    }

    private void writeHash(int expectedCrc) throws IOException {
        if (header == null || received != header.getSize() || (int) crc.getValue() != expectedCrc) {
            throw new IOException("the state was damaged in transit");
        }
        file.out().write(hashed.hash().asBytes());
        complete = true;
    }

    /**
     * Publishes the file.
     *
     * @throws IOException if the backup is incomplete, or cannot be stored
     */
    public BackupHeader finish() throws IOException {
        if (!complete || header == null) {
            throw new IOException("the backup ended before it was complete");
        }
        file.publish();
        return header;
    }
}
