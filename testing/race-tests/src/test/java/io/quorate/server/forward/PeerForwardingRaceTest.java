package io.quorate.server.forward;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.QueuedNetwork;
import io.quorate.api.Replicas;
import io.quorate.api.Transport;
import io.quorate.kv.fake.AnsweredService;
import io.quorate.kv.fake.Answers;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.kv.program.Programs;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.server.peer.Features;
import io.quorate.server.peer.PeerDirectory;
import java.util.concurrent.CompletableFuture;

class PeerForwardingRaceTest {

    private static final String METHOD = KvMethod.GET.name();
    private static final Bytes CALL = Bytes.utf8((char) METHOD.length() + METHOD);
    private static final Features FEATURES = Features.of(Programs.of(), true);

    @RaceTest(
            @Planted(
                    in = PeerForwarding.class,
                    right = "services = null; onAnswered();",
                    wrong = "onAnswered(); services = null;"))
    void aDrainAwaitsEachCallThatItHasNotRefused() {
        explore(60, () -> {
            Answers answers = new Answers();
            PeerForwarding forwarding = serving(new AnsweredService(answers));
            CompletableFuture<?>[] drained = {null};
            concurrently(() -> forwarding.answer(NodeId.of(2), CALL), () -> drained[0] = forwarding.drain());
            boolean wasDrained = drained[0].isDone();
            check(answers.give() != wasDrained, "it waits exactly while a call is served");
            check(drained[0].isDone(), "it ends with the last answer");
        });
    }

    private static PeerForwarding serving(KvService service) {
        Transport transport = new QueuedNetwork().transportOf(Replicas.ONE);
        ManualLoop scheduler = new ManualLoop();
        PeerForwarding forwarding = new PeerForwarding(
                new PeerCalls.Route(Replicas.CLUSTER, Replicas.ONE, transport, 1),
                1 << 20,
                new PeerDirectory(Replicas.ONE, FEATURES, transport, scheduler),
                scheduler);
        forwarding.serve(new PeerForwarding.Services(service, service, service));
        return forwarding;
    }
}
