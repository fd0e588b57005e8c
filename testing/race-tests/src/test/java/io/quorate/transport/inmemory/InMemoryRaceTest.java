package io.quorate.transport.inmemory;

import static io.quorate.api.Replicas.ONE;
import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.Replicas;
import io.quorate.api.TransportLimits;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;

class InMemoryRaceTest {

    @RaceTest(
            @Planted(
                    in = Inbox.class,
                    right = "lock.lock(); try { if (closed) { delivery.leaveQueue(); return; }",
                    wrong = "if (closed) { delivery.leaveQueue(); return; } lock.lock(); try {"))
    void anInboxWakesItsThreadAndFreesTheSendersQueue() {
        explore(100, () -> {
            Link link = new Link(ONE, "one", TransportLimits.DEFAULT);
            CompletableFuture<Void> received = new CompletableFuture<>();
            Inbox inbox = new Inbox("races", delivery -> {
                delivery.leaveQueue();
                link.received(1, true);
                received.complete(null);
            });
            LongConsumer send = delayNanos -> {
                link.reserve(Channel.MESSAGES, 1);
                link.sent(1);
                inbox.put(new Delivery(Channel.MESSAGES, Replicas.envelope(0, 0), new UUID(1, 1), link), delayNanos);
            };
            inbox.start();
            send.accept(0);
            received.join();
            concurrently(
                    () -> {
                        send.accept(0);
                        send.accept(1);
                    },
                    inbox::close);
            check(link.toPeerLink().queued() == 0, "each has left the queue");
        });
    }

    @RaceTest(@Planted(in = Listening.class, right = "synchronized (bulk) { ended = true; }", wrong = ""))
    void noListenerIsCalledAfterItsEnd() {
        explore(60, () -> {
            AtomicBoolean hasEnded = new AtomicBoolean();
            Listening listening = new Listening((channel, envelope) -> check(!hasEnded.get(), "it listens"));
            Envelope envelope = Replicas.envelope(0, 0);
            concurrently(
                    () -> listening.deliver(Channel.MESSAGES, envelope, new UUID(1, 1)),
                    () -> listening.deliver(Channel.BULK, envelope, new UUID(1, 1)),
                    () -> {
                        listening.end();
                        hasEnded.set(true);
                    });
        });
    }
}
