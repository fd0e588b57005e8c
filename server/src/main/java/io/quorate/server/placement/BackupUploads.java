package io.quorate.server.placement;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.admin.v1.UploadBackupReply;
import io.quorate.admin.v1.UploadBackupRequest;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Takes the backup that a new namespace waits for, at any node, and passes it to the founder. */
@Singleton
@Replicated
public final class BackupUploads implements NodeService {
    private static final String TOPIC = "upload-backup";
    private static final int DATA_BYTES_MAX = 1 << 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Keeps the backups for the namespaces that this node is to found. */
    public interface Founder {
        /** Adds the bytes if they come next, and returns how many the node has. Blocks. */
        long append(Namespace namespace, long offset, ByteString data) throws IOException;
    }

    private final PeerCalls calls;
    private final LocalCatalog catalog;
    private final Scheduler scheduler;

    private final Founder founder;

    BackupUploads(Group group, LocalCatalog catalog, Scheduler scheduler, Founder founder) {
        this.calls = group.calls();
        this.catalog = catalog;
        this.scheduler = scheduler;
        this.founder = founder;
    }

    @Override
    public void start() {
        calls.serve(TOPIC, (from, request) -> receive(decode(request)));
    }

    /** Answers {@link KvMethod#UPLOAD_BACKUP}. */
    public CompletionStage<UploadBackupReply> upload(UploadBackupRequest request) {
        if (request.getData().size() > DATA_BYTES_MAX) {
            throw invalid("a part of a backup has at most " + DATA_BYTES_MAX + " bytes");
        }
        return restored(request.getId())
                .thenCompose(namespace -> namespace.getPhase() == Namespace.Phase.FOUNDING
                        ? calls.call(
                                        NodeId.of(namespace.getFounder()),
                                        TOPIC,
                                        Bytes.wrap(request.toByteArray()),
                                        TIMEOUT)
                                .thenApply(answer -> answer.getLong(0))
                        : CompletableFuture.completedFuture(
                                namespace.getRestore().getSize()))
                .thenApply(received ->
                        UploadBackupReply.newBuilder().setReceived(received).build());
    }

    private CompletionStage<Bytes> receive(UploadBackupRequest request) {
        return restored(request.getId())
                .thenApplyAsync(
                        namespace -> Bytes.wrap(Longs.toByteArray(append(namespace, request))), scheduler::blocking);
    }

    private long append(Namespace namespace, UploadBackupRequest request) {
        if (namespace.getPhase() != Namespace.Phase.FOUNDING) {
            return namespace.getRestore().getSize();
        }
        try {
            return founder.append(namespace, request.getOffset(), request.getData());
        } catch (IOException e) {
            throw invalid("node " + namespace.getFounder() + " cannot store the backup: " + e);
        }
    }

    /** The namespace with an ID, which may be too new for this node's copy of the catalog. */
    private CompletionStage<Namespace> restored(long id) {
        return find(catalog.known(), id)
                .<CompletionStage<Namespace>>map(CompletableFuture::completedFuture)
                .orElseGet(() -> catalog.read()
                        .thenApply(current -> find(current, id)
                                .orElseThrow(() -> invalid("the namespace was deleted, or waits for no backup"))));
    }

    private static Optional<Namespace> find(NamespaceCatalog catalog, long id) {
        return catalog.getNamespacesList().stream()
                .filter(each -> each.getId() == id && each.hasRestore())
                .findFirst();
    }

    private static UploadBackupRequest decode(Bytes request) {
        try {
            return UploadBackupRequest.parseFrom(request.asByteBuffer());
        } catch (InvalidProtocolBufferException e) {
            throw invalid("a part of a backup is malformed");
        }
    }

    private static ConsensusException invalid(String problem) {
        return new ConsensusError.Invalid(problem).asException();
    }
}
