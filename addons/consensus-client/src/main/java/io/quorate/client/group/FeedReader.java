package io.quorate.client.group;

import io.quorate.api.FeedPlace;
import io.quorate.api.PlaceGoneException;
import io.quorate.calls.Failure;
import io.quorate.calls.Resumption;
import io.quorate.calls.Retries;
import io.quorate.group.v1.FeedEntry;
import io.quorate.group.v1.FeedReply;
import io.quorate.group.v1.FeedRequest;
import io.quorate.support.session.CallerFailure;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Fetches a group's feed, one reply for each {@link #request}, and resumes it at another replica after a failure.
 *
 * <p>Invariant: each stream begins at the place of the last entry that the sink has got.
 */
public final class FeedReader {

    /** Receives the feed, on the loop. */
    public interface Sink {

        /** The answer to one request; never empty. */
        void onEntries(List<FeedEntry> entries);

        /** The feed has ended, with a {@code ConsensusException} or a {@code PlaceGoneException}. */
        void onFailure(RuntimeException failure);
    }

    private static final long PAUSE_MILLIS_MIN = 20;
    private static final long PAUSE_MILLIS_MAX = 1_000;

    private final ClientHost host;
    private final PortCalls calls;
    private final FeedRequest.Builder request;
    private final Sink sink;
    private final Consumer<FeedReader> onEnd;
    private final Resumption resumption;

    /** The endpoints that have said that the place is gone, or turned the client away, since the last reply. */
    private final Set<String> lacking = new HashSet<>();

    /** The endpoints that have refused the stream for a reason of their own, since the last reply. */
    private final Set<String> refusing = new HashSet<>();

    /** The refusal of a replica that may hold the next entry, but is overloaded; null if there is none. */
    private @Nullable Failure overload;

    /** The oldest place of the replicas that lack the next entry; null if none has said so. */
    private @Nullable FeedPlace gone;

    private Connection.@Nullable FeedStream stream;
    private Runnable cancelTimer = () -> {};
    private int requested;
    private boolean hasEnded;

    FeedReader(ClientHost host, PortCalls calls, FeedRequest.Builder request, Sink sink, Consumer<FeedReader> onEnd) {
        this.host = host;
        this.calls = calls;
        this.request = request;
        this.sink = sink;
        this.onEnd = onEnd;
        this.resumption = new Resumption(
                calls.routes(),
                Retries.exponential(PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX, host.random()),
                calls.timeout().toNanos());
    }

    /** Asks for one more call of {@link Sink#onEntries}. */
    public void request() {
        requested++;
        if (stream != null) {
            stream.request();
            watchSilence();
        }
    }

    void open() {
        if (hasEnded) {
            return;
        }
        String expected = calls.cluster().get();
        Connection.FeedStream opened = calls.routes()
                .node(resumption.endpoint())
                .connection
                .follow(request.setCluster(expected).build(), new Connection.FeedListener() {
                    @Override
                    public void onReply(FeedReply reply) {
                        FeedReader.this.onReply(reply.getEntriesList());
                    }

                    @Override
                    public void onFailure(RuntimeException failure) {
                        FeedReader.this.onFailure(expected, failure);
                    }
                });
        stream = opened;
        for (int i = 0; i < requested; i++) {
            opened.request();
        }
        watchSilence();
    }

    private void onFailure(String expected, RuntimeException failure) {
        closeStream();
        calls.cluster()
                .onFailure(
                        resumption.endpoint(),
                        expected,
                        failure,
                        this::open,
                        last -> failOver(PortCalls.failureOf(last)));
    }

    private void onReply(List<FeedEntry> entries) {
        calls.cluster().onReply(resumption.endpoint());
        resumption.onReply(!entries.isEmpty());
        requested--;
        gone = null;
        overload = null;
        lacking.clear();
        refusing.clear();
        if (entries.isEmpty()) {
            request();
            return;
        }
        request.setAfter(entries.get(entries.size() - 1).getPlace());
        watchSilence();
        sink.onEntries(entries);
    }

    /** A replica that hangs, or is cut off from its group, sends no heartbeat. */
    private void watchSilence() {
        cancelTimer.run();
        if (requested > 0) {
            cancelTimer = host.after(
                    Resumption.SILENCE_NANOS,
                    () -> failOver(NoAnswer.silent(resumption.endpoint()).toFailure()));
        }
    }

    private void failOver(Failure last) {
        if (hasEnded) {
            return;
        }
        closeStream();
        Failure failure = resumption.judge(last);
        if (failure.cause() instanceof CallerFailure answer && answer.code() == CallerFailure.Code.PLACE_GONE) {
            FeedPlace oldest = answer.oldestPlace();
            gone = gone == null || gone.isAfter(oldest) ? oldest : gone;
            lacking.add(resumption.endpoint());
        } else if (failure.isTurnedAway() && failure.isRetryable()) {
            lacking.add(resumption.endpoint());
        } else if (!failure.isRetryable() && !mayPassOver(failure)) {
            end(calls.exceptionOf(failure));
            return;
        }

        boolean goesOn = resumption.failOver();
        if (!goesOn && overload != null) {
            end(calls.exceptionOf(overload));
        } else if (gone != null
                && (!goesOn || lacking.containsAll(calls.routes().endpoints()))) {
            end(new PlaceGoneException(FeedPlace.parse(request.getAfter()), gone));
        } else if (goesOn) {
            cancelTimer = host.after(resumption.retryAtNanos() - host.nanoTime(), this::open);
        } else {
            end(calls.exceptionOf(failure));
        }
    }

    /**
     * Notes a refusal, and returns whether another replica may yet serve the feed. This one may be overloaded, or of
     * release 0.6.0, which refuses {@link FeedPlace#NOW} as invalid.
     */
    private boolean mayPassOver(Failure failure) {
        if (!(failure.cause() instanceof CallerFailure answer)) {
            return false;
        }
        if (answer.code() == CallerFailure.Code.OVERLOADED) {
            overload = failure;
        } else if (answer.code() != CallerFailure.Code.INVALID
                || !request.getAfter().equals(FeedPlace.NOW.toString())) {
            return false;
        }
        refusing.add(resumption.endpoint());
        return calls.routes().endpoints().stream()
                .anyMatch(other -> !refusing.contains(other) && !lacking.contains(other));
    }

    void end(RuntimeException failure) {
        if (!hasEnded) {
            cancel();
            sink.onFailure(failure);
        }
    }

    /** Ends the feed without telling the sink. */
    public void cancel() {
        hasEnded = true;
        closeStream();
        onEnd.accept(this);
    }

    private void closeStream() {
        cancelTimer.run();
        if (stream != null) {
            stream.cancel();
            stream = null;
        }
    }
}
