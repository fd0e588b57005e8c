package io.quorate.kv.client;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.fake.FakeConnection;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

class NodeConnectionRaceTest {

    @RaceTest(
            @Planted(
                    in = NodeConnection.class,
                    right = "synchronized KvConnection forCalls(",
                    wrong = "KvConnection forCalls("))
    void eachCallIsCountedAndEachConnectionClosed() {
        explore(80, () -> {
            Queue<FakeConnection> opened = new ConcurrentLinkedQueue<>();
            NodeConnection node = new NodeConnection(
                    new FakeConnection().listedIn(opened), () -> new FakeConnection().listedIn(opened), () -> false);
            concurrently(
                    () -> {
                        node.onRequest();
                        node.forCalls(true);
                        node.onResponse();
                    },
                    () -> {
                        node.onRequest();
                        node.onCancelled();
                        node.onRequest();
                        node.onNoResponse(true);
                    },
                    () -> {
                        node.isSilentFor(0);
                        node.close();
                        node.awaitEnd();
                    });
            check(!node.isSilentFor(Long.MIN_VALUE), "no call is left unanswered");
            check(FakeConnection.areClosed(opened), "no connection stays open");
        });
    }
}
