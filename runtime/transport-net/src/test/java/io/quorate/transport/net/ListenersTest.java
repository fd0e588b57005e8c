package io.quorate.transport.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.NodeId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ListenersTest {

    private static List<Envelope> batch(int... groups) {
        return IntStream.of(groups).mapToObj(ListenersTest::envelope).toList();
    }

    private static Envelope envelope(int group) {
        return new Envelope(new ClusterId("test"), group, 0, new NodeId(1), new NodeId(2), 0, Bytes.EMPTY);
    }

    @Test
    void aListenerThatMayBlockSlowsOnlyTheBatchesOfItsGroup() {
        Listeners listeners = new Listeners();
        listeners.listen(0, EnvelopeListener.prompt((channel, envelope) -> {}));
        listeners.listen(1, (channel, envelope) -> {});

        assertThat(listeners.arePrompt(batch(0, 0))).isTrue();
        assertThat(listeners.arePrompt(batch(0, 1))).isFalse();

        listeners.unlisten(1);
        assertThat(listeners.arePrompt(batch(0, 1))).isTrue();
    }
}
