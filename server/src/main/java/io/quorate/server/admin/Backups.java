package io.quorate.server.admin;

import io.quorate.admin.v1.BackupEnd;
import io.quorate.admin.v1.BackupHeader;
import io.quorate.admin.v1.BackupPart;
import io.quorate.api.ConsensusError;
import io.quorate.api.ReadMode;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvDatabase;
import io.quorate.runtime.generation.ChangeStep;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.disk.SpareRoom;
import io.quorate.server.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends backups of the state. Each belongs to one position, and does not change while it is read.
 */
public final class Backups implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Backups.class);

    /** The most backups at a time; each holds a thread and a file. */
    private static final int BACKUPS_MAX = 2;

    /** How long a backup waits for the first leader of a new engine. */
    private static final long LEADER_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final long PAUSE_MILLIS = 20;

    private final NodeConfig config;
    private final String version;
    private final SwitchableEngine engine;
    private final Supplier<StateSnapshot> state;
    private final KvDatabase database;
    private final ExecutorService threads;

    /**
     * Creates the backups of a node. Owns none of its parts.
     *
     * @param version the version of this build
     * @param state gives a view of the present state
     */
    public Backups(
            NodeConfig config,
            String version,
            SwitchableEngine engine,
            Supplier<StateSnapshot> state,
            KvDatabase database) {
        this.config = config;
        this.version = version;
        this.engine = engine;
        this.state = state;
        this.database = database;
        this.threads =
                new ThreadPoolExecutor(
                        0,
                        BACKUPS_MAX,
                        10,
                        TimeUnit.SECONDS,
                        new SynchronousQueue<>(),
                        DaemonThreads.named("backup-" + config.self()));
    }

    /** Sends a backup, on a separate thread. */
    void begin(boolean local, BackupCall call) {
        try {
            threads.execute(() -> send(local, call));
        } catch (RejectedExecutionException e) {
            call.fail(new ConsensusError.Overloaded("backups", BACKUPS_MAX).asException());
        }
    }

    private void send(boolean local, BackupCall call) {
        try (BackupSource source = open(local)) {
            sendState(source, call);
            LOG.info(
                    "node {} has sent a backup of position {}, {} bytes",
                    config.self(),
                    source.position(),
                    source.size());
        } catch (IOException e) {
            call.fail(new ConsensusError.StorageFailed("no backup: " + e).asException());
        } catch (InterruptedException e) {
            call.fail(new ConsensusError.Closed().asException());
        } catch (RuntimeException | Error e) {
            call.fail(e);
        }
    }

    /** Waits until this node has applied every acknowledged write. */
    private void awaitAcknowledged() throws InterruptedException {
        long begun = System.nanoTime();
        while (true) {
            try {
                database.readVersion(ReadMode.LINEARIZABLE).toCompletableFuture().join();
                return;
            } catch (CompletionException e) {
                if (engine.step() == ChangeStep.NONE || System.nanoTime() - begun > LEADER_NANOS) {
                    throw e;
                }
                Thread.sleep(PAUSE_MILLIS);
            }
        }
    }

    private BackupSource open(boolean local) throws IOException, InterruptedException {
        if (!local) {
            awaitAcknowledged();
        }
        try (StateSnapshot view = state.get()) {
            if (view.position() == 0) {
                throw new ConsensusError.Invalid(
                                "there is nothing to save: no write was decided yet")
                        .asException();
            }
            // A node that keeps everything in memory has no folder.
            Path own = config.dataDirectory();
            Path folder =
                    Files.isDirectory(own) ? own : Path.of(System.getProperty("java.io.tmpdir"));
            return BackupSource.copy(view, SpareRoom.in(folder));
        }
    }

    private void sendState(BackupSource source, BackupCall call)
            throws IOException, InterruptedException {
        call.send(
                BackupPart.newBuilder()
                        .setHeader(
                                BackupHeader.newBuilder()
                                        .setCluster(config.cluster().name())
                                        .setNode(config.self().value())
                                        .setEngine(engine.name())
                                        .setPosition(source.position())
                                        .setSize(source.size())
                                        .setTimeMillis(System.currentTimeMillis())
                                        .setVersion(version))
                        .build());
        call.sendAll(source.bytes());
        call.send(
                BackupPart.newBuilder()
                        .setEnd(BackupEnd.newBuilder().setCrc32C(source.crc32c()))
                        .build());
        call.end();
    }

    /** Breaks off the backups that are being sent. */
    @Override
    public void close() {
        threads.shutdownNow();
        try {
            threads.awaitTermination(10, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
