package io.quorate.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import io.quorate.support.Burst;
import io.quorate.support.ReservedGroups;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PeerOutboxTest {

    private final List<Envelope> sent = new ArrayList<>();
    private int payloadBytesMax = 1 << 20;
    private Runnable beforeSend = () -> {};
    private final Transport transport = (Transport) Proxy.newProxyInstance(
            Transport.class.getClassLoader(),
            new Class<?>[] {Transport.class},
            (proxy, method, arguments) -> method.getName().equals("send")
                    ? (Object) send((Envelope) arguments[1])
                    : (Object) payloadBytesMax);
    private final PeerOutbox outbox = new PeerOutbox(new ClusterId("test"), NodeId.of(1), NodeId.of(2), transport);

    private boolean send(Envelope envelope) {
        Runnable once = beforeSend;
        beforeSend = () -> {};
        once.run();
        return sent.add(envelope);
    }

    private static GroupMessage message(int group, int bytes) {
        return new GroupMessage(
                ReservedGroups.HOSTED_ENGINES,
                1,
                2,
                new GroupFrame(group, Lineage.NONE, 0, Bytes.wrap(new byte[bytes])));
    }

    /** Adds a message of each size in one burst, for the groups from 0 on. */
    private void addTogether(int... sizes) {
        Burst.run(() -> IntStream.range(0, sizes.length).forEach(group -> outbox.add(message(group, sizes[group]))));
    }

    /** For each envelope, the groups of its messages. */
    private String groups() {
        return sent.stream().map(PeerOutboxTest::groupsOf).toList().toString();
    }

    private static List<Integer> groupsOf(Envelope envelope) {
        if (envelope.group() != ReservedGroups.HOSTED_BUNDLES) {
            return List.of(
                    Objects.requireNonNull(GroupMessage.of(envelope)).frame().group());
        }
        List<Integer> groups = new ArrayList<>();
        Bundle.decode(envelope.payload(), message -> groups.add(message.frame().group()));
        return groups;
    }

    @Test
    void aSingleMessageLeavesAtOnceAndWithoutABundle() {
        outbox.add(message(7, 3));
        assertThat(sent).map(GroupMessage::of).containsExactly(message(7, 3));
    }

    @Test
    void theMessagesOfABurstShareAnEnvelope() {
        addTogether(1, 2, 3);
        assertThat(groups()).isEqualTo("[[0, 1, 2]]");
    }

    @Test
    void messagesThatFitNoBundleTravelAlone() {
        payloadBytesMax = 1;
        addTogether(1, 0, 3);
        assertThat(sent).map(GroupMessage::of).containsExactly(message(0, 1), message(1, 0), message(2, 3));
    }

    @Test
    void aLargeMessageTravelsAloneAndInItsPlace() {
        addTogether(1, 1, 64 << 10, 1, 1);
        assertThat(groups()).isEqualTo("[[0, 1], [2], [3, 4]]");
    }

    @Test
    void aBundleFitsThePayloadOfTheTransport() {
        payloadBytesMax = 2 * Bundle.sizeOf(message(0, 10));
        addTogether(10, 10, 10, 11);
        assertThat(groups()).isEqualTo("[[0, 1], [2], [3]]");
    }

    @Test
    void aMessageThatArrivesDuringASendFollowsIt() {
        payloadBytesMax = 1;
        beforeSend = () -> outbox.add(message(9, 1));
        addTogether(1, 1);
        assertThat(groups()).isEqualTo("[[0], [1], [9]]");
    }

    @Test
    void aMessageDoesNotWaitForAnotherThreadsBurst() {
        Burst.run(() -> {
            outbox.add(message(0, 1));
            CompletableFuture.runAsync(() -> outbox.add(message(1, 1)), task -> new Thread(task).start())
                    .join();
            assertThat(groups()).isEqualTo("[[0, 1]]");
        });
        assertThat(sent).hasSize(1);
    }

    @Test
    void aFailedSendLosesOnlyItsOwnEnvelope() {
        payloadBytesMax = 1;
        beforeSend = () -> {
            throw new IllegalStateException("on purpose");
        };
        addTogether(1, 1);
        outbox.add(message(2, 1));
        assertThat(groups()).isEqualTo("[[1], [2]]");
    }
}
