package io.quorate.simulation.failures;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.Position;
import java.util.List;
import java.util.concurrent.Flow;

/**
 * Follows the feed of one process, from a state that it has read there. The commands of the feed must be those that
 * lead from one state to the next.
 */
final class FeedReader implements Flow.Subscriber<FeedEvent<Bytes, Bytes>> {

    private final FailureWorld world;
    private final NodeProcess process;
    private History.State reached;
    private boolean isFollowing;

    FeedReader(FailureWorld world, NodeProcess process) {
        this.world = world;
        this.process = process;
        this.reached = world.history.state(0);
    }

    /** Subscribes, unless a subscription lasts. */
    void follow() {
        if (isFollowing) {
            return;
        }
        isFollowing = true;
        process.replica().readAt(Position.START, process.application::query).whenComplete((state, failure) -> {
            if (failure == null) {
                reached = state.value();
                process.replica().feed(FeedPlace.after(state.position())).subscribe(this);
            } else {
                onError(failure);
            }
        });
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(FeedEvent<Bytes, Bytes> event) {
        if (event instanceof FeedEvent.Command<Bytes, Bytes> command) {
            onCommand(world.history.step(Codec.LONG.decode(command.command())), command.result());
        } else if (event instanceof FeedEvent.Timer<Bytes, Bytes> timer) {
            Step step = world.history.step(Long.parseLong(timer.name()));
            if (!step.succeededAt.contains(process.id())) {
                fail("has " + step.explain());
            }
        }
    }

    private void onCommand(Step step, Bytes result) {
        if (!step.succeededAt.contains(process.id())) {
            fail("has " + step.explain());
            return;
        }
        History.State after = world.history.state(process.application.machine().decodeResult(result));
        List<Step> applied = after.steps()
                .limit(Math.max(0, after.depth - reached.depth))
                .filter(each -> !each.isTimer)
                .toList();
        if (!applied.equals(List.of(step))) {
            fail("has " + step + " where the replica has applied " + applied);
        }
        reached = after;
        world.note("command in a feed");
    }

    private void fail(String what) {
        world.fleet.fail("the feed of node " + process.id() + " " + what);
    }

    @Override
    public void onError(Throwable error) {
        isFollowing = false;
    }

    @Override
    public void onComplete() {
        fail("completes");
    }
}
