package io.quorate.kv.protocol;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.fake.FakeConnection;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

class NoConnectionRaceTest {

    @RaceTest(@Planted(in = NoConnection.class, right = "synchronized void reconnect()", wrong = "void reconnect()"))
    void noConnectionOutlivesTheClose() {
        explore(100, () -> {
            Queue<FakeConnection> opened = new ConcurrentLinkedQueue<>();
            NoConnection connection = new NoConnection("no host", () -> new FakeConnection().listedIn(opened));
            concurrently(() -> connection.reconnect(), () -> connection.close(), () -> {
                connection.call(KvMethod.PING, KvMethod.PING.request(), 1);
                connection.reconnect();
            });
            check(opened.size() <= 1 && FakeConnection.areClosed(opened), "none stays open");
        });
    }
}
