package io.quorate.runtime.node;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.QueuedNetwork;
import io.quorate.api.Replicas;
import io.quorate.api.Transport;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.support.Burst;
import io.quorate.support.ReservedGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

class PeerOutboxRaceTest {

    @RaceTest({
        @Planted(
                in = PeerOutbox.class,
                right = "if (isSending || unsent.isEmpty()) {",
                wrong = "if (unsent.isEmpty()) {"),
        @Planted(
                in = PeerOutbox.class,
                right = "!taken.isEmpty(); taken = take()) {",
                wrong = "!taken.isEmpty(); taken = List.of()) {"),
        @Planted(
                in = PeerOutbox.class,
                right = "synchronized (this) { unsent.add(message); }",
                wrong = "unsent.add(message);")
    })
    void eachMessageLeavesOnceAndInOrder() {
        explore(200, () -> {
            QueuedNetwork network = new QueuedNetwork();
            List<Integer> groups = new ArrayList<>();
            listen(
                    network.transportOf(Replicas.TWO),
                    message -> groups.add(message.frame().group()));
            PeerOutbox outbox =
                    new PeerOutbox(Replicas.CLUSTER, Replicas.ONE, Replicas.TWO, network.transportOf(Replicas.ONE));
            concurrently(
                    () -> {
                        outbox.add(message(1));
                        outbox.add(message(2));
                    },
                    () -> Burst.run(() -> {
                        outbox.add(message(3));
                        outbox.add(message(4));
                    }));
            network.deliveries.runAll();
            check(groups.size() == 4 && groups.containsAll(List.of(1, 2, 3, 4)), "each once");
            check(
                    groups.indexOf(1) < groups.indexOf(2) && groups.indexOf(3) < groups.indexOf(4),
                    "the messages of a thread keep their order");
        });
    }

    private static void listen(Transport peer, Consumer<GroupMessage> receiver) {
        peer.listen(ReservedGroups.HOSTED_ENGINES, (channel, envelope) -> receiver.accept(GroupMessage.of(envelope)));
        peer.listen(ReservedGroups.HOSTED_BUNDLES, (channel, envelope) -> Bundle.decode(envelope.payload(), receiver));
    }

    private static GroupMessage message(int group) {
        return new GroupMessage(
                ReservedGroups.HOSTED_ENGINES, 0, 0, new GroupFrame(group, Lineage.NONE, 0, Bytes.EMPTY));
    }
}
