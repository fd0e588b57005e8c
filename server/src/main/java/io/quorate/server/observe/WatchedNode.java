package io.quorate.server.observe;

import com.google.common.collect.EvictingQueue;
import io.quorate.kv.v1.Past;
import io.quorate.kv.v1.PastEvent;
import io.quorate.kv.v1.PastSecond;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.server.kv.Failures;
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
 * The last answer of one member, and its last minutes. The member is asked again only when the
 * answer is old.
 */
final class WatchedNode {

    /** An answer serves all viewers for this long. */
    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

    /** A member that did not answer longer ago may be back. */
    private static final long SILENT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Clocks that differ by less are taken for the same. */
    private static final long CLOCKS_DIFFER_MILLIS = 500;

    /** A past second or event, numbered in the order of arrival at this node. */
    private record Told<T>(long number, T what) {}

    private final Function<StatusRequest, CompletableFuture<StatusReply>> ask;
    private final LongSupplier numbers;
    private final LongSupplier nanoTime;
    private final Queue<Told<PastSecond>> seconds = EvictingQueue.create(RecentSeconds.SECONDS_MAX);
    private final Queue<Told<PastEvent>> events = EvictingQueue.create(RecentEvents.EVENTS_MAX);
    private CompletableFuture<Void> answer = CompletableFuture.completedFuture(null);
    private long askedNanos;
    private long askedUntilMillis;
    private boolean answers = true;
    private String page = "";
    private @Nullable StatusReply reply;
    private @Nullable Throwable failure;

    /**
     * @param ask sends a request to the member
     * @param numbers gives the next number for {@link Told}
     */
    WatchedNode(
            Function<StatusRequest, CompletableFuture<StatusReply>> ask,
            LongSupplier numbers,
            LongSupplier nanoTime) {
        this.ask = ask;
        this.numbers = numbers;
        this.nanoTime = nanoTime;
        this.askedNanos = nanoTime.getAsLong() - FRESH_NANOS;
    }

    /**
     * Asks the member again if its answer is old.
     *
     * @return completes when there is something new; at once for a member that did not answer
     *     before, so that no viewer waits for it twice
     */
    synchronized CompletableFuture<Void> refresh() {
        long now = nanoTime.getAsLong();
        if (answer.isDone() && now - askedNanos >= FRESH_NANOS) {
            answers |= now - askedNanos >= SILENT_NANOS;
            askedNanos = now;
            StatusRequest request =
                    StatusRequest.newBuilder().setPastAfterMillis(askedUntilMillis).build();
            answer = ask.apply(request).handle(this::answered);
        }
        return answers ? answer : CompletableFuture.completedFuture(null);
    }

    private synchronized @Nullable Void answered(
            @Nullable StatusReply news, @Nullable Throwable why) {
        answers = why == null;
        failure = why;
        reply = news;
        page = news == null ? page : news.getPage();
        if (news != null && news.hasPast()) {
            remember(news.getPast());
        }
        return null;
    }

    private void remember(Past past) {
        long ahead = past.getNowMillis() - System.currentTimeMillis();
        long shift = Math.abs(ahead) < CLOCKS_DIFFER_MILLIS ? 0 : ahead;
        for (PastSecond second : past.getSecondsList()) {
            add(seconds, second.toBuilder().setAtMillis(second.getAtMillis() - shift).build());
        }
        for (PastEvent event : past.getEventsList()) {
            add(events, event.toBuilder().setAtMillis(event.getAtMillis() - shift).build());
        }
        askedUntilMillis = past.getNowMillis();
    }

    private <T> void add(Queue<Told<T>> told, T what) {
        told.add(new Told<>(numbers.getAsLong(), what));
    }

    /** Its last answer; empty if it did not answer the last question. */
    synchronized Optional<StatusReply> reply() {
        return Optional.ofNullable(reply);
    }

    /** The address of its page when it last answered; empty if none is known. */
    synchronized String page() {
        return page;
    }

    /** Why it did not answer the last question; empty if it did. */
    synchronized Optional<String> problem() {
        return Optional.ofNullable(failure)
                .map(Failures::unwrap)
                .map(known -> Objects.requireNonNullElse(known.getMessage(), known.toString()));
    }

    /** The seconds with a higher number, oldest first. */
    synchronized List<PastSecond> secondsAfter(long number) {
        return after(seconds, number);
    }

    /** The events with a higher number, oldest first. */
    synchronized List<PastEvent> eventsAfter(long number) {
        return after(events, number);
    }

    private static <T> List<T> after(Queue<Told<T>> told, long number) {
        return told.stream().filter(one -> one.number() > number).map(Told::what).toList();
    }
}
