package io.quorate.simulation.remote;

import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.PlaceGoneException;
import io.quorate.client.RemoteGroup;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import java.util.concurrent.Flow;

/** Follows the feed through a remote client, at a random pace, and compares it with what was applied. */
final class Follower implements Flow.Subscriber<FeedEvent<Long, Long>> {

    private static final long PAUSE_NANOS = 4_000_000;

    private final RemoteWorld world;
    private final SimHost host;
    private final RemoteGroup<Long, Long> group;
    private final SimRandom random;
    private Flow.Subscription subscription;
    private FeedPlace place = FeedPlace.START;

    /** The number of events up to the place. */
    private long events;

    private long demand;

    Follower(RemoteWorld world, SimHost host, RemoteGroup<Long, Long> group) {
        this.world = world;
        this.host = host;
        this.group = group;
        this.random = host.random("follower");
    }

    long events() {
        return events;
    }

    void subscribe() {
        group.feed(place).subscribe(this);
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
        subscription = given;
        request();
    }

    private void request() {
        demand = random.between(1, 8);
        subscription.request(demand);
    }

    @Override
    public void onNext(FeedEvent<Long, Long> event) {
        if (!event.place().isAfter(place) || demand == 0) {
            host.fail("a feed at " + place + " with a demand of " + demand + " brings " + event);
        }
        place = event.place();
        if (!(event instanceof FeedEvent.Advance)) {
            world.applied.checkFeed(events++, event);
            world.see(event instanceof FeedEvent.Timer ? "timer in a feed" : "command in a feed");
        }
        if (--demand == 0) {
            Flow.Subscription paused = subscription;
            host.after(random.exponential(PAUSE_NANOS), () -> {
                if (paused.equals(subscription)) {
                    request();
                }
            });
        }
    }

    @Override
    public void onError(Throwable failure) {
        subscription = null;
        if (failure instanceof PlaceGoneException gone
                && gone.place().equals(place)
                && gone.oldest().isAfter(place)) {
            world.see("place gone");
            beginAtState();
        } else if (RemoteWorld.isTransient(failure)) {
            subscribe();
        } else {
            host.fail("a feed at " + place + " ends with " + failure);
        }
    }

    private void beginAtState() {
        group.queryWithPosition(Journal.EVENTS, null).whenComplete((state, failure) -> {
            if (failure == null) {
                events = state.value();
                place = FeedPlace.after(state.position());
                subscribe();
            } else {
                host.after(PAUSE_NANOS, this::beginAtState);
            }
        });
    }

    @Override
    public void onComplete() {
        host.fail("a feed completes");
    }
}
