package io.quorate.runtime.peer;

import static io.quorate.fuzz.Samples.CLUSTER;
import static io.quorate.fuzz.Samples.KEY;
import static io.quorate.fuzz.Samples.MEMBERS;
import static io.quorate.fuzz.Samples.PEER;
import static io.quorate.fuzz.Samples.SELF;
import static io.quorate.fuzz.Samples.VALUE;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Transport;
import io.quorate.fuzz.DirectTransport;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.runtime.forward.ForwardLink;
import io.quorate.runtime.forward.Run;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.support.Fields;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The links for calls between replicas. They drop what they cannot read, and never throw. */
public final class CallParsers {

    private static final int GROUP = 1;

    private CallParsers() {}

    /** The first byte is the kind of the envelope. */
    public static Parser calls() {
        return Parser.of(
                CallParsers::callsAndAnswers,
                input -> Parser.unrefused(() -> {
                    DirectTransport transport = new DirectTransport();
                    CompletableFuture<Bytes> answer = callOver(transport);
                    transport.receive(GROUP, Parts.kind(input), Parts.body(input));
                    return answer;
                }));
    }

    private static CompletableFuture<Bytes> callOver(Transport transport) {
        PeerCalls calls = new PeerCalls(route(transport), new DirectLanes(), 0);
        calls.serve("echo", (from, request) -> CompletableFuture.completedFuture(request));
        calls.start();
        return calls.call(PEER, "echo", VALUE, Duration.ofSeconds(1));
    }

    private static List<Bytes> callsAndAnswers() {
        DirectTransport transport = new DirectTransport();
        callOver(transport);
        transport.receive(GROUP, 0, transport.sent().get(0).payload());
        List<Bytes> seeds = new ArrayList<>(sentOver(transport));
        for (ConsensusError error : List.of(
                new ConsensusError.NotLeader(Optional.of(MEMBERS.get(0))),
                new ConsensusError.StaleMembership(1, 2),
                new ConsensusError.Timeout(Duration.ofSeconds(1)),
                new ConsensusError.LeadershipLost("why"),
                new ConsensusError.Overloaded("what", 1),
                new ConsensusError.Invalid("why"))) {
            seeds.add(Parts.prefixed(2, Fields.write(out -> {
                out.writeLong(1);
                ErrorCodec.write(error, out);
            })));
        }
        return seeds;
    }

    /** The first byte is the kind of the envelope. */
    public static Parser forwardedItems() {
        return Parser.of(
                () -> {
                    DirectTransport transport = new DirectTransport();
                    linkOver(transport).send(PEER, ForwardLink.Kind.OUTCOME, new Run(1, 2, List.of(KEY, VALUE)));
                    return sentOver(transport);
                },
                input -> Parser.unrefused(() -> {
                    DirectTransport transport = new DirectTransport();
                    ForwardLink link = linkOver(transport);
                    link.listen(link::send);
                    transport.receive(GROUP, Parts.kind(input), Parts.body(input));
                    return transport;
                }));
    }

    private static ForwardLink linkOver(Transport transport) {
        return new ForwardLink(route(transport), new ForwardLink.Sizes(1 << 20, 1 << 20));
    }

    private static PeerCalls.Route route(Transport transport) {
        return new PeerCalls.Route(CLUSTER, SELF, transport, GROUP);
    }

    private static List<Bytes> sentOver(DirectTransport transport) {
        return transport.sent().stream()
                .map(envelope -> Parts.prefixed(envelope.kind(), envelope.payload()))
                .toList();
    }

    /** Runs each task at once. Its time stands still. */
    private static final class DirectLanes implements Lanes {

        @Override
        public void loop(Runnable task) {
            task.run();
        }

        @Override
        public void apply(Runnable task) {
            task.run();
        }

        @Override
        public void background(Runnable task) {
            task.run();
        }

        @Override
        public long nanoTime() {
            return 0;
        }

        @Override
        public void loopAfter(long delayNanos, Runnable task) {}

        @Override
        public void close() {}
    }
}
