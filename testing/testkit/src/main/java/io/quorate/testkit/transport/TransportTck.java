package io.quorate.testkit.transport;

import static io.quorate.testkit.transport.TransportRig.ONE;
import static io.quorate.testkit.transport.TransportRig.TWO;
import static io.quorate.testkit.transport.TransportRig.await;
import static io.quorate.testkit.transport.TransportRig.handshake;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Channel;
import io.quorate.api.Transport;
import io.quorate.testkit.transport.TransportRig.Arrivals;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The conformance kit for {@link Transport}. Extend this class, name the provider, and run it as a test. */
@Timeout(120)
public abstract class TransportTck extends TransportPeerTck {

    @Test
    void closingWhileOthersSendLeavesNoThreadAndDeliversNothingMore() throws Exception {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        AtomicInteger arrived = new AtomicInteger();
        AtomicBoolean stop = new AtomicBoolean();
        Transport one = started(ONE, new Arrivals());
        Transport two = create(handshake(TWO));
        two.listen(0, (channel, envelope) -> arrived.incrementAndGet());
        two.start();
        introduce(one, two);
        Thread sender = new Thread(() -> {
            while (!stop.get()) {
                one.send(Channel.MESSAGES, envelope(ONE, TWO, "x"));
            }
        });
        sender.start();
        await("the first to arrive", () -> arrived.get() > 100);
        two.close();
        int last = arrived.get();
        one.close();
        one.close();
        stop.set(true);
        sender.join();
        assertThat(arrived.get()).isEqualTo(last);
        await("every thread to end", () -> noneLeftSince(before));
    }

    /**
     * Whether all threads that the transport started since {@code before} have exited. Only threads named after the
     * provider count: daemon threads that a library shares between transports may stay.
     */
    private boolean noneLeftSince(Set<Thread> before) {
        String prefix = provider().name() + "-";
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !before.contains(thread))
                .noneMatch(thread -> thread.isAlive() && thread.getName().startsWith(prefix));
    }
}
