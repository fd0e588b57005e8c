package io.quorate.support;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EncodedResult;
import io.quorate.api.FeedEvent;
import java.util.Objects;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the feed of a typed state machine, on the thread that delivers it. If a codec fails, the feed ends with its
 * exception. Internal.
 *
 * @hidden
 */
public record TypedFeed<C, R>(Flow.Publisher<FeedEvent<Bytes, Bytes>> encoded, Codec<C> commands, Codec<R> results)
        implements Flow.Publisher<FeedEvent<C, R>> {

    @Override
    public void subscribe(Flow.Subscriber<? super FeedEvent<C, R>> subscriber) {
        encoded.subscribe(new Decoder<>(this, Objects.requireNonNull(subscriber, "subscriber")));
    }

    private FeedEvent<C, R> decode(FeedEvent<Bytes, Bytes> event) {
        if (event instanceof FeedEvent.Command<Bytes, Bytes> applied) {
            EncodedResult result = EncodedResult.parse(applied.result());
            return new FeedEvent.Command<>(
                    event.place(),
                    commands.decode(applied.command()),
                    (result.kind() == EncodedResult.Kind.LOST ? EncodedResult.NULL : result).decode(results));
        }
        return event instanceof FeedEvent.Timer<Bytes, Bytes> timer
                ? new FeedEvent.Timer<>(event.place(), timer.name())
                : new FeedEvent.Advance<>(event.place());
    }

    /** Its signals come one after the other, so its fields need no lock. */
    private static final class Decoder<C, R> implements Flow.Subscriber<FeedEvent<Bytes, Bytes>> {
        private final TypedFeed<C, R> feed;
        private final Flow.Subscriber<? super FeedEvent<C, R>> subscriber;
        private Flow.@Nullable Subscription subscription;
        private boolean hasFailed;

        Decoder(TypedFeed<C, R> feed, Flow.Subscriber<? super FeedEvent<C, R>> subscriber) {
            this.feed = feed;
            this.subscriber = subscriber;
        }

        @Override
        public void onSubscribe(Flow.Subscription given) {
            subscription = given;
            subscriber.onSubscribe(given);
        }

        @Override
        public void onNext(FeedEvent<Bytes, Bytes> event) {
            if (hasFailed) {
                return;
            }
            FeedEvent<C, R> decoded;
            try {
                decoded = feed.decode(event);
            } catch (Throwable e) {
                Objects.requireNonNull(subscription).cancel();
                String detail = "the event at " + event.place() + " cannot be decoded: " + e;
                onError(new ConsensusException(new ConsensusError.Invalid(detail), e));
                return;
            }
            subscriber.onNext(decoded);
        }

        @Override
        public void onError(Throwable failure) {
            if (!hasFailed) {
                hasFailed = true;
                subscriber.onError(failure);
            }
        }

        @Override
        public void onComplete() {
            if (!hasFailed) {
                subscriber.onComplete();
            }
        }
    }
}
