package io.quorate.bench.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.Closer;
import io.quorate.bench.cluster.ChildJvm;
import io.quorate.bench.load.Load;
import io.quorate.bench.load.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;

class EchoTargetTest {

    /** A link that echoes only what the test passes to its receiver. */
    private static final class ManualLink implements EchoLink {
        final List<Integer> sent = new CopyOnWriteArrayList<>();
        Receiver receiver = (slot, envelopes) -> {};

        @Override
        public IntConsumer prepare(Traffic traffic, Receiver newReceiver) {
            receiver = newReceiver;
            return sent::add;
        }

        @Override
        public String describe() {
            return "";
        }
    }

    private final ManualLink link = new ManualLink();

    private Load start(int batch, int slots) throws InterruptedException {
        ChildJvm unstarted = new ChildJvm("none", List.of(), List.of(), Path.of(""), Closer.create());
        Load load = Load.closed(
                new EchoTarget(new TransportReport.Case("manual", new Traffic(batch, slots)), link, unstarted), slots);
        Poll.until(Duration.ofSeconds(30), () -> link.sent.size() == slots, link.sent::toString);
        return load;
    }

    @Test
    void sendsABatchAgainWhenAllOfItIsBack() throws InterruptedException {
        try (Load load = start(3, 2)) {
            link.receiver.echoed(1, 1);
            link.receiver.echoed(0, 2);
            link.receiver.echoed(1, 1);
            assertThat(link.sent).containsExactly(0, 1);
            link.receiver.echoed(1, 1);
            assertThat(link.sent).containsExactly(0, 1, 1);
            link.receiver.echoed(0, 1);
            assertThat(link.sent).containsExactly(0, 1, 1, 0);
            assertThat(load.outcomes().done()).isEqualTo(2);
        }
    }

    @Test
    void detectsEnvelopesThatComeBackTwice() throws InterruptedException {
        start(2, 1).close();
        link.receiver.echoed(0, 1);
        assertThatThrownBy(() -> link.receiver.echoed(0, 2)).isInstanceOf(IllegalStateException.class);
    }
}
