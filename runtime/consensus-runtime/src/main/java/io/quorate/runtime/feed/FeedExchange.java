package io.quorate.runtime.feed;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.support.Fields;
import java.io.DataInputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The calls between the feeds of a group, at one replica. Thread-safe. */
final class FeedExchange {
    private final PeerCalls calls;
    private final LongSupplier applied;
    private final Backfill backfill;
    private final SegmentSender sender;

    /** @param applied the state's position */
    FeedExchange(FeedArchive archive, FeedPeers peers, LongSupplier applied) {
        this.calls = peers.calls();
        this.applied = applied;
        this.backfill = new Backfill(archive, peers, applied);
        this.sender = new SegmentSender(archive, peers, applied);
    }

    void start() {
        backfill.request();
        calls.serve(FeedMessages.OFFER, (from, request) -> sender.offer(request));
        calls.serveInOrder(FeedMessages.CHUNK, sender::chunk);
        calls.serve(FeedMessages.SETTLED, (from, request) -> {
            boolean isSettled =
                    applied.getAsLong() >= Fields.read(request, DataInputStream::readLong) && backfill.isSettled();
            return CompletableFuture.completedStage(
                    new FeedMessages.Settled(isSettled, backfill.fetchedSegments()).encode());
        });
    }

    Backfill backfill() {
        return backfill;
    }

    /** As {@link Feed#readinessOf}. */
    Supplier<CompletionStage<Boolean>> readinessOf(NodeId member, Runnable onProgress) {
        Bytes index = Fields.write(out -> out.writeLong(applied.getAsLong()));
        AtomicLong fetched = new AtomicLong();
        return () -> calls.call(member, FeedMessages.SETTLED, index, Backfill.ANSWER_TIMEOUT)
                .thenApply(FeedMessages.Settled::decode)
                .handle((answer, failure) -> {
                    if (failure != null) {
                        // A member without a feed on disk does not serve the topic.
                        return PeerCalls.isUnserved(failure);
                    }
                    if (fetched.getAndSet(answer.segments()) < answer.segments()) {
                        onProgress.run();
                    }
                    return answer.isSettled();
                });
    }
}
