package io.quorate.cli.namespace;

import com.google.protobuf.ByteString;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.UploadBackupRequest;
import io.quorate.cli.command.ProgressLine;
import io.quorate.cli.local.Deadline;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.client.KvNamespaces;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Sends a backup to the founder of a new namespace, from where an earlier attempt has stopped. A part that a node
 * refuses is halved, since each has its own limit of requests.
 */
record BackupUpload(KvNamespaces calls, Namespace namespace, Path file) {
    private static final int PART_BYTES_MAX = 512 << 10;

    /** A node takes a request of this size whatever its limit of commands. */
    private static final int PART_BYTES_MIN = 32 << 10;

    private static final long PAUSE_MILLIS = 100;

    /** How long the founder may take nothing, as while it starts. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    void run(ProgressLine progress) throws IOException, InterruptedException {
        long size = namespace.getRestore().getSize();
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            long received = send(0, new byte[0]);
            Deadline deadline = Deadline.after(PATIENCE);
            int partBytes = PART_BYTES_MAX;
            while (received < size) {
                byte[] part = new byte[(int) Math.min(partBytes, size - received)];
                in.seek(received);
                in.readFully(part);
                long before = received;
                try {
                    received = send(before, part);
                } catch (KvClientException e) {
                    if (!e.isInvalid() || part.length <= PART_BYTES_MIN) {
                        throw e;
                    }
                    partBytes = part.length / 2;
                }
                progress.update(received, size, "");
                if (received > before) {
                    deadline = Deadline.after(PATIENCE);
                } else if (!deadline.pause(PAUSE_MILLIS)) {
                    throw interrupted("node " + namespace.getFounder() + " does not take it");
                }
            }
        } catch (KvClientException | OutcomeUnknownException e) {
            throw interrupted(String.valueOf(e.getMessage()));
        }
        progress.end(size, size);
    }

    private long send(long offset, byte[] part) {
        return calls.uploadBackup(UploadBackupRequest.newBuilder()
                .setId(namespace.getId())
                .setOffset(offset)
                .setData(ByteString.copyFrom(part))
                .build());
    }

    private IllegalStateException interrupted(String why) {
        return new IllegalStateException(
                "the backup has not arrived: %s; repeat this command, or run 'quorate namespace delete %s'"
                        .formatted(why, namespace.getName()));
    }
}
