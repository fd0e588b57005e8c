package io.quorate.runtime.peer;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.internal.TransferBudget;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.transfer.SnapshotChunk;
import io.quorate.runtime.transfer.SnapshotFetcher;
import io.quorate.runtime.transfer.TransferTimer;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Fetches a file from a peer, such as the state of a join point: a {@link SnapshotFetcher} whose requests are calls.
 * Each is sent once, since the fetcher knows what to request again. Loop lane only.
 */
public final class Download implements AutoCloseable {

    private static final long POLL_NANOS = Duration.ofMillis(100).toNanos();

    /** Long, since an answer may wait behind the chunks on a thin link. */
    private static final long RETRY_NANOS = Duration.ofSeconds(2).toNanos();

    /** Only ends the wait for an answer that is lost. */
    private static final Duration CHUNK_TIMEOUT = Duration.ofMinutes(2);

    private record Answer(long position, long offset, Bytes bytes) implements SnapshotChunk {}

    /** Whom a download asks, and how. */
    public record Source(NodeId peer, String topic, Encoder encoder) {}

    /** Makes the request for a chunk. */
    public interface Encoder {
        Bytes encode(long position, long offset);
    }

    private final Source source;
    private final NodeId peer;
    private final PeerCalls calls;
    private final Lanes lanes;
    private final SnapshotFetcher fetcher;
    private final CompletableFuture<Void> published = new CompletableFuture<>();

    /** The timer for all downloads of one rejoin. */
    public static TransferTimer newTimer(long nowNanos) {
        return new TransferTimer(RETRY_NANOS, TransferTimer.TIMEOUT_NANOS, nowNanos);
    }

    public Download(
            Source source,
            SnapshotInfo offered,
            SnapshotStore store,
            TransferTimer timer,
            TransferBudget budget,
            PeerCalls calls,
            Lanes lanes)
            throws IOException {
        this.source = source;
        this.peer = source.peer;
        this.calls = calls;
        this.lanes = lanes;
        this.fetcher = new SnapshotFetcher(peer, offered, store, timer, budget, this::request);
    }

    /** Completes when the snapshot is published, or fails with {@link NotReceived}. */
    public CompletionStage<Void> start() {
        tick();
        return published;
    }

    private void tick() {
        advance(null);
        if (!published.isDone()) {
            lanes.loopAfter(POLL_NANOS, this::tick);
        }
    }

    private void request(long position, long offset) {
        calls.callOnce(peer, source.topic, source.encoder.encode(position, offset), CHUNK_TIMEOUT)
                .whenComplete((bytes, failure) -> {
                    if (failure == null) {
                        advance(new Answer(position, offset, bytes));
                    } else if (PeerCalls.errorOf(failure) instanceof ConsensusError.Invalid) {
                        published.completeExceptionally(NotReceived.from(peer, failure));
                    }
                });
    }

    private void advance(@Nullable Answer answer) {
        if (published.isDone()) {
            return;
        }
        try {
            if (answer != null) {
                fetcher.onChunk(peer, answer);
            }
            if (fetcher.poll(lanes.nanoTime())) {
                published.complete(null);
            }
        } catch (IOException e) {
            published.completeExceptionally(new NotReceived(fetcher + ": " + e.getMessage()));
        } catch (RuntimeException | Error e) {
            published.completeExceptionally(e);
        }
    }

    /** Whether all bytes have arrived. After a failure, they were not the snapshot's. */
    public boolean isComplete() {
        return fetcher.isComplete();
    }

    /** Keeps the bytes that have arrived, for a later download of the same snapshot. */
    @Override
    public void close() {
        fetcher.close();
    }
}
