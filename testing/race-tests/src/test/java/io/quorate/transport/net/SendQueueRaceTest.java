package io.quorate.transport.net;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Envelope;
import io.quorate.api.Replicas;
import io.quorate.api.TransportLimits;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

class SendQueueRaceTest {

    private static final long HOUR_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final TransportLimits TWO_BYTES = new TransportLimits(1, 10, 2);

    @RaceTest(@Planted(in = SendQueue.class, right = "isAwaited = false; notifyAll();", wrong = "isAwaited = false;"))
    void eachAcceptedEnvelopeIsTakenOnceAndInOrder() {
        explore(100, () -> {
            SendQueue queue = open();
            List<Envelope> accepted = new ArrayList<>();
            List<Envelope> taken = new ArrayList<>();
            concurrently(
                    () -> {
                        for (int kind = 0; kind < 3; kind++) {
                            Envelope envelope = Replicas.envelope(0, kind);
                            if (queue.offer(envelope)) {
                                accepted.add(envelope);
                            }
                        }
                    },
                    () -> {
                        taken.addAll(queue.take(1, HOUR_NANOS));
                        taken.addAll(queue.gather(1));
                    },
                    () -> check(queue.size() <= 2, "it is within its limit"));
            taken.addAll(queue.gather(10));
            check(taken.equals(accepted), "each once, and in order");
        });
    }

    @RaceTest(@Planted(in = SendQueue.class, right = "isWoken = true;", wrong = ""))
    void wakeAndCloseEndTheWait() {
        explore(100, () -> {
            SendQueue queue = new SendQueue(TWO_BYTES, envelope -> 1);
            concurrently(() -> queue.take(1, HOUR_NANOS), () -> {
                queue.open();
                queue.wake();
            });
            AtomicInteger inQueue = new AtomicInteger();
            concurrently(
                    () -> inQueue.addAndGet(-queue.take(1, HOUR_NANOS).size()),
                    () -> inQueue.addAndGet(queue.offer(Replicas.envelope(0, 0)) ? 1 : 0),
                    () -> inQueue.addAndGet(-queue.close()));
            check(inQueue.get() == 0 && queue.size() == 0, "it is taken, dropped or refused");
        });
    }

    private static SendQueue open() {
        SendQueue queue = new SendQueue(TWO_BYTES, envelope -> 1);
        queue.open();
        return queue;
    }
}
