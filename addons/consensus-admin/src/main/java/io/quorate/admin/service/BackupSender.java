package io.quorate.admin.service;

import io.quorate.admin.v1.BackupEnd;
import io.quorate.admin.v1.BackupHeader;
import io.quorate.admin.v1.BackupPart;
import io.quorate.admin.v1.BackupRequest;
import io.quorate.runtime.backup.BackupInfo;
import io.quorate.runtime.backup.BackupSource;
import io.quorate.runtime.backup.BackupTaker;
import java.io.IOException;
import java.io.OutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a backup as the replies of a stream: its header, the chunks of its state, and its end. */
public record BackupSender(BackupTaker taker, BackupRequest request) implements Transfers.Transfer<BackupPart> {

    private static final Logger LOG = LoggerFactory.getLogger(BackupSender.class);

    /** The most backups at a time; each holds a thread, and a file or a view of the state. */
    private static final int BACKUPS_MAX = 2;

    /** A limit for the backups of one node. */
    public static Transfers.Limit newLimit() {
        return new Transfers.Limit("backups", BACKUPS_MAX);
    }

    @Override
    public void sendTo(OutgoingStream<BackupPart> stream) throws IOException, InterruptedException {
        BackupInfo sent = taker.take(request.getLocal(), stream::isCancelled, source -> send(source, stream));
        LOG.info("node {} has sent a backup of position {}, {} bytes", sent.node(), sent.position(), sent.size());
    }

    private static void send(BackupSource source, OutgoingStream<BackupPart> stream) throws IOException {
        stream.send(BackupPart.newBuilder()
                .setHeader(BackupHeader.parseFrom(source.info().encode()))
                .build());
        OutputStream out =
                stream.chunks(chunk -> BackupPart.newBuilder().setState(chunk).build());
        source.state().writeTo(out);
        out.flush();
        stream.send(BackupPart.newBuilder()
                .setEnd(BackupEnd.newBuilder().setCrc32C(source.crc32c()))
                .build());
    }
}
