package io.quorate.server.admin;

import io.quorate.admin.service.OutgoingStream;
import io.quorate.admin.service.Transfers;
import io.quorate.admin.v1.BackupEnd;
import io.quorate.admin.v1.BackupHeader;
import io.quorate.admin.v1.BackupPart;
import io.quorate.api.ReadMode;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.backup.BackupOrigin;
import io.quorate.runtime.backup.BackupSource;
import io.quorate.runtime.backup.BackupTaker;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.lifecycle.Replicated;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.OutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends backups to operators. A backup is the state at one position; later writes do not affect it.
 */
@Singleton
@Replicated
final class Backups {

    private static final Logger LOG = LoggerFactory.getLogger(Backups.class);

    /** The most backups at a time; each holds a thread and a file. */
    private static final int BACKUPS_MAX = 2;

    private final BackupTaker taker;
    private final StateSender sender;
    private final Transfers.Limit limit = new Transfers.Limit("backups", BACKUPS_MAX);

    Backups(
            NodeConfig config,
            SwitchableEngine engine,
            VersionedStore store,
            ReplicatedDatabase database,
            StateSender sender) {
        this.taker =
                BackupTaker.ofServer(
                        BackupOrigin.ofServer(config.cluster(), config.self()),
                        config.dataDirectory(),
                        engine,
                        () -> database.readVersion(ReadMode.LINEARIZABLE),
                        store::view);
        this.sender = sender;
    }

    /**
     * Starts to send a backup. A local backup takes this node's current state, and needs no leader.
     */
    KvStream begin(boolean local, KvSink<BackupPart> sink, Failures failures) {
        return sender.begin(
                limit,
                sink,
                failures,
                stream -> {
                    try (BackupSource source = taker.take(local)) {
                        send(source, stream);
                        LOG.info(
                                "node {} has sent a backup of position {}, {} bytes",
                                source.info().node(),
                                source.info().position(),
                                source.info().size());
                    }
                });
    }

    private static void send(BackupSource source, OutgoingStream<BackupPart> stream)
            throws IOException {
        stream.send(
                BackupPart.newBuilder()
                        .setHeader(BackupHeader.parseFrom(source.info().encode()))
                        .build());
        OutputStream out = stream.chunks(chunk -> BackupPart.newBuilder().setState(chunk).build());
        source.bytes().transferTo(out);
        out.flush();
        stream.send(
                BackupPart.newBuilder()
                        .setEnd(BackupEnd.newBuilder().setCrc32C(source.crc32c()))
                        .build());
    }
}
