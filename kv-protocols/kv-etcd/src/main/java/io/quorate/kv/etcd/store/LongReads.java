package io.quorate.kv.etcd.store;

import io.quorate.kv.etcd.program.Entry;
import io.quorate.kv.etcd.program.Place;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.etcd.program.Selection;
import io.quorate.kv.etcd.v3.KeyValue;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Completes a range read whose first response has not covered all its keys. All parts are read at the same point in the
 * history ({@code Place}), so the result is consistent.
 */
final class LongReads {

    private final Routes routes;
    private final RangeCounts counts;
    private final Sorts sorts;

    LongReads(Routes routes, RangeCounts counts, Sorts sorts) {
        this.routes = routes;
        this.counts = counts;
        this.sorts = sorts;
    }

    /** Collects the result of a read for the field with the given number. */
    CompletableFuture<Listing> complete(Selection selection, Result.Part first, ReplyMemory memory, int field) {
        boolean needsSort = !selection.isInKeyOrder() && first.next().isPresent();
        Reading reading = new Reading(
                selection, new ReplyItems<>(memory, field), needsSort ? sorts.new Sort(selection, memory) : null);
        reading.add(first);
        return reading.result;
    }

    /** Hashes all keys with their fields. It starts with the given first part, and reads the remaining parts. */
    CompletableFuture<Integer> hash(Selection all, Result.Part first) {
        CompletableFuture<Integer> result = new CompletableFuture<>();
        hash(all, first, new CRC32C(), result);
        return result;
    }

    private void hash(Selection all, Result.Part part, CRC32C hash, CompletableFuture<Integer> result) {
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
            readNext(all.from(part.next().get(), 0), part.place(), next -> hash(all, next, hash, result), result);
        }
    }

    private void readNext(Selection rest, Place place, Consumer<Result.Part> handler, CompletableFuture<?> result) {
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
        private final Selection selection;
        private final ReplyItems<KeyValue> out;

        /** Null if the entries arrive in the order of the result. */
        private final Sorts.@Nullable Sort sort;

        private long count;
        private long matches;
        private long taken;

        Reading(Selection selection, ReplyItems<KeyValue> out, Sorts.@Nullable Sort sort) {
            this.selection = selection;
            this.out = out;
            this.sort = sort;
        }

        void add(Result.Part part) {
            count += part.count();
            matches += part.matches();
            CompletableFuture<Void> added = sort == null ? out.add(take(part.entries())) : sort.add(part.entries());
            routes.delayScansUntil(added);
            added.thenRun(() -> goOnAfter(part)).whenComplete((nothing, failure) -> failWith(failure, result));
        }

        private void goOnAfter(Result.Part part) {
            if (part.next().isEmpty() && sort != null) {
                finishAfter(sort.finish(entries -> out.addOnSpoolThread(take(entries)))
                        .thenApply(sorted -> 0L));
            } else if (part.next().isEmpty()) {
                finish(0);
            } else if (selection.isSettledBy(matches)) {
                finishAfter(counts.count(selection.span().from(part.next().get()), part.place()));
            } else {
                readNext(selection.from(part.next().get(), restLimit()), part.place(), this::add, result);
            }
        }

        private List<KeyValue> take(List<Entry> entries) {
            boolean hasValues = selection.detail() == Selection.Detail.VALUES;
            List<KeyValue> some = new ArrayList<>(entries.size());
            for (Entry entry : entries) {
                if (selection.limit() == 0 || taken < selection.limit()) {
                    KeyValue.Builder keyValue = Messages.keyValue(entry);
                    some.add((hasValues ? keyValue : keyValue.clearValue()).build());
                    taken++;
                }
            }
            return some;
        }

        /**
         * The maximum number of entries to request in the next part of the read. If the read has a limit, this is at
         * least 1, since 0 would mean no limit.
         */
        private long restLimit() {
            return selection.limit() > 0 ? Math.max(1, selection.limit() - taken) : 0;
        }

        private void finishAfter(CompletableFuture<Long> restCount) {
            restCount.thenAccept(this::finish).whenComplete((nothing, failure) -> failWith(failure, result));
        }

        private void finish(long restCount) {
            boolean hasMore = selection.limit() > 0 && matches > selection.limit();
            result.complete(new Listing(out, count + restCount, hasMore));
        }
    }
}
