package io.quorate.kv.etcd.store;

import io.quorate.kv.etcd.program.Entry;
import io.quorate.kv.etcd.program.Place;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.etcd.program.Selection;
import io.quorate.kv.protocol.BufferLimit;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Completes a range read whose first response has not covered all its keys. All parts are read at
 * the same point in the history ({@code Place}), so the result is consistent.
 */
final class LongReads {

    /** The heap overhead of one entry, counting both the decoded entry and its protobuf message. */
    private static final int ENTRY_OVERHEAD_BYTES = 160;

    private final Routes routes;
    private final RangeCounts counts;
    private final BufferLimit buffers;

    LongReads(Routes routes, RangeCounts counts, BufferLimit buffers) {
        this.routes = routes;
        this.counts = counts;
        this.buffers = buffers;
    }

    /**
     * Opens a share of the node's memory budget for clients, for a reply that is being built. Its
     * eviction callback does nothing, since the read ends without waiting for the client.
     */
    BufferLimit.Share openShare() {
        return buffers.open(() -> {});
    }

    CompletableFuture<Listing> complete(Selection selection, Result.Part first) {
        if (first.next().isEmpty()) {
            return CompletableFuture.completedFuture(
                    Listing.of(selection, first.entries(), first.count(), first.matches()));
        }
        Reading reading = new Reading(selection);
        reading.add(first);
        return reading.result.whenComplete((listing, failure) -> reading.share.close());
    }

    /**
     * Hashes all keys with their fields. It starts with the given first part, and reads the
     * remaining parts.
     */
    CompletableFuture<Integer> hash(Selection all, Result.Part first) {
        CompletableFuture<Integer> result = new CompletableFuture<>();
        hash(all, first, new CRC32C(), result);
        return result;
    }

    private void hash(
            Selection all, Result.Part part, CRC32C hash, CompletableFuture<Integer> result) {
        ByteBuffer fields = ByteBuffer.allocate(4 * Long.BYTES + 2 * Integer.BYTES);
        for (Entry entry : part.entries()) {
            fields.clear().putInt(entry.key().size()).putInt(entry.value().size());
            fields.putLong(entry.createRevision()).putLong(entry.modRevision());
            hash.update(fields.putLong(entry.version()).putLong(entry.lease()).flip());
            entry.key().update(hash);
            entry.value().update(hash);
        }
        if (part.next().isEmpty()) {
            result.complete((int) hash.getValue());
        } else {
            readNext(
                    all.from(part.next().get(), 0),
                    part.place(),
                    next -> hash(all, next, hash, result),
                    result);
        }
    }

    private void readNext(
            Selection rest,
            Place place,
            Consumer<Result.Part> handler,
            CompletableFuture<?> result) {
        routes.readAtPlace(new Request.Continue(rest, place))
                .thenAccept(part -> handler.accept(Errors.unlessRefused(part, Result.Part.class)))
                .whenComplete((nothing, failure) -> failWith(failure, result));
    }

    private static void failWith(@Nullable Throwable failure, CompletableFuture<?> result) {
        if (failure != null) {
            result.completeExceptionally(failure);
        }
    }

    private final class Reading {
        final CompletableFuture<Listing> result = new CompletableFuture<>();
        final BufferLimit.Share share = openShare();
        private final Selection selection;
        private final List<Entry> entries = new ArrayList<>();
        private long count;
        private long matches;

        Reading(Selection selection) {
            this.selection = selection;
        }

        void add(Result.Part part) {
            count += part.count();
            matches += part.matches();
            entries.addAll(part.entries());
            if (!share.tryAdd(heapBytes(part.entries()) - trim(part.next().isEmpty()))) {
                result.completeExceptionally(Errors.replyTooLarge());
            } else if (part.next().isEmpty()) {
                finish(0);
            } else if (selection.isSettledBy(matches)) {
                counts.count(selection.span().from(part.next().get()), part.place())
                        .thenAccept(this::finish)
                        .whenComplete((nothing, failure) -> failWith(failure, result));
            } else {
                readNext(
                        selection.from(part.next().get(), restLimit()),
                        part.place(),
                        this::add,
                        result);
            }
        }

        /**
         * The maximum number of entries to request in the next part of the read. If the read has a
         * limit, this is at least 1, since 0 would mean no limit.
         */
        private long restLimit() {
            return selection.isInKeyOrder() && selection.limit() > 0
                    ? Math.max(1, selection.limit() - entries.size())
                    : selection.limit();
        }

        /** Sorts and limits the entries as far as needed, and returns the bytes that this frees. */
        private long trim(boolean isLast) {
            boolean hasSurplus = selection.limit() > 0 && entries.size() > selection.limit();
            if (!selection.isInKeyOrder() && (hasSurplus || isLast)) {
                entries.sort(selection.order());
            }
            if (!hasSurplus) {
                return 0;
            }
            List<Entry> surplus = entries.subList((int) selection.limit(), entries.size());
            long bytes = heapBytes(surplus);
            surplus.clear();
            return bytes;
        }

        private void finish(long restCount) {
            result.complete(Listing.of(selection, entries, count + restCount, matches));
        }
    }

    private static long heapBytes(List<Entry> entries) {
        return entries.stream().mapToLong(entry -> ENTRY_OVERHEAD_BYTES + entry.bytes()).sum();
    }
}
