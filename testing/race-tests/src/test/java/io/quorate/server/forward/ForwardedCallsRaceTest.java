package io.quorate.server.forward;

import static io.quorate.api.Replicas.CLUSTER;
import static io.quorate.api.Replicas.ONE;
import static io.quorate.api.Replicas.TWO;
import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.QueuedNetwork;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.TaskQueue;
import io.quorate.runtime.forward.ForwardLink;
import io.quorate.runtime.forward.Run;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.support.Burst;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;

class ForwardedCallsRaceTest {

    @RaceTest(
            @Planted(
                    in = ForwardedCalls.class,
                    right = "synchronized Optional<Call> take",
                    wrong = "Optional<Call> take"))
    void eachCallIsServedOnceAndGetsItsOwnAnswer() {
        explore(30, () -> {
            World world = new World();
            concurrently(
                    () -> {
                        world.call(0);
                        world.network.deliveries.runAll();
                    },
                    () -> {
                        Burst.run(() -> world.call(1));
                        world.network.deliveries.runAll();
                    },
                    world.polls::runNext);
            world.network.deliveries.runAll();
            check(world.served.get() == 2, "each is served once");
            for (int i = 0; i < 2; i++) {
                check(world.answers.get(i).getNow(Bytes.EMPTY).equals(Bytes.utf8("" + i)), "it has its own answer");
            }
        });
    }

    @RaceTest(
            @Planted(
                    in = ForwardedCalls.class,
                    right =
                            "isClosed = true; outgoing.values().forEach(peer -> failAll(peer, \"this node stops\", actions));",
                    wrong =
                            "outgoing.values().forEach(peer -> failAll(peer, \"\", actions)); } synchronized (this) { isClosed = true;"))
    void everyCallEndsWhenTheCallsClose() {
        explore(40, () -> {
            World world = new World();
            world.call(0);
            concurrently(
                    () -> world.call(1), world.network.deliveries::runAll, world.polls::runNext, world.caller::close);
            check(world.answers.get(0).isDone() && world.answers.get(1).isDone(), "each has ended");
        });
    }

    @RaceTest(
            @Planted(
                    in = ForwardLink.class,
                    right = "runs = unsent.remove(destination); }",
                    wrong =
                            "runs = unsent.get(destination); runs = runs == null ? null : List.copyOf(runs); } synchronized (unsent) { unsent.remove(destination); }"))
    void theLinkSendsEachItemOnce() {
        explore(80, () -> {
            QueuedNetwork network = new QueuedNetwork();
            ForwardLink link = linkOf(ONE, network);
            List<Run> received = new ArrayList<>();
            linkOf(TWO, network).listen((from, kind, run) -> received.add(run));
            Run one = Run.of(1, 1, Bytes.EMPTY);
            Run other = Run.of(2, 1, Bytes.EMPTY);
            concurrently(
                    () -> link.send(TWO, ForwardLink.Kind.COMMAND, one),
                    () -> Burst.run(() -> link.send(TWO, ForwardLink.Kind.COMMAND, other)));
            network.deliveries.runAll();
            check(received.size() == 2 && received.containsAll(List.of(one, other)), "each once");
        });
    }

    private static ForwardLink linkOf(NodeId node, QueuedNetwork network) {
        return new ForwardLink(
                new PeerCalls.Route(CLUSTER, node, network.transportOf(node), 0), new ForwardLink.Sizes(100, 100));
    }

    private static final class World implements ForwardedCalls.Host {
        final QueuedNetwork network = new QueuedNetwork();
        final TaskQueue polls = new TaskQueue();
        final AtomicInteger served = new AtomicInteger();
        final AtomicReferenceArray<CompletableFuture<Bytes>> answers = new AtomicReferenceArray<>(2);
        final ForwardedCalls caller = start(ONE);

        World() {
            start(TWO);
        }

        private ForwardedCalls start(NodeId node) {
            ForwardLink link = linkOf(node, network);
            ForwardedCalls calls = new ForwardedCalls(link, this, 100, (sender, request) -> {
                served.incrementAndGet();
                return CompletableFuture.completedFuture(request);
            });
            calls.start();
            return calls;
        }

        void call(int index) {
            answers.set(index, caller.call(TWO, Bytes.utf8("" + index), 1));
        }

        @Override
        public long boot() {
            return 1;
        }

        @Override
        public Optional<ForwardedCalls.Connection> connectionTo(NodeId peer) {
            return Optional.of(new ForwardedCalls.Connection(1, 1));
        }

        @Override
        public long nanoTime() {
            return 0;
        }

        @Override
        public void poll(Runnable task) {
            polls.execute(task);
        }
    }
}
