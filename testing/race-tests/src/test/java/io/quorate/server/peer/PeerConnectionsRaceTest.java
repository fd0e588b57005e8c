package io.quorate.server.peer;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.fake.FakeConnection;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

class PeerConnectionsRaceTest {

    @RaceTest(
            @Planted(
                    in = PeerConnections.class,
                    right = "synchronized (this) { closed = true; } closeIf(entry -> true);",
                    wrong = "closeIf(entry -> true); synchronized (this) { closed = true; }"))
    void noConnectionOutlivesTheClose() {
        explore(100, () -> {
            Queue<FakeConnection> opened = new ConcurrentLinkedQueue<>();
            ManualLoop connector = new ManualLoop();
            PeerConnections pool =
                    new PeerConnections(address -> new FakeConnection().listedIn(opened), connector, new ManualLoop());
            concurrently(
                    () -> {
                        pool.to("peer");
                        connector.runDue();
                    },
                    () -> {
                        pool.renew();
                        pool.to("peer");
                    },
                    () -> {
                        pool.closeIdle();
                        pool.close();
                    });
            connector.runDue();
            check(FakeConnection.areClosed(opened), "none stays open");
        });
    }
}
