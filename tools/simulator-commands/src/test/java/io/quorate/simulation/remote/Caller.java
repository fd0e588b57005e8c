package io.quorate.simulation.remote;

import io.quorate.api.CommandFailedException;
import io.quorate.api.ConsensusException;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.ReadMode;
import io.quorate.api.internal.FutureFailure;
import io.quorate.client.RemoteGroup;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The user of one remote client, who submits and queries. After the faults have stopped, it goes on until one command
 * has succeeded.
 */
final class Caller {

    private static final long THINK_NANOS = 40_000_000;
    private static final int SUBMITS_AT_ONCE_MAX = 5;

    private final RemoteWorld world;
    private final SimHost host;
    private final RemoteGroup<Long, Long> group;
    private final SimRandom random;
    private final AtomicLong highestApplied = new AtomicLong();
    private Positioned<Long> latest = new Positioned<>(0L, Position.START);
    private int pending;
    private boolean isSatisfied;

    Caller(RemoteWorld world, SimHost host, RemoteGroup<Long, Long> group) {
        this.world = world;
        this.host = host;
        this.group = group;
        this.random = host.random("caller");
    }

    boolean isDone() {
        return (isSatisfied || world.isExcused()) && pending == 0;
    }

    void act() {
        if (isSatisfied) {
            return;
        }
        host.after(random.exponential(THINK_NANOS), this::act);
        if (host.haveFaultsStopped()) {
            if (pending == 0 && !world.isExcused()) {
                submit();
            }
            return;
        }
        switch (random.below(6)) {
            case 0 -> query();
            case 1 -> queryAtLatest();
            case 2 -> queryStale();
            default -> {
                for (long left = random.between(1, SUBMITS_AT_ONCE_MAX); left > 0; left--) {
                    submit();
                }
            }
        }
    }

    private void submit() {
        Requests.Request request = world.requests.next(random);
        if (!request.hasKey) {
            world.applied.requireOrder(request.number, highestApplied);
        }
        boolean isLast = host.haveFaultsStopped();
        CompletionStage<Positioned<Long>> result = request.hasKey
                ? group.submitWithPosition("key-" + request.number, request.number)
                : group.submitWithPosition(request.number);
        await(
                result,
                done -> {
                    world.requests.onResult(request, done.value());
                    world.see(request.hasKey ? "result with a key" : "result");
                    latest = done;
                    isSatisfied |= isLast;
                },
                failure -> {
                    if (failure instanceof ConsensusException known) {
                        world.requests.onError(request, known.error());
                        world.see(known.error().getClass().getSimpleName());
                    } else if (failure instanceof CommandFailedException && Journal.isRejected(request.number)) {
                        world.see("rejection");
                    } else if (!(failure instanceof CancellationException)) {
                        host.fail("request " + request.number + " fails with " + failure);
                    }
                });
        if (!isLast && random.chance(0.03)) {
            host.after(
                    random.exponential(1_000_000),
                    () -> result.toCompletableFuture().cancel(false));
        }
    }

    private void query() {
        int operation = world.requests.history.read(0);
        await(
                group.query(Journal.COUNT, null),
                count -> {
                    world.requests.history.ended(operation, count);
                    world.see("query");
                },
                this::onQueryFailed);
    }

    private void queryAtLatest() {
        Positioned<Long> known = latest;
        await(
                group.queryAt(known.position(), Journal.COUNT, null),
                read -> {
                    if (read.value() < known.value() || known.position().isAfter(read.position())) {
                        host.fail("a query at " + known + " returns " + read);
                    }
                    world.see("query at a position");
                },
                this::onQueryFailed);
    }

    private void queryStale() {
        await(
                group.queryWithPosition(new ReadMode.Stale(Duration.ofSeconds(1)), Journal.COUNT, null),
                read -> latest = read,
                this::onQueryFailed);
    }

    private void onQueryFailed(Throwable failure) {
        if (!RemoteWorld.isTransient(failure)) {
            host.fail("a query fails with " + failure);
        }
    }

    private <T> void await(CompletionStage<T> call, Consumer<T> onResult, Consumer<Throwable> onFailure) {
        pending++;
        call.whenComplete((result, failure) -> {
            if (failure == null) {
                onResult.accept(result);
            } else {
                onFailure.accept(FutureFailure.of(failure));
            }
            pending--;
        });
    }
}
