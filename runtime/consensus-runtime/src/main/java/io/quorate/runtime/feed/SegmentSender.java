package io.quorate.runtime.feed;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.transfer.ChunkRange;
import io.quorate.runtime.transfer.ChunkReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/** Offers a feed's segments to the peers that lack them, and sends them within the node's rate. It keeps no state. */
final class SegmentSender {
    private static final int CHUNK_BYTES_MAX = 256 << 10;

    private final FeedArchive archive;
    private final LongSupplier applied;
    private final ChunkReader.Setup setup;

    /** @param applied the state's position. Events after it may still be withdrawn */
    SegmentSender(FeedArchive archive, FeedPeers peers, LongSupplier applied) {
        this.archive = archive;
        this.applied = applied;
        Lanes lanes = peers.lanes();
        int chunkBytes = Math.min(CHUNK_BYTES_MAX, peers.transport().payloadBytesMax() / 2);
        this.setup = new ChunkReader.Setup(
                chunkBytes,
                chunkBytes,
                peers.transport().transfers().sent(),
                lanes::nanoTime,
                (delayNanos, task) -> lanes.loopAfter(delayNanos, () -> lanes.background(task)));
    }

    CompletionStage<Bytes> offer(Bytes request) {
        long limit = applied.getAsLong();
        return archive.offer(FeedMessages.decodeGaps(request), limit)
                .thenApply(segment -> new FeedMessages.Offer(segment, limit).encode());
    }

    CompletionStage<Bytes> chunk(NodeId peer, Bytes request) {
        FeedMessages.Chunk chunk = FeedMessages.Chunk.decode(request);
        ChunkRange range = ChunkRange.decode(chunk.range());
        if (range.offset() < 0 || range.offset() > chunk.size()) {
            throw new IllegalArgumentException("a segment has no byte " + range.offset());
        }
        SegmentReader.Source file = archive.fileOf(chunk.number());
        CompletableFuture<Bytes> answer = new CompletableFuture<>();
        SnapshotInfo info = new SnapshotInfo(chunk.number(), Bytes.EMPTY, chunk.size(), 0);
        new ChunkReader(peer, info, (offset, bytesMax) -> read(file, offset, bytesMax), setup)
                .onRequest(range, (offset, bytes) -> answer.complete(bytes));
        return answer;
    }

    private static Bytes read(SegmentReader.Source file, long offset, int bytesMax) throws IOException {
        ByteBuffer read = file.read(offset, bytesMax);
        if (!read.hasRemaining()) {
            throw new IOException("it was a segment of the feed, and is gone");
        }
        return Bytes.wrap(read.array(), read.arrayOffset(), read.remaining());
    }
}
