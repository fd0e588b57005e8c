package io.quorate.kv.client;

import com.google.protobuf.Message;
import io.quorate.admin.v1.BackupPart;
import io.quorate.admin.v1.BackupRequest;
import io.quorate.admin.v1.TakeSnapshotRequest;
import io.quorate.kv.protocol.BlockingSink;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.RunningOperation;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The calls to one node that take longer with a larger state. Each blocks for as long as the node's status shows
 * progress, and throws a {@link KvClientException} if it fails. Internal.
 *
 * @hidden
 */
public final class LongOperations {

    /** How long an operation may stand still, unless the caller chooses. */
    public static final Duration STANDSTILL = Duration.ofMinutes(1);

    /** A call needs a deadline, and this one is never the reason for its end. */
    private static final long ENDLESS_NANOS = TimeUnit.DAYS.toNanos(30);

    /**
     * Hears several times a second what a node does. Internal.
     *
     * @hidden
     */
    public interface Listener {
        void onProgress(int node, RunningOperation operation);
    }

    /**
     * How a caller waits. Internal.
     *
     * @param standstill how long the node may be silent, and a snapshot or a digest may show no progress
     * @hidden
     */
    public record Patience(Duration standstill, Listener listener) {}

    private final AdminCalls calls;
    private final String endpoint;
    private final Patience patience;

    LongOperations(AdminCalls calls, String endpoint, Patience patience) {
        this.calls = calls;
        this.endpoint = endpoint;
        this.patience = patience;
    }

    /** As {@link KvAdmin#snapshotAt}. */
    public long snapshot() {
        TakeSnapshotRequest request = TakeSnapshotRequest.getDefaultInstance();
        try {
            return call(KvMethod.TAKE_SNAPSHOT, request, ProgressWatch.SNAPSHOT).getPosition();
        } catch (KvFailure failure) {
            throw AdminCalls.exception(endpoint, request, failure);
        }
    }

    /**
     * The status with a digest.
     *
     * @param position one that is still to come; 0 for the present one
     */
    public StatusReply digest(long position) {
        StatusRequest request = StatusRequest.newBuilder()
                .setDigest(true)
                .setDigestPosition(position)
                .build();
        try {
            return call(KvMethod.STATUS, request, ProgressWatch.DIGEST);
        } catch (KvFailure failure) {
            throw KvClientException.of(failure);
        }
    }

    /** The status, without a digest. */
    public StatusReply status() {
        return calls.callNode(endpoint, KvMethod.STATUS, StatusRequest.getDefaultInstance());
    }

    /** The status, once the digest that the node computes now is over. Another may have begun. */
    public StatusReply statusAfterDigest() {
        ProgressWatch watch = watch(calls.connection(endpoint), ProgressWatch.DIGEST);
        try {
            StatusReply status = status();
            long before = 0;
            while (hashedBytes(status) >= before) {
                before = hashedBytes(status);
                Thread.sleep(ProgressWatch.PAUSE.toMillis());
                watch.check();
                status = status();
            }
            return status;
        } catch (KvFailure failure) {
            throw KvClientException.of(failure);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    /** What the running digest has hashed; -1 if there is none. */
    private static long hashedBytes(StatusReply status) {
        return ProgressWatch.running(status, ProgressWatch.DIGEST).stream()
                .mapToLong(RunningOperation::getBytes)
                .findFirst()
                .orElse(-1);
    }

    /** As {@link KvAdmin#backup}. */
    public void backup(boolean local, KvAdmin.BackupReceiver receiver) throws IOException {
        BackupRequest request = BackupRequest.newBuilder().setLocal(local).build();
        KvConnection node = calls.connection(endpoint);
        ProgressWatch watch = watch(node, ProgressWatch.BACKUP);
        try (BlockingSink<BackupPart> parts = new BlockingSink<>()) {
            parts.open(node, KvMethod.BACKUP, request);
            Optional<BackupPart> part = parts.next(ProgressWatch.PAUSE, watch::check);
            while (part.isPresent()) {
                receiver.onPart(part.get());
                watch.onPart();
                part = parts.next(ProgressWatch.PAUSE, watch::check);
            }
        } catch (KvFailure failure) {
            throw AdminCalls.exception(endpoint, request, failure);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private <Q extends Message, A extends Message> A call(KvMethod<Q, A> method, Q request, String kind) {
        KvConnection node = calls.connection(endpoint);
        ProgressWatch watch = watch(node, kind);
        CompletableFuture<A> reply = node.call(method, request, ENDLESS_NANOS);
        try {
            return await(reply, watch);
        } finally {
            reply.cancel(false);
        }
    }

    private static <A> A await(CompletableFuture<A> reply, ProgressWatch watch) {
        while (true) {
            try {
                return reply.get(ProgressWatch.PAUSE.toNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                watch.check();
            } catch (ExecutionException e) {
                throw KvFailure.of(e);
            } catch (InterruptedException e) {
                throw interrupted();
            }
        }
    }

    private ProgressWatch watch(KvConnection node, String kind) {
        return new ProgressWatch(node, kind, patience, calls.timeout());
    }

    private static KvClientException interrupted() {
        Thread.currentThread().interrupt();
        return Calls.closedException();
    }
}
