package io.quorate.simulation.resp;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Waits in one blocking pop after the other, and sometimes leaves before the reply. */
final class BlockingClient extends RespClient {
    /** Longer than any world. */
    private static final long ENDLESS_MILLIS = 1_000_000;

    private Pops.Pop pop;
    private long sentNanos;
    private long timeoutMillis;

    BlockingClient(RespWorld world, RespNode node) {
        super(world, node);
    }

    @Override
    void act() {
        if (pop == null && random.chance(0.15)) {
            timeoutMillis = random.chance(0.5) ? ENDLESS_MILLIS : random.between(1, 500);
            sentNanos = host.nanoTime();
            pop = world.pops.begin(this, timeoutMillis);
            send(List.of(pop.words));
        } else if (pop != null && random.chance(0.005)) {
            close();
        }
    }

    /** Called when an attempt has taken an element, which is the worst time to leave. */
    void onTaken() {
        if (!host.isDead() && random.chance(0.2)) {
            host.after(random.exponential(200_000), this::close);
        }
    }

    @Override
    void onReply(Object reply) {
        boolean isEmpty = reply == null || reply instanceof Replies.Failure;
        if (pop == null || !Objects.equals(pop.taken, isEmpty ? null : reply)) {
            throw new Mismatch("the log does not explain the reply to " + pop + ": " + reply);
        }
        if (reply == null && TimeUnit.NANOSECONDS.toMillis(host.nanoTime() - sentNanos) < timeoutMillis) {
            throw new Mismatch(pop + " ends before its timeout");
        }
        world.note(isEmpty ? "a pop without an element" : "a pop with an element");
        pop.isAnswered = true;
        pop = null;
    }

    @Override
    Optional<String> pendingGoal() {
        return Optional.ofNullable(pop)
                .filter(waiting -> timeoutMillis != ENDLESS_MILLIS
                        || waiting.keys().stream().anyMatch(world.model.keys(0)::containsKey))
                .map(waiting -> waiting + " gets an element of its keys, or times out");
    }
}
