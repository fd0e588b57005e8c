package io.quorate.admin.page;

import com.google.common.collect.EvictingQueue;
import io.quorate.admin.status.RecentHistory;
import io.quorate.api.internal.FutureFailure;
import io.quorate.kv.v1.Past;
import io.quorate.kv.v1.PastEvent;
import io.quorate.kv.v1.PastSecond;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the last status of one member, and its recent samples and events. The member is polled again only when the
 * cached status is old.
 */
final class WatchedNode {

    /** How long the cached status is reused before the member is polled again. */
    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

    /**
     * If an unresponsive member has not been polled for this long, it is assumed to be back, so {@link #refresh} waits
     * for its next response again.
     */
    private static final long SILENT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The member's timestamps are corrected only if its clock differs from this node's by at least this much. */
    private static final long CLOCKS_DIFFER_MILLIS = 500;

    /** A sample or event, with its sequence number in the order of arrival at this node. */
    private record Numbered<T>(long number, T entry) {}

    private final Function<StatusRequest, CompletableFuture<StatusReply>> request;
    private final LongSupplier numbers;
    private final LongSupplier nanoTime;
    private final Queue<Numbered<PastSecond>> seconds = EvictingQueue.create(RecentHistory.SECONDS_MAX);
    private final Queue<Numbered<PastEvent>> events = EvictingQueue.create(RecentHistory.EVENTS_MAX);
    private CompletableFuture<Void> poll = CompletableFuture.completedFuture(null);
    private long polledNanos;
    private long receivedUntilMillis;
    private boolean responsive = true;
    private String page = "";
    private @Nullable StatusReply reply;
    private @Nullable Throwable failure;

    /**
     * @param request sends a request to the member
     * @param numbers returns the next sequence number for a sample or event that arrives
     */
    WatchedNode(
            Function<StatusRequest, CompletableFuture<StatusReply>> request,
            LongSupplier numbers,
            LongSupplier nanoTime) {
        this.request = request;
        this.numbers = numbers;
        this.nanoTime = nanoTime;
        this.polledNanos = nanoTime.getAsLong() - FRESH_NANOS;
    }

    /**
     * Polls the member if the cached status is old.
     *
     * @return completes when the poll ends; at once if the last poll failed, so that viewers do not keep waiting for a
     *     member that is down
     */
    synchronized CompletableFuture<Void> refresh() {
        long now = nanoTime.getAsLong();
        if (poll.isDone() && now - polledNanos >= FRESH_NANOS) {
            responsive |= now - polledNanos >= SILENT_NANOS;
            polledNanos = now;
            StatusRequest next = StatusRequest.newBuilder()
                    .setPastAfterMillis(receivedUntilMillis)
                    .build();
            poll = request.apply(next).handle(this::onResponse);
        }
        return responsive ? poll : CompletableFuture.completedFuture(null);
    }

    private synchronized @Nullable Void onResponse(@Nullable StatusReply status, @Nullable Throwable error) {
        responsive = error == null;
        failure = error;
        reply = status;
        page = status == null ? page : status.getPage();
        if (status != null && status.hasPast()) {
            remember(status.getPast());
        }
        return null;
    }

    private void remember(Past past) {
        long ahead = past.getNowMillis() - System.currentTimeMillis();
        long shift = Math.abs(ahead) < CLOCKS_DIFFER_MILLIS ? 0 : ahead;
        for (PastSecond second : past.getSecondsList()) {
            add(
                    seconds,
                    second.toBuilder().setAtMillis(second.getAtMillis() - shift).build());
        }
        for (PastEvent event : past.getEventsList()) {
            add(
                    events,
                    event.toBuilder().setAtMillis(event.getAtMillis() - shift).build());
        }
        receivedUntilMillis = past.getNowMillis();
    }

    private <T> void add(Queue<Numbered<T>> entries, T entry) {
        entries.add(new Numbered<>(numbers.getAsLong(), entry));
    }

    /** The member's status; empty if the last poll failed. */
    synchronized Optional<StatusReply> reply() {
        return Optional.ofNullable(reply);
    }

    /** The URL of the member's status page, from its last response; empty if none is known. */
    synchronized String page() {
        return page;
    }

    /** Why the last poll failed; empty if it succeeded. */
    synchronized Optional<String> problem() {
        return Optional.ofNullable(failure)
                .map(FutureFailure::of)
                .map(known -> Objects.requireNonNullElse(known.getMessage(), known.toString()));
    }

    /** The samples after a sequence number, oldest first. */
    synchronized List<PastSecond> secondsAfter(long number) {
        return after(seconds, number);
    }

    /** The events after a sequence number, oldest first. */
    synchronized List<PastEvent> eventsAfter(long number) {
        return after(events, number);
    }

    private static <T> List<T> after(Queue<Numbered<T>> entries, long number) {
        return entries.stream()
                .filter(one -> one.number() > number)
                .map(Numbered::entry)
                .toList();
    }
}
