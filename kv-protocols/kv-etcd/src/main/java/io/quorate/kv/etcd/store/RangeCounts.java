package io.quorate.kv.etcd.store;

import io.quorate.api.Bytes;
import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.program.Place;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.protocol.batch.CallLoop;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Counts the keys of long spans, mostly without reading them.
 *
 * <p>Each page of a paginated read must report how many keys remain in its range. So the node caches the key counts of
 * segments of a few hundred keys, which never change at a fixed revision, and reads only the edges of a span. For
 * another revision, it adjusts the counts by the keys that were created and deleted in between. One query runs at a
 * time, and the spans that are being counted take turns.
 */
final class RangeCounts {

    private static final int REVISIONS_MAX = 8;

    private static final class Job {
        final Place place;
        final CompletableFuture<Long> result = new CompletableFuture<>();
        KeySpan rest;
        long count;

        @Nullable
        CountedSegments known;

        Job(KeySpan span, Place place) {
            this.rest = span;
            this.place = place;
        }

        /**
         * Adds the number of keys up to {@code end} to the count, and returns whether a part of the span is still
         * uncounted.
         */
        boolean advance(Bytes end, long keys) {
            count += keys;
            if (end.equals(rest.rangeEnd())) {
                result.complete(count);
                return false;
            }
            rest = rest.from(end);
            return true;
        }
    }

    private final CallLoop loop;
    private final Function<Request, CompletableFuture<Result>> program;
    private final Deque<Job> jobs = new ArrayDeque<>();

    /** The cached counts for each point in the history, the least recently used first. */
    private final Map<Place, CountedSegments> byPlace = new LinkedHashMap<>(16, 0.75f, true);

    private boolean isQuerying;

    RangeCounts(CallLoop loop, Function<Request, CompletableFuture<Result>> program) {
        this.loop = loop;
        this.program = program;
    }

    /** Counts a span that is not empty. Any thread may call it. */
    CompletableFuture<Long> count(KeySpan span, Place place) {
        Job job = new Job(new KeySpan(span.key(), span.end()), place);
        loop.execute(() -> {
            jobs.add(job);
            work();
        });
        return job.result;
    }

    private void work() {
        while (!isQuerying && !jobs.isEmpty()) {
            Job job = jobs.removeFirst();
            if (job.known == null) {
                prepare(job);
            } else {
                advance(job, job.known);
            }
        }
    }

    private void prepare(Job job) {
        CountedSegments same = byPlace.get(job.place);
        Optional<Map.Entry<Place, CountedSegments>> nearest = byPlace.entrySet().stream()
                .filter(each -> !each.getValue().isSparse())
                .filter(each ->
                        distance(each.getKey(), job.place) < each.getValue().keys() / 2)
                .min(Comparator.comparingLong(each -> distance(each.getKey(), job.place)));
        if (same != null || nearest.isEmpty()) {
            begin(job, same == null ? new CountedSegments() : same);
        } else {
            derive(job, nearest.get().getKey(), nearest.get().getValue());
        }
    }

    private static long distance(Place one, Place other) {
        return Math.abs(one.revision() - other.revision());
    }

    private void derive(Job job, Place from, CountedSegments base) {
        boolean isForward = from.compareTo(job.place) < 0;
        query(
                job,
                isForward ? new Request.Turnover(from, job.place) : new Request.Turnover(job.place, from),
                result -> {
                    if (result instanceof Result.Turnover keys && keys.isComplete()) {
                        begin(
                                job,
                                isForward
                                        ? base.with(keys.created(), keys.deleted())
                                        : base.with(keys.deleted(), keys.created()));
                    } else {
                        begin(job, new CountedSegments());
                    }
                });
    }

    private void begin(Job job, CountedSegments known) {
        job.known = known;
        byPlace.put(job.place, known);
        if (byPlace.size() > REVISIONS_MAX) {
            byPlace.remove(byPlace.keySet().iterator().next());
        }
        jobs.addFirst(job);
    }

    private void advance(Job job, CountedSegments known) {
        Optional<CountedSegments.Stretch> stretch = known.startOf(job.rest);
        if (stretch.isPresent()
                && !job.advance(stretch.get().end(), stretch.get().count())) {
            return;
        }
        KeySpan gap = known.gapIn(job.rest);
        query(job, new Request.Count(gap, job.place), result -> {
            List<Result.Segment> counted =
                    Errors.unlessRefused(result, Result.Segments.class).segments();
            known.add(gap.key(), counted);
            long keys = counted.stream().mapToLong(Result.Segment::count).sum();
            if (job.advance(counted.get(counted.size() - 1).end(), keys)) {
                jobs.add(job);
            }
        });
    }

    private void query(Job job, Request request, Consumer<Result> handler) {
        isQuerying = true;
        program.apply(request)
                .thenAcceptAsync(handler, loop)
                .whenCompleteAsync(
                        (nothing, failure) -> {
                            isQuerying = false;
                            if (failure != null) {
                                job.result.completeExceptionally(failure);
                            }
                            work();
                        },
                        loop);
    }
}
