package io.quorate.transport.grpc;

import static io.quorate.testkit.transport.TransportRig.ONE;
import static io.quorate.testkit.transport.TransportRig.PATIENT;
import static io.quorate.testkit.transport.TransportRig.THREE;
import static io.quorate.testkit.transport.TransportRig.TWO;
import static io.quorate.testkit.transport.TransportRig.await;
import static io.quorate.testkit.transport.TransportRig.envelope;
import static io.quorate.testkit.transport.TransportRig.handshake;
import static io.quorate.testkit.transport.TransportRig.link;
import static io.quorate.testkit.transport.TransportRig.point;
import static io.quorate.testkit.transport.TransportRig.problem;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.quorate.api.Channel;
import io.quorate.api.Transport;
import io.quorate.testkit.transport.TransportRig;
import io.quorate.transport.net.Greeting;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A caller checks the server that answers, even one that lets everybody in. */
@Timeout(60)
class WrongServerTest {

    private final TransportRig rig = new TransportRig(new GrpcTransportProvider());
    private final AtomicInteger batches = new AtomicInteger();
    private StubPeer peer;

    @AfterEach
    void close() {
        rig.close();
        peer.close();
    }

    private Transport callServerThatAnswers(Supplier<Metadata> answer) throws IOException {
        peer = new StubPeer(answer, (batch, call) -> batches.incrementAndGet());
        Transport one = rig.start(ONE, new TransportRig.Arrivals(), PATIENT);
        point(one, TWO, peer.address());
        return one;
    }

    private void assertRefused(Transport one, String why) {
        await(why, () -> {
            one.send(Channel.MESSAGES, envelope(ONE, TWO, "secret"));
            return problem(one, TWO).contains(why);
        });
        assertThat(link(one, TWO).connects()).isZero();
        assertThat(link(one, TWO).sent()).isZero();
        assertThat(batches.get()).isZero();
    }

    @Test
    void anotherNodeIsRefused() throws IOException {
        Greeting three = new Greeting(handshake(THREE), Optional.empty(), 1_000);
        assertRefused(
                callServerThatAnswers(() -> GreetingCodec.toMetadata(three)), "wrong node: expected '2', found '3'");
    }

    @Test
    void anAnswerWithoutAGreetingIsRefused() throws IOException {
        assertRefused(callServerThatAnswers(Metadata::new), "answers without a handshake");
    }
}
