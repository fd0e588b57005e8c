package io.quorate.transport.net;

import static io.quorate.api.Replicas.TWO;
import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.Replicas;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.Schedules;
import io.quorate.support.net.HostLookups;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

class InboundRaceTest {

    private static final List<Envelope> BATCH = List.of(Replicas.envelope(0, 0), Replicas.envelope(0, 1));

    @RaceTest({
        @Planted(in = Listening.class, right = "notifyAll();", wrong = ""),
        @Planted(in = Listeners.class, right = "listening.awaitEnd(System.nanoTime() + FOREVER_NANOS);", wrong = "")
    })
    void noListenerIsCalledAfterItsRemoval() {
        explore(80, () -> deliverDuring(listeners -> listeners.unlisten(0)));
    }

    @RaceTest(@Planted(in = Listeners.class, right = "groups.values().forEach(Listening::end);", wrong = ""))
    void noListenerIsCalledAfterTheClose() {
        explore(150, () -> deliverDuring(listeners -> listeners.close(Long.MAX_VALUE)));
    }

    @RaceTest(@Planted(in = Listening.class, right = "notifyAll();", wrong = "if (inside.isEmpty()) { notifyAll(); }"))
    void aListenerThatRemovesItselfAwaitsItsOtherChannel() {
        explore(40, () -> {
            Listeners listeners = new Listeners();
            AtomicBoolean isRemoved = new AtomicBoolean();
            listeners.listen(0, (channel, envelope) -> {
                check(!isRemoved.get(), "it listens");
                if (channel == Channel.MESSAGES) {
                    listeners.unlisten(0);
                    isRemoved.set(true);
                }
            });
            concurrently(
                    () -> listeners.deliver(Channel.MESSAGES, BATCH, null, () -> true, envelope -> {}),
                    () -> listeners.deliver(Channel.BULK, BATCH, null, () -> true, envelope -> {}));
        });
    }

    private static void deliverDuring(Consumer<Listeners> removal) throws InterruptedException {
        Listeners listeners = new Listeners();
        AtomicBoolean isRemoved = new AtomicBoolean();
        listeners.listen(0, (channel, envelope) -> check(!isRemoved.get(), "it listens"));
        concurrently(
                () -> listeners.deliver(Channel.MESSAGES, BATCH, null, () -> true, envelope -> {}),
                () -> {
                    listeners.listen(1, (channel, envelope) -> {});
                    listeners.deliver(Channel.BULK, BATCH, null, () -> true, envelope -> {});
                },
                () -> {
                    removal.accept(listeners);
                    isRemoved.set(true);
                });
        check(!listeners.arePrompt(), "a listener that may block is counted");
    }

    @RaceTest({
        @Planted(in = InboundLane.class, right = "synchronized void deliver", wrong = "void deliver"),
        @Planted(in = CallingNodes.class, right = "synchronized void leave", wrong = "void leave")
    })
    void connectionsOfOneCallerNeverDeliverAtOnce() {
        explore(150, () -> {
            CallingNodes callers = new CallingNodes(node -> true);
            AtomicInteger delivering = new AtomicInteger();
            AtomicInteger ended = new AtomicInteger();
            Schedules.Action connection = () -> {
                InboundLane lane = callers.enter(TWO, Channel.MESSAGES).orElseThrow();
                Inflow flow = why -> ended.incrementAndGet();
                lane.take(flow);
                lane.deliver(flow, isNewest -> {
                    if (isNewest.getAsBoolean()) {
                        check(delivering.incrementAndGet() == 1, "it delivers alone");
                        delivering.decrementAndGet();
                    }
                });
                callers.leave(TWO);
            };
            concurrently(connection, connection, () -> callers.disconnect(TWO));
        });
    }

    @RaceTest(@Planted(in = Link.class, right = "synchronized void disconnected", wrong = "void disconnected"))
    void aLinkFollowsANewAddress() {
        explore(30, () -> {
            Link link = new Link(TWO, "old", "configured", new Dialer(TWO, HostLookups.ofClients(), 1));
            concurrently(() -> link.moveTo("new"), () -> link.disconnected(Channel.MESSAGES, "lost"));
            check(link.address().equals("new"), "the next attempt goes there");
        });
    }
}
